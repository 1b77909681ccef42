import {
  type AnyProtocol,
  isDelivery,
  type NodeId,
  nextFloat,
  pick,
  type RandomState,
  seedRandom,
} from '../src/core/index.js';
import { fuzzBytes, isRefusal, mutateValue } from '../src/fuzz/index.js';
import { traceAtRealTime } from '../src/host/index.js';
import { Signing } from '../src/host/messages/signing.js';
import { findProtocol } from '../src/registry.js';
import { oracle } from '../src/sim/oracle.js';
import { Lab, type LabNode, labRun } from '../src/sim/testing/index.js';
import { encodeOperation } from '../src/store/index.js';
import { readEvent, type TraceEvent } from '../src/trace/index.js';
import { decodeFrame, decodeValue, encodeFrame, encodeValue } from '../src/wire/index.js';
import { HeapGrowth } from './heap.js';
import { heldBy } from './held.js';
import { Faults, type Outcome } from './outcome.js';

/** Frames at a time, and the virtual ms that pass after them. */
const batchFrames = 50;
const batchMs = 20;
/** Batches between two commands of the honest. */
const commandEvery = 4;
/** The newest valid frames, which are changed. */
const corpusMax = 400;
/** What a part of a host holds, in values, whatever came: a Process's state, an inbox, the statements that it remembers. */
const heldMax = 60_000;
/** Less than a live node keeps, so that all is full early: what grows after that has no bound. */
const smallOptions: { readonly [protocol: string]: object } = {
  raft: { snapshotEveryEntries: 32, snapshotTrailingEntries: 16 },
  'multi-paxos': { snapshotEverySlots: 32, snapshotTrailingSlots: 16 },
  zab: { snapshotEveryTransactions: 32, snapshotTrailingTransactions: 16 },
  pbft: { checkpointInterval: 16, window: 32 },
  reliable: { storeMax: 256 },
  gossip: { storedMessagesMax: 256 },
};
const recordInputs = { eventsMax: 512, bytesMax: 512 * 1024 };
/** Within so much virtual time after the flood the honest answer. */
const answerWithinMs = 60_000;
const hostileId: NodeId = 'n4';

/**
 * How the fourth voter floods. `bytes`: with what is no message, and with copies of what it has said; all that a protocol has to
 * bear that assumes honest nodes. `lies`: with well-formed lies too, under which such a protocol promises nothing: its nodes may
 * end, by a rule of their own that says why, and begin anew. `lies-borne`: with lies, and all must hold.
 */
export type Flood = 'bytes' | 'lies' | 'lies-borne';

/** Four voters of a protocol, of whom `n4` was honest for long enough to learn how it speaks, and then floods the others. */
export class FloodedGroup {
  readonly #lab: Lab;
  readonly #protocol: AnyProtocol;
  readonly #random: RandomState;
  readonly #signing: Signing;
  readonly #flood: Flood;
  readonly #corpus: Uint8Array[] = [];
  /** What the hostile one has said when it was honest, and to whom. */
  readonly #said: { readonly to: NodeId; readonly frame: Uint8Array }[] = [];
  readonly #faults = new Faults();
  readonly #heap = new HeapGrowth();
  #indicated = 0;
  #refused = 0;
  #commands = 0;
  #ends = 0;
  #heldMax = 0;

