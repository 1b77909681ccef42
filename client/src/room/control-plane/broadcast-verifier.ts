import { KeyedTokenBuckets, type NodeId } from '@quorate/shared/core';
import {
  FairTaskQueue,
  type MeshIdentityProvider,
  RelayVerifier,
  type Scheduler,
  type Verdict,
} from '../../net/index.js';
import { getRoomRole } from '../changes/permissions.js';
import type { RoomDocuments } from '../replication/room-documents.js';
import { maxTabs, type Roster, type TabRecord } from '../tabs/roster.js';
import { encodeBroadcastStatement, type SignedBroadcast } from '../tabs/signed-broadcast.js';
import { measureBroadcast } from './broadcast-codec.js';
import { ControlMessageError } from './messages.js';
import type { RoomQuotas } from './room-quotas.js';

/**
 * Rate limits on the broadcasts of one student that this tab verifies for one neighbour. They are far below the
 * limits for a neighbour, so that a correct tab does not exceed those by relaying a flood.
 */
const originLimits = { burst: 40, perSecond: 5, bytesBurst: 1024 * 1024, bytesPerSecond: 64 * 1024 } as const;
const maxQueuedChecks = 4 * maxTabs;

export type BroadcastVerifierDependencies = {
  readonly identity: MeshIdentityProvider;
  readonly scheduler: Pick<Scheduler, 'now'>;
  readonly roster: Pick<Roster, 'get' | 'getSigned'>;
  readonly document: Pick<RoomDocuments, 'version'>;
  readonly quotas: RoomQuotas;
  /** Called when a message that a neighbour sent or relayed is dropped. */
  readonly onInvalid: (from: NodeId, error: unknown) => void;
};

type BroadcastCheck = {
  /** The neighbour that supplied the broadcast. */
  readonly from: NodeId;
  /** Each neighbour has a queue for each lane, so that a backlog of records does not delay a pause. */
  readonly lane: 'document' | 'gossip' | 'sync';
  readonly signed: SignedBroadcast;
  /** The record in the broadcast, if any. Other broadcasts are verified with the key in the roster. */
  readonly record: TabRecord | undefined;
  /** Called just before the verification. Returns false if the broadcast has become a duplicate or obsolete. */
  readonly isNeeded: () => boolean;
};

/** Verifies signed broadcasts one at a time, and serves the neighbours in turn. */
export class BroadcastVerifier {
  readonly #context: BroadcastVerifierDependencies;
  readonly #verifier: RelayVerifier;
  readonly #queue = new FairTaskQueue(maxQueuedChecks);
  readonly #budgets = new KeyedTokenBuckets(originLimits);

  constructor(context: BroadcastVerifierDependencies) {
    this.#context = context;
    this.#verifier = new RelayVerifier(context.identity, () => context.scheduler.now());
  }

  /** Calls `done` once, possibly synchronously. A broadcast that is not needed or exceeds a limit is `rejected`. */
  verify(check: BroadcastCheck, done: (verdict: Verdict) => void): void {
    const task = (ended: () => void): void =>
      this.#run(check, (verdict) => {
        try {
          if (verdict === 'forged')
            this.#context.onInvalid(
              check.from,
              new ControlMessageError('forged', 'a broadcast has an invalid signature'),
            );
          done(verdict);
        } finally {
          ended();
        }
      });
    if (!this.#queue.add(task, `${check.from} ${check.lane}`)) done('rejected');
  }

  #run({ from, signed, record, isNeeded }: BroadcastCheck, done: (verdict: Verdict) => void): void {
    const { identity, roster } = this.#context;
    const { origin: signer, signature } = signed;
    const tab = record ?? roster.get(signer);
    if (!isNeeded() || tab === undefined || !this.#isWithinLimits(from, signed)) return done('rejected');
    const bytes = encodeBroadcastStatement(identity.room, signed);
    this.#verifier.verify(
      from,
      { signer, publicKey: tab.publicKey, ticket: tab.ticket, bytes, signature },
      done,
    );
  }

  #isWithinLimits(from: NodeId, { origin, body }: SignedBroadcast): boolean {
    const { document, scheduler, quotas } = this.#context;
    if (getRoomRole(document.version, origin) !== 'student') return true;
    if (this.#budgets.tryConsume(`${from} ${origin}`, scheduler.now(), measureBroadcast(body))) return true;
    // The signature has not been verified yet, so only the link can identify the origin.
    if (from === origin) quotas.exceeded.emit({ member: origin, quota: 'messages', isCertain: false });
    return false;
  }
}
