import type { NodeId } from '@quorate/protocols/core';
import type { RoomServices } from '../control-plane/control-plane.js';

/** Interval between two readings of a watched link, in real ms. */
const pollIntervalMs = 1_000;

/** Shares the measured round-trip times of links on request. They change too often for the tabs' records. */
export class RoundTrips {
  readonly #context: RoomServices;

  constructor(context: RoomServices) {
    const { controlPlane, reachability } = context;
    this.#context = context;
    controlPlane.messages.add((from, message) => {
      if (message.type === 'requestRoundTrip' && reachability.isInAudience(from))
        controlPlane.send(from, { type: 'roundTrip', peer: message.peer, ms: this.#read(message.peer) });
    });
  }

  /**
   * Repeatedly reports the round-trip time between two tabs, as one of them has measured it. Reports null if there is
   * no measurement or neither tab can be asked. Returns an unsubscribe function.
   */
  watch(a: NodeId, b: NodeId, listener: (ms: number | null) => void): () => void {
    const { self, scheduler, reachability, controlPlane } = this.#context;
    const getOther = (end: NodeId): NodeId => (end === a ? b : a);
    let asked: NodeId | undefined;
    let cancel: () => void;
    const unsubscribe = controlPlane.messages.add((from, message) => {
      if (message.type === 'roundTrip' && from === asked && message.peer === getOther(from))
        listener(message.ms);
    });
    const poll = (): void => {
      cancel = scheduler.after(pollIntervalMs, poll);
      if (self === a || self === b) return listener(this.#read(getOther(self)));
      asked = [a, b].find((end) => reachability.responds(end));
      if (asked === undefined) listener(null);
      else controlPlane.send(asked, { type: 'requestRoundTrip', peer: getOther(asked) });
    };
    poll();
    return () => {
      cancel();
      unsubscribe();
    };
  }

  #read(peer: NodeId): number | null {
    const { mesh, reachability } = this.#context;
    const ms = mesh.links().get(peer)?.roundTripMs ?? null;
    return ms !== null && reachability.responds(peer) ? Math.ceil(ms) : null;
  }
}
