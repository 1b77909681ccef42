import type { DoneAnswer } from '@quorate/shared/wire';
import type { Drop, Relay } from './bounds/relay.js';
import type { Campus, Mail } from './campus/notes.js';
import { notInRoom, refuse } from './refuse.js';
import type { Rooms, Seat } from './rooms/rooms.js';
import type { Visitor } from './visitor.js';

/**
 * Routes signals and relay packets between the members of a room, including members connected to other
 * servers.
 */
export class Post {
  #signalsRelayed = 0;

  constructor(
    private readonly rooms: Rooms,
    private readonly campus: Campus,
    readonly relay: Relay,
  ) {}

  get signalsRelayed(): number {
    return this.#signalsRelayed;
  }

  /** Forwards a signal; `json` is its serialised data. */
  signal(visitor: Visitor, to: string, generation: number, json: string): DoneAnswer {
    const { place } = visitor;
    if (!place) return notInRoom;
    const at = place.room.seats.get(to)?.at;
    if (at === undefined || at === visitor)
      return refuse('unknown-member', 'The recipient is not another member of this room. It may have just left.');
    if (this.#isBusy(at, place.nodeId))
      return refuse('member-busy', "The recipient's connection is congested. Try again in a moment.", 1000);
    this.#send(at, { kind: 'signal', code: place.room.code, from: place.nodeId, to, generation, json });
    return { ok: true };
  }

  /** Forwards a relay packet. Returns the reason if the packet was dropped, and otherwise undefined. */
  forward(visitor: Visitor, to: string, packet: Uint8Array, nowMs: number): Drop | undefined {
    if (!this.relay.isOn) return 'off';
    const { place } = visitor;
    const at = place?.room.seats.get(to)?.at;
    if (!place || at === undefined || at === visitor) return 'no-member';
    if (this.#isBusy(at, place.nodeId)) return 'member-busy';
    if (!this.relay.admit(visitor.relayed, place.room.relayed, packet.length, nowMs)) return 'over-rate';
    this.#send(at, { kind: 'packet', code: place.room.code, from: place.nodeId, to, packet });
    return undefined;
  }

  /**
   * Delivers a message that another server has forwarded. The message is dropped if its sender has since
   * moved to a different server, because it could arrive after the sender's newer messages.
   */
  receive(mail: Mail, server: string): void {
    const seats = this.rooms.find(mail.code)?.seats;
    const at = seats?.get(mail.from)?.at === server ? seats.get(mail.to)?.at : undefined;
    const isHere = typeof at === 'object';
    if (isHere && !at.waiting.isBusy(mail.from)) this.#deliver(at, mail);
    else if (mail.kind === 'packet') this.relay.noteDropped(isHere ? 'member-busy' : 'no-member');
  }

  #isBusy(at: Seat['at'], from: string): boolean {
    return typeof at === 'string' ? this.campus.isBusy : at.waiting.isBusy(from);
  }

  #send(at: Seat['at'], mail: Mail): void {
    if (typeof at === 'string') this.campus.tell({ kind: 'mail', server: at, mail });
    else this.#deliver(at, mail);
  }

  #deliver({ socket, waiting }: Visitor, mail: Mail): void {
    if (mail.kind === 'packet') {
      // A received packet is a view of a read buffer of up to 64 KiB, all of which it would keep alive while queued.
      const copy = new Uint8Array(mail.packet);
      waiting.sendFrom(mail.from, () => socket.emit('relay', mail.from, copy));
      this.relay.notePassed(mail.packet.length);
    } else {
      const { from, generation, json } = mail;
      waiting.sendFrom(from, () => socket.emit('signal', { from, generation, data: JSON.parse(json) }));
      this.#signalsRelayed += 1;
    }
  }
}
