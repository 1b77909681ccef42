import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Logger } from 'pino';
import type { DefaultEventsMap, Server } from 'socket.io';
import type { Rooms } from '../rooms/rooms.js';
import type { Campus, Mail, Note } from './notes.js';
import type { RedisLink } from './redis.js';

export type ServerEvents = {
  /** A batch of messages from one server, with its sequence number. An empty batch serves as a heartbeat. */
  notes: (server: string, number: number, notes: readonly Note[]) => void;
  /**
   * A synchronisation request. Each server flushes its pending messages before it replies, and includes its
   * full membership list unless the caller lists it as already synchronised.
   */
  rollCall: (inStep: readonly string[], answer: (isHere: true) => void) => void;
};

/**
 * The replication state of another server. `isSynced` means that its full membership list has arrived and no
 * batch has been lost since.
 */
type Other = { number: number; isInStep: boolean; silentBeats: number };

const beatMs = 1000;
/**
 * A server that misses more heartbeats than this is considered dead, and its members are removed. By then,
 * most of its clients have reconnected to another server.
 */
const silentBeatsMax = 6;
const rollCallMs = 2000;
/**
 * Signals and packets are refused while more bytes than this are queued for Redis. Membership updates are
 * dropped at four times this limit.
 */
const waitingBytesMax = 4 * 1024 * 1024;
const batchBytes = 256 * 1024;

function sizeOf(note: Note): number {
  if (note.kind !== 'mail') return 200;
  return 200 + (note.mail.kind === 'packet' ? note.mail.packet.length : note.mail.json.length);
}

/**
 * Replicates room membership between signaling servers through Redis. Each server is the authority on its own
 * clients. Redis only transports messages, so it holds no state that could be lost. A server that detects a
 * gap in a peer's sequence numbers requests that peer's full membership list.
 */
export class Servers implements Campus {
  readonly #id = randomUUID();
  readonly #others = new Map<string, Other>();
  readonly #beats = setInterval(() => this.#beat(), beatMs);
  #batch: Note[] = [];
  #batchBytes = 0;
  #number = 0;
  #isCalling = false;
  #isClosed = false;

  constructor(
    private readonly io: Server<DefaultEventsMap, DefaultEventsMap, ServerEvents>,
    private readonly redis: RedisLink,
    private readonly rooms: Rooms,
    private readonly receive: (mail: Mail, server: string) => void,
    private readonly log: Logger,
  ) {
    io.on('notes', (server, number, notes) => {
      try {
        this.#hear(server, number, notes);
      } catch (error) {
        // The adapter would swallow the error.
        log.error({ err: error }, 'could not process messages from another server');
      }
    });
    io.on('rollCall', (inStep, answer) => {
      if (!inStep.includes(this.#id)) this.tell({ kind: 'seats', claims: rooms.ownClaims() });
      this.#flush();
      answer(true);
    });
  }

  get isCutOff(): boolean {
    return !this.redis.isUp();
  }

  get isBusy(): boolean {
    return this.isCutOff || this.redis.waitingBytes() > waitingBytesMax;
  }

  get serverCount(): number {
    return this.#others.size + 1;
  }

  /** Queues a message for the other servers. Messages from one event-loop turn are sent as one batch. */
  tell(note: Note): void {
    if (this.#batch.push(note) === 1) setImmediate(() => this.#batch.length > 0 && this.#flush());
    this.#batchBytes += sizeOf(note);
    if (this.#batchBytes > batchBytes) this.#flush();
  }

  async catchUp(): Promise<boolean> {
    // The first request may only reveal a gap, which the second one repairs.
    return (await this.#callRoll()) && (this.#isInStep() || ((await this.#callRoll()) && this.#isInStep()));
  }

  close(): void {
    this.#isClosed = true;
    clearInterval(this.#beats);
    this.redis.close();
  }

  #flush(): void {
    // A batch that cannot be sent still uses up a sequence number, so that the other servers detect the gap.
    this.#number += 1;
    if (!this.#isClosed && this.redis.isUp() && this.redis.waitingBytes() <= 4 * waitingBytesMax)
      this.io.serverSideEmit('notes', this.#id, this.#number, this.#batch);
    this.#batch = [];
    this.#batchBytes = 0;
  }

  #hear(server: string, number: number, notes: readonly Note[]): void {
    if (!this.#others.has(server)) this.log.info({ servers: this.serverCount + 1 }, 'another server joined the cluster');
    const other = this.#others.get(server) ?? { number: 0, isInStep: false, silentBeats: 0 };
    this.#others.set(server, other);
    // After reconnecting, the Redis client resends unacknowledged commands, so batches can be duplicated.
    if (number <= other.number) return;
    other.isInStep =
      (other.isInStep && number === other.number + 1) || notes.some(({ kind }) => kind === 'seats');
    other.number = number;
    other.silentBeats = 0;
    for (const note of notes) this.#apply(server, note);
    this.#mend();
  }

  #apply(server: string, note: Note): void {
    if (note.kind === 'mail' && note.server === this.#id) this.receive(note.mail, server);
    else if (note.kind === 'sat') this.rooms.sit(note.claim, server);
    else if (note.kind === 'stood')
      this.rooms.stand(note.code, { nodeId: note.nodeId, reason: note.reason }, server);
    else if (note.kind === 'seats') this.rooms.replaceSeatsAt(server, note.claims);
  }

  /**
   * Sends a heartbeat and removes servers that have timed out. The timeout counts heartbeats instead of
   * elapsed time, so that a stall of this process does not make its peers look dead.
   */
  #beat(): void {
    this.#flush();
    for (const [server, other] of this.#others) {
      other.silentBeats += 1;
      if (other.silentBeats <= silentBeatsMax) continue;
      this.#others.delete(server);
      this.rooms.replaceSeatsAt(server, []);
      this.log.warn({ servers: this.serverCount }, 'another server timed out');
    }
  }

  #isInStep(): boolean {
    return [...this.#others.values()].every(({ isInStep }) => isInStep);
  }

  #mend(): void {
    if (this.#isCalling || this.#isInStep()) return;
    this.#isCalling = true;
    void this.#callRoll().then(() => {
      this.#isCalling = false;
    });
  }

  /** Sends a synchronisation request and resolves to whether all servers replied in time. */
  #callRoll(): Promise<boolean> {
    if (this.#isClosed || !this.redis.isUp()) return Promise.resolve(false);
    const inStep = [...this.#others].filter(([, other]) => other.isInStep).map(([server]) => server);
    // Call the adapter directly, because the socket.io wrapper does not propagate its failures.
    const answered = new Promise<boolean>((resolve) => {
      const call = ['rollCall', inStep, (error: Error | null) => resolve(error === null)];
      Promise.resolve(this.io.sockets.adapter.serverSideEmit(call)).catch(() => resolve(false));
    });
    return Promise.race([answered, sleep(rollCallMs, false, { ref: false })]);
  }
}