  constructor(protocolName: string, kind: Flood, seed: number) {
    this.#flood = kind;
    const protocol = findProtocol(protocolName);
    if (protocol === null) throw new RangeError(`there is no protocol ${protocolName}`);
    this.#protocol = protocol;
    this.#random = seedRandom(seed, `fuzz ${protocolName}`);
    this.#signing = new Signing({
      crypto: oracle(hostileId),
      self: hostileId,
      room: '',
      run: labRun,
      protocol,
      // It only signs.
      partsMax: 0,
    });
    this.#lab = new Lab({
      nodes: 4,
      crypto: (id) => oracle(id),
      passes: (from, to, frame) => this.#learn(from, to, frame),
      host: {
        ...traceAtRealTime,
        recordInputs,
        onTrace: (events) => this.#told(events),
        onIndicate: (_run, _instance, output) => {
          if (isDelivery(output)) this.#indicated += 1;
        },
        onViolation: (from, error) => this.#violation(from, error),
        onFailure: (why, cause) => this.#ended(why, cause),
        onStep: () => undefined,
      },
    });
  }

  /** Floods the honest with so many frames; then they must still answer, and agree. */
  flood(count: number): Outcome {
    this.#begin();
    const half = Math.floor(count / 2);
    for (let sent = 0; sent < count; sent += batchFrames) {
      if (half >= sent && half < sent + batchFrames) this.#heap.isHalfway();
      const batch = Math.min(batchFrames, count - sent);
      for (let i = 0; i < batch; i++) this.#attack();
      this.#lab.run(batchMs);
      this.#restartEnded();
      const batches = sent / batchFrames;
      if (batches % commandEvery === 0) this.#command();
      if (batches % 100 === 0) this.#measure();
    }
    this.#measure();
    const heapGrownBytes = this.#heap.measure(this.#faults);
    this.#judge();
    const { name } = this.#protocol;
    const refused = this.#refused;
    const faults = this.#faults.found;
    return {
      target: this.#flood === 'lies' ? `${name}-lies` : name,
      inputs: count,
      accepted: count - refused,
      refused,
      faults,
      heldMax: this.#heldMax,
      heapGrownBytes,
      ends: this.#ends,
    };
  }

  get #honest(): readonly LabNode[] {
    return this.#lab.nodes.filter(({ id }) => id !== hostileId);
  }

  #begin(): void {
    for (const node of this.#lab.nodes) this.#start(node);
    for (let i = 0; i < 10; i++) {
      this.#lab.run(1_000);
      this.#command();
    }
    this.#lab.run(2_000);
    this.#lab.node(4).crash();
  }

  #start(node: LabNode): void {
    const protocol = this.#protocol;
    const instances = Object.keys(protocol.instances);
    node.boot();
    this.#lab.startRun(node, {
      protocol,
      options: protocol.parseOptions(smallOptions[protocol.name] ?? {}),
      instances,
    });
  }

  #learn(from: NodeId, to: NodeId, frame: Uint8Array): boolean {
    if (this.#corpus.length < corpusMax) this.#corpus.push(frame.slice());
    else if (nextFloat(this.#random) < 0.05)
      this.#corpus[Math.floor(nextFloat(this.#random) * corpusMax)] = frame.slice();
    if (from === hostileId && this.#said.length < corpusMax) this.#said.push({ to, frame: frame.slice() });
    return true;
  }

  #ended(why: string, cause: Error): void {
    this.#ends += 1;
    const isRule = cause.name === 'AssertionFailed';
    if (this.#flood !== 'lies' || !isRule) this.#faults.add(`a node ended: ${why}: ${cause.stack}`);
  }

  /** A host that ended has closed itself. */
  #restartEnded(): void {
    for (const node of this.#honest) {
      if (node.host.run(labRun) !== undefined) continue;
      node.crash();
      this.#start(node);
    }
  }

  #violation(from: NodeId, error: Error): void {
    if (from === hostileId) this.#refused += 1;
    if (from !== hostileId) this.#faults.add(`${from} is reported, which is honest: ${error.message}`);
    if (!isRefusal(error)) this.#faults.add(`own code threw at a frame: ${error.stack}`);
  }

  #attack(): void {
    const random = this.#random;
    if (this.#flood !== 'bytes') return this.#give(pick(random, this.#honest), this.#hostileFrame());
    const bytes = fuzzBytes(random, this.#corpus, 1);
    if (this.#read(bytes) !== 'message') return this.#give(pick(random, this.#honest), bytes);
    const { to, frame } = pick(random, this.#said);
    const node = this.#honest.find(({ id }) => id === to);
    if (node !== undefined) this.#give(node, frame);
  }

  /** What nobody can read is reported at once, in the name of its sender, and what is a message is not. */
  #give(node: LabNode, frame: Uint8Array): void {
    const run = node.host.run(labRun);
    const isRunning = run !== undefined && [...run.instances().values()].every(({ running }) => running);
    const before = this.#refused;
    node.receive(hostileId, frame);
    const read = this.#read(frame);
    if (!isRunning || read === 'other') return;
    const isReported = this.#refused > before;
    if (isReported !== (read === 'unreadable'))
      this.#faults.add(
        `${read} was ${isReported ? '' : 'not '}reported: ${Buffer.from(frame).toString('hex')}`,
      );
  }

  /** `other`: frames that are for no Process, or for none that runs. */
  #read(bytes: Uint8Array): 'message' | 'unreadable' | 'other' {
    try {
      const frame = decodeFrame(bytes);
      if (frame.kind !== 'message') return 'other';
      if (this.#isMessage(frame.body, frame.to)) return 'message';
      return frame.run === labRun && Object.hasOwn(this.#protocol.instances, frame.to)
        ? 'unreadable'
        : 'other';
    } catch (error) {
      if (!isRefusal(error)) this.#faults.add(`own code threw at a frame: ${error}`);
      return 'unreadable';
    }
  }

  /** Half are hostile bytes; the others are statements of a voter, false ones or old ones, well signed with its own key. */
  #hostileFrame(): Uint8Array {
    const random = this.#random;
    if (nextFloat(random) < 0.5) return fuzzBytes(random, this.#corpus, 1);
    const frame = decodeFrame(pick(random, this.#corpus));
    const other = decodeFrame(pick(random, this.#corpus));
    if (frame.kind !== 'message' || other.kind !== 'message') return encodeFrame(frame);
    let { body } = frame;
    // Where a lie has raised Raft's term to the last exact number, what the honest say is no message any more.
    if (!this.#isMessage(body, frame.to)) return encodeFrame(frame);
    for (let attempt = 0; attempt < 5; attempt++) {
      const changed = mutateValue(random, frame.body, other.body);
      if (!this.#isMessage(changed, frame.to)) continue;
      body = changed;
      break;
    }
    return encodeFrame({ ...frame, body: this.#signed(body, frame.to) });
  }

  #isMessage(body: unknown, to: string): boolean {
    try {
      this.#protocol.parseMessage(body, to);
      return true;
    } catch (error) {
      if (!isRefusal(error)) this.#faults.add(`own code threw at a message: ${error}`);
      return false;
    }
  }

  /** Its own statements once more signed, as they read now; those of others it can only repeat. */
  #signed(body: unknown, to: string): unknown {
    const message = structuredClone(this.#protocol.parseMessage(body, to));
    for (const part of this.#protocol.signed?.partsOf(message) ?? [])
      if (part.signer === hostileId) Object.assign(part, { signature: null });
    let signed: unknown = message;
    // The oracle answers at once.
    this.#signing.sign(message, (done) => {
      signed = done;
    });
    return signed;
  }

  #payload(): Uint8Array {
    this.#commands += 1;
    return encodeOperation({ op: 'put', path: `/k${this.#commands % 8}`, value: this.#commands });
  }

  #command(): void {
    pick(this.#random, this.#honest).request('propose', this.#payload());
  }

  /** What a node tells of itself must be no violation where others read it. */
  #told(events: readonly TraceEvent[]): void {
    for (const event of events) {
      const read = readEvent(decodeValue(encodeValue(event)));
      if (read.kind !== 'event')
        this.#faults.add(`${event.node} tells what nobody reads: ${JSON.stringify(event)}`);
    }
  }

  #measure(): void {
    for (const { host, disk } of this.#honest) {
      for (const [part, size] of heldBy(host, [disk])) {
        this.#heldMax = Math.max(this.#heldMax, size);
        if (size > heldMax) this.#faults.add(`the ${part} of a host holds ${size} values`);
      }
    }
  }

  #judge(): void {
    if (this.#flood === 'lies' || this.#faults.found.length > 0) return;
    this.#lab.run(10_000);
    const before = this.#indicated;
    const answers = this.#lab.node(1).request('propose', this.#payload());
    for (let ms = 0; ms < answerWithinMs && answers.length === 0; ms += 100) this.#lab.run(100);
    this.#lab.run(5_000);
    if (answers[0]?.ok !== true)
      this.#faults.add(`a command was not answered after it: ${JSON.stringify(answers)}`);
    if (this.#protocol.kind === 'broadcast') {
      if (this.#indicated - before < this.#honest.length)
        this.#faults.add('a broadcast did not reach all after it');
      return;
    }
    const digests = new Set(
      this.#honest.map(({ host }) => host.run(labRun)?.instance('server')?.digest ?? ''),
    );
    if (digests.size !== 1) this.#faults.add(`the stores differ: ${[...digests].join(' ')}`);
  }
}
