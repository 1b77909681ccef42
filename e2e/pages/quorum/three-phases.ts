import { frameKinds } from './protocol.js';

export type ThreePhasePorts = {
  readonly broadcast: (kind: number, serial: number) => void;
  readonly writeToDisk: () => void;
  /** Sends this replica's reply to the primary. `primary` is null if this replica is the primary. */
  readonly reply: (primary: string | null, serial: number) => void;
};

type Slot = {
  primary: string | null;
  phase: 'new' | 'accepted' | 'prepared' | 'done';
  prepares: number;
  commits: number;
};

/** The number of faults that four replicas tolerate. */
const f = 1;

/**
 * The messages and disk writes of PBFT's normal case on four replicas, without content, checks or signatures:
 * 27 messages per request, and two writes per replica. The client shares the primary's tab.
 */
export class ThreePhaseReplica {
  readonly #ports: ThreePhasePorts;
  readonly #slots = new Map<number, Slot>();

  constructor(ports: ThreePhasePorts) {
    this.#ports = ports;
  }

  propose(serial: number): void {
    this.#slotAt(serial).phase = 'accepted';
    this.#persistAndBroadcast(frameKinds.prePrepare, serial);
  }

  receive(from: string, kind: number, serial: number): void {
    const slot = this.#slotAt(serial);
    if (kind === frameKinds.prePrepare) {
      slot.primary = from;
      slot.phase = 'accepted';
      this.#persistAndBroadcast(frameKinds.prepare, serial);
    }
    // A backup counts its own prepare when it accepts the pre-prepare.
    if (kind === frameKinds.commit) slot.commits += 1;
    else slot.prepares += 1;
    if (slot.phase === 'accepted' && slot.prepares >= 2 * f) {
      slot.phase = 'prepared';
      slot.commits += 1;
      this.#persistAndBroadcast(frameKinds.commit, serial);
    }
    if (slot.phase === 'prepared' && slot.commits > 2 * f) {
      slot.phase = 'done';
      this.#ports.reply(slot.primary, serial);
    }
  }

  #persistAndBroadcast(kind: number, serial: number): void {
    this.#ports.writeToDisk();
    this.#ports.broadcast(kind, serial);
  }

  #slotAt(serial: number): Slot {
    const slot = this.#slots.get(serial) ?? { primary: null, phase: 'new', prepares: 0, commits: 0 };
    this.#slots.set(serial, slot);
    return slot;
  }
}
