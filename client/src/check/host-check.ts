import { effect, type ReadonlySignal, signal } from '@preact/signals';
import type { IceServer } from '@quorate/shared/wire';
import type { Signaling } from '../mesh/index.js';
import { LinkTrials } from './link-trials.js';
import { memberNames } from './members.js';
import { Messages } from './messages.js';
import { PhoneList } from './phone-list.js';
import type { Places } from './places.js';
import { echoPackets } from './relay-trial.js';
import { type Trouble, troubleOf } from './trouble.js';

/** A running network check that phones can join. */
export type Opened = {
  readonly code: string;
  readonly places: Places;
  readonly iceServers: readonly IceServer[];
  readonly hasRelay: boolean;
};

/**
 * The host's side of the network check. It opens a dedicated room, acts as the peer for each phone's probes,
 * and collects the phones' reports.
 */
export class HostCheck {
  readonly #list = new PhoneList();
  readonly phones = this.#list.phones;
  readonly opened = signal<Opened | null>(null);
  readonly trouble = signal<Trouble | null>(null);

  /** `found` resolves once `signaling` has been given the server's URL. */
  constructor(signaling: Signaling, nodeId: string, found: Promise<ReadonlySignal<Places>>) {
    const messages = new Messages(signaling);
    new LinkTrials(messages, () => signaling.iceServers);
    echoPackets(signaling.packets(nodeId));
    messages.on((from, asked, message) => {
      if (message.kind !== 'report') return;
      const number = this.#list.note(from, message);
      const neighbour = this.#list.neighbourOf(from);
      messages.send(from, asked, { kind: 'noted', nowMs: Date.now(), number, neighbour });
    });
    signaling.onMembers((members) => this.#list.setMembers(members.map((member) => member.nodeId)));
    this.#open(signaling, nodeId, found).catch((cause: unknown) => {
      this.trouble.value = troubleOf(cause);
    });
  }

  async #open(signaling: Signaling, nodeId: string, found: Promise<ReadonlySignal<Places>>): Promise<void> {
    const places = await found;
    const { code } = await signaling.open(memberNames.host, nodeId);
    const follow = (): void => {
      this.trouble.value = signaling.state === 'online' ? null : 'no-server';
      // A restarted server may have different options.
      this.opened.value = {
        code,
        places: places.value,
        iceServers: signaling.iceServers,
        hasRelay: signaling.hasRelay,
      };
    };
    signaling.onState(follow);
    effect(follow);
  }
}
