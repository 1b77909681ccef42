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

/** Number of frames per batch. `batchMs` of virtual time pass after each batch. */
const batchFrames = 50;
const batchMs = 20;
/** Number of batches between two commands from the correct nodes. */
const commandEvery = 4;
/** Maximum number of recent valid frames kept as input for mutation. */
const corpusMax = 400;
/**
 * Maximum number of values that one runtime component, such as a process state, an inbox or a statement
 * cache, may retain under any input.
 */
const heldMax = 60_000;
/**
 * Smaller limits than a live node's, so that all bounded structures fill early. Any growth after that is
 * unbounded.
 */
const smallOptions: { readonly [protocol: string]: object } = {
  raft: { snapshotEveryEntries: 32, snapshotTrailingEntries: 16 },
  'multi-paxos': { snapshotEverySlots: 32, snapshotTrailingSlots: 16 },
  zab: { snapshotEveryTransactions: 32, snapshotTrailingTransactions: 16 },
  pbft: { checkpointInterval: 16, window: 32 },
  reliable: { storeMax: 256 },
  gossip: { storedMessagesMax: 256 },
};
const recordInputs = { eventsMax: 512, bytesMax: 512 * 1024 };
/** Virtual time within which the correct nodes must respond after the flood. */
const answerWithinMs = 60_000;
const hostileId: NodeId = 'n4';

/**
 * What the hostile voter sends.
 * - `bytes`: malformed frames and replays of its own messages, which every protocol must tolerate.
 * - `lies`: also well-formed forged messages, to a protocol that does not tolerate them. Its nodes may halt
 *   on an assertion and restart.
 * - `lies-borne`: also forged messages, to a protocol that tolerates Byzantine nodes, so all checks must
 *   pass.
 */
export type Flood = 'bytes' | 'lies' | 'lies-borne';

/**
 * A cluster of four voters in which `n4` first behaves correctly, to collect valid frames, and then floods
 * the others.
 */
export class FloodedGroup {
  readonly #lab: Lab;
  readonly #protocol: AnyProtocol;
  readonly #random: RandomState;
  readonly #signing: Signing;
  readonly #flood: Flood;
  readonly #corpus: Uint8Array[] = [];
  /** The frames that the hostile node sent while it was correct, with their recipients. */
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
    if (protocol === null) throw new RangeError(`Unknown protocol ${protocolName}.`);
    this.#protocol = protocol;
    this.#random = seedRandom(seed, `fuzz ${protocolName}`);
    this.#signing = new Signing({
      crypto: oracle(hostileId),
      self: hostileId,
      room: '',
      run: labRun,
      protocol,
      // This instance only signs and never verifies.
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

  /** Sends `count` hostile frames to the correct nodes, then checks that they still respond and agree. */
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
    if (this.#flood !== 'lies' || !isRule) this.#faults.add(`a node halted: ${why}: ${cause.stack}`);
  }

  /** Restarts the nodes whose runtime has halted and closed itself. */
  #restartEnded(): void {
    for (const node of this.#honest) {
      if (node.host.run(labRun) !== undefined) continue;
      node.crash();
      this.#start(node);
    }
  }

  #violation(from: NodeId, error: Error): void {
    if (from === hostileId) this.#refused += 1;
    if (from !== hostileId) this.#faults.add(`the correct node ${from} was reported: ${error.message}`);
    if (!isRefusal(error)) this.#faults.add(`unexpected error while handling a frame: ${error.stack}`);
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

  /**
   * Delivers a frame from the hostile node, and checks that it is reported as a violation exactly if it is
   * unreadable.
   */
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

  /** Classifies a frame. `other` means that it is not addressed to a running process. */
  #read(bytes: Uint8Array): 'message' | 'unreadable' | 'other' {
    try {
      const frame = decodeFrame(bytes);
      if (frame.kind !== 'message') return 'other';
      if (this.#isMessage(frame.body, frame.to)) return 'message';
      return frame.run === labRun && Object.hasOwn(this.#protocol.instances, frame.to)
        ? 'unreadable'
        : 'other';
    } catch (error) {
      if (!isRefusal(error)) this.#faults.add(`unexpected error while decoding a frame: ${error}`);
      return 'unreadable';
    }
  }

  /**
   * Returns a hostile frame. Half are malformed bytes. The rest are forged or replayed messages, validly
   * signed with the hostile node's key.
   */
  #hostileFrame(): Uint8Array {
    const random = this.#random;
    if (nextFloat(random) < 0.5) return fuzzBytes(random, this.#corpus, 1);
    const frame = decodeFrame(pick(random, this.#corpus));
    const other = decodeFrame(pick(random, this.#corpus));
    if (frame.kind !== 'message' || other.kind !== 'message') return encodeFrame(frame);
    let { body } = frame;
    // If a forged message has raised Raft's term to the largest safe integer, even correct nodes' messages no
    // longer parse.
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
      if (!isRefusal(error)) this.#faults.add(`unexpected error while parsing a message: ${error}`);
      return false;
    }
  }

  /**
   * Signs the hostile node's own statements again after mutation. Other nodes' signatures can only be
   * replayed.
   */
  #signed(body: unknown, to: string): unknown {
    const message = structuredClone(this.#protocol.parseMessage(body, to));
    for (const part of this.#protocol.signed?.partsOf(message) ?? [])
      if (part.signer === hostileId) Object.assign(part, { signature: null });
    let signed: unknown = message;
    // The signature oracle calls back synchronously.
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

  /** Checks that every trace event of a node can be parsed by other nodes. */
  #told(events: readonly TraceEvent[]): void {
    for (const event of events) {
      const read = readEvent(decodeValue(encodeValue(event)));
      if (read.kind !== 'event')
        this.#faults.add(`${event.node} emitted an unreadable trace event: ${JSON.stringify(event)}`);
    }
  }

  #measure(): void {
    for (const { host, disk } of this.#honest) {
      for (const [part, size] of heldBy(host, [disk])) {
        this.#heldMax = Math.max(this.#heldMax, size);
        if (size > heldMax) this.#faults.add(`a runtime's ${part} retains ${size} values`);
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
      this.#faults.add(`a command got no response after the flood: ${JSON.stringify(answers)}`);
    if (this.#protocol.kind === 'broadcast') {
      if (this.#indicated - before < this.#honest.length)
        this.#faults.add('a broadcast did not reach all nodes after the flood');
      return;
    }
    const digests = new Set(
      this.#honest.map(({ host }) => host.run(labRun)?.instance('server')?.digest ?? ''),
    );
    if (digests.size !== 1) this.#faults.add(`the stores differ: ${[...digests].join(' ')}`);
  }
}
