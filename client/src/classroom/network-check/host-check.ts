import { effect, type ReadonlySignal, signal } from '@preact/signals';
import type { IceServer, RoomPolicy } from '@quorate/runtime/wire';
import type { SignalingClient } from '../../net/index.js';
import type { NetworkCheckAddresses } from './addresses.js';
import { type NetworkCheckError, toNetworkCheckError } from './check-error.js';
import { NetworkCheckChannel } from './messages.js';
import { PhoneList } from './phone-list.js';
import { echoRelayPackets, LinkProber } from './probes.js';

/** A running network check that phones can join. */
export type RunningNetworkCheck = {
  readonly code: string;
  readonly addresses: NetworkCheckAddresses;
  readonly iceServers: readonly IceServer[];
  readonly hasRelay: boolean;
};

/**
 * The host's side of the network check. It opens a dedicated room, acts as the peer for each phone's probes,
 * and collects the phones' reports.
 */
export class HostNetworkCheck {
  readonly #list = new PhoneList();
  readonly phones = this.#list.phones;
  readonly opened = signal<RunningNetworkCheck | null>(null);
  readonly error = signal<NetworkCheckError | null>(null);

  /**
   * Creates the host's side of the network check. `found` must resolve once the signaling server's URL has
   * been configured. `openRoom` then opens a room that admits everyone.
   */
  constructor(
    signaling: SignalingClient,
    openRoom: () => Promise<RoomPolicy>,
    found: Promise<ReadonlySignal<NetworkCheckAddresses>>,
  ) {
    const messages = new NetworkCheckChannel(signaling);
    new LinkProber(messages, () => signaling.iceServers);
    messages.on((from, asked, message) => {
      if (message.kind !== 'report') return;
      const number = this.#list.recordReport(from, message);
      const neighbour = this.#list.neighbourOf(from);
      messages.send(from, asked, { kind: 'ack', nowMs: Date.now(), number, neighbour });
    });
    signaling.onMembers((members) => this.#list.setMembers(members.map((member) => member.nodeId)));
    this.#open(signaling, openRoom, found).catch((cause: unknown) => {
      this.error.value = toNetworkCheckError(cause);
    });
  }

  async #open(
    signaling: SignalingClient,
    openRoom: () => Promise<RoomPolicy>,
    found: Promise<ReadonlySignal<NetworkCheckAddresses>>,
  ): Promise<void> {
    const addresses = await found;
    const { code, host } = await openRoom();
    echoRelayPackets(signaling.packets(host));
    const follow = (): void => {
      this.error.value = signaling.state === 'online' ? null : 'no-server';
      // A restarted server may have different options.
      this.opened.value = {
        code,
        addresses: addresses.value,
        iceServers: signaling.iceServers,
        hasRelay: signaling.hasRelay,
      };
    };
    signaling.onState(follow);
    effect(follow);
  }
}
