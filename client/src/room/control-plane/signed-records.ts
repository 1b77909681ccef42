import type { NodeId } from '@quorate/shared/core';
import type { Scheduler } from '../../net/index.js';
import type { TabPresenceTracker } from '../tabs/presence.js';
import type { Roster, SignedCopy, TabRecord } from '../tabs/roster.js';
import type { SignedBroadcast } from '../tabs/signed-broadcast.js';
import type { ControlPlane } from './control-plane.js';
import { ControlMessageError } from './messages.js';

export type SignedRecordsDependencies = {
  readonly scheduler: Pick<Scheduler, 'now'>;
  readonly roster: Roster;
  readonly presence: TabPresenceTracker;
  readonly controlPlane: ControlPlane;
};

/**
 * Verifies the signed records that anti-entropy exchanges. A record from its own tab is verified only when it has
 * to be passed on, which a full mesh rarely needs.
 */
export class SignedRecords {
  readonly #context: SignedRecordsDependencies;

  constructor(context: SignedRecordsDependencies) {
    this.#context = context;
    context.controlPlane.broadcaster.onSignedRecord((record, signed) =>
      context.presence.receiveVerified(record, signed),
    );
  }

  /** Handles a record in a neighbour's `sync` message. */
  receive(from: NodeId, signed: SignedBroadcast): void {
    const { roster, presence, controlPlane } = this.#context;
    const isNeeded = (): boolean => signed.stamp > (roster.getSigned(signed.origin)?.signed.stamp ?? -1);
    if (!isNeeded()) return;
    const record = this.#decode(from, signed);
    if (record === null) return;
    // The link has already delivered the unsigned record.
    if (signed.origin === from && signed.stamp <= (roster.get(from)?.stamp ?? -1))
      return roster.setSigned(from, { signed, isVerified: false });
    controlPlane.broadcaster.verifier.verify({ from, lane: 'sync', signed, record, isNeeded }, (verdict) => {
      if (verdict === 'valid') presence.receiveVerified(record, signed);
    });
  }

  /** Calls `done` with the verified records of these tabs. Passing on a forged one would get this tab blamed. */
  collect(tabs: readonly NodeId[], done: (records: SignedBroadcast[]) => void): void {
    const copies = tabs.flatMap((id) => this.#context.roster.getSigned(id) ?? []);
    let remaining = copies.length + 1;
    const countDown = (): void => {
      remaining -= 1;
      if (remaining === 0) done(copies.flatMap(({ signed, isVerified }) => (isVerified ? signed : [])));
    };
    for (const copy of copies) this.#verifyStored(copy, countDown);
    countDown();
  }

  #verifyStored(copy: SignedCopy, done: () => void): void {
    if (copy.isVerified) return done();
    const { roster, controlPlane } = this.#context;
    const { signed } = copy;
    const from = signed.origin;
    const finish = (isValid: boolean): void => {
      copy.isVerified ||= isValid;
      if (!copy.isVerified && roster.getSigned(from) === copy) roster.setSigned(from, undefined);
      done();
    };
    const record = this.#decode(from, signed);
    if (record === null) return finish(false);
    const check = { from, lane: 'sync', signed, record, isNeeded: () => !copy.isVerified } as const;
    controlPlane.broadcaster.verifier.verify(check, (verdict) => finish(verdict === 'valid'));
  }

  #decode(from: NodeId, signed: SignedBroadcast): TabRecord | null {
    const { controlPlane, scheduler } = this.#context;
    try {
      const message = controlPlane.broadcaster.decoder.decodeSigned(from, signed, scheduler.now());
      if (message.type === 'tab') return message.tab;
      throw new ControlMessageError('malformed', `${message.type} is not a tab record`);
    } catch (error) {
      controlPlane.refuseInvalid(from, error);
      return null;
    }
  }
}
