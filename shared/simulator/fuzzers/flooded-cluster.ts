import {
  type AnyProtocol,
  isDeliveredBroadcast,
  type NodeId,
  nextFloat,
  type OptionOverrides,
  pickRandom,
  type RandomState,
  seedRandom,
} from '@quorate/protocols/core';
import { decodeValue, encodeValue } from '@quorate/protocols/encoding';
import { realTimeTraceOptions } from '@quorate/runtime';
import { MessageSigner } from '@quorate/runtime/node/messages/message-signer.js';
import { findProtocol } from '@quorate/runtime/registry';
import { encodeOperation } from '@quorate/runtime/store';
import { parseTraceEvent, type TraceEvent } from '@quorate/runtime/trace';
import { decodeFrame, encodeFrame } from '@quorate/runtime/wire';
import { createIdealisedCrypto } from '../src/cluster/crypto.js';
import { generateMalformedBytes, isValidationError, mutateValue } from '../src/fuzz/index.js';
import { type HarnessNode, harnessRunId, RuntimeHarness } from '../testing/runtime/index.js';
import { countRetainedValues, HeapGrowthMeter } from './memory.js';
import { FuzzFailures, type FuzzResult } from './outcome.js';

/**
 * Options that lower each protocol's memory limits, so that its bounded data structures fill up early. Any later
 * growth counts as a leak.
 */
const smallLimits: { readonly [protocol: string]: OptionOverrides } = {
  'multi-paxos': { snapshotEverySlots: 32, snapshotTrailingSlots: 16 },
  raft: { snapshotEveryEntries: 32, snapshotTrailingEntries: 16 },
  zab: { snapshotEveryTransactions: 32, snapshotTrailingTransactions: 16 },
  pbft: { checkpointInterval: 16, window: 32 },
  reliable: { storeMax: 256 },
  gossip: { storedMessagesMax: 256 },
};

/** Number of frames per batch. `batchMs` of virtual time pass after each batch. */
const batchFrames = 50;
const batchMs = 20;
/** Number of batches between two commands from the correct nodes. */
const commandEvery = 4;
/** Maximum number of recent valid frames kept as input for mutation. */
const maxCorpusFrames = 400;
/**
 * Memory limit for each part of a node's runtime, such as its protocol state or inbox, as a number of
 * retained values. No input may push a part beyond it.
 */
const maxRetained = 60_000;
/** Virtual time within which the correct nodes must respond after the flood. */
const responseTimeoutMs = 60_000;
const hostileId: NodeId = 'n4';

/**
 * What the hostile node floods the others with.
 * - `bytes`: malformed frames and replays of its own messages. Every protocol must tolerate these.
 * - `forged`: forged messages too. The protocol is not Byzantine fault tolerant, so its nodes may halt.
 * - `forged-tolerated`: forged messages too. The protocol is Byzantine fault tolerant, so all checks must
 *   pass.
 */
export type FloodTrafficKind = 'bytes' | 'forged' | 'forged-tolerated';

/**
 * A cluster of four voters in which `n4` first behaves correctly, to collect valid frames, and then floods
 * the others.
 */
export class FloodedCluster {
  readonly #harness: RuntimeHarness;
  readonly #protocol: AnyProtocol;
  readonly #random: RandomState;
  readonly #signing: MessageSigner;
  readonly #flood: FloodTrafficKind;
  readonly #corpus: Uint8Array[] = [];
  /** The frames that the hostile node sent while it was correct, with their recipients. */
  readonly #hostileSent: { readonly to: NodeId; readonly frame: Uint8Array }[] = [];
  readonly #faults = new FuzzFailures();
  readonly #heap = new HeapGrowthMeter();
  #indicated = 0;
  #refused = 0;
  #commands = 0;
  #haltCount = 0;
  #peakRetained = 0;

  constructor(protocolName: string, kind: FloodTrafficKind, seed: number) {
    this.#flood = kind;
    const protocol = findProtocol(protocolName);
    if (protocol === null) throw new RangeError(`Unknown protocol ${protocolName}.`);
    this.#protocol = protocol;
    this.#random = seedRandom(seed, `fuzz ${protocolName}`);
    this.#signing = new MessageSigner({
      crypto: createIdealisedCrypto(hostileId),
      self: hostileId,
      room: '',
      run: harnessRunId,
      protocol,
      // This instance only signs and never verifies.
      maxParts: 0,
    });
    this.#harness = new RuntimeHarness({
      nodes: 4,
      crypto: (id) => createIdealisedCrypto(id),
      passes: (from, to, frame) => this.#recordFrame(from, to, frame),
      runtime: {
        ...realTimeTraceOptions,
        onTrace: (events) => this.#checkTrace(events),
        onIndicate: (_run, _instance, output) => {
          if (isDeliveredBroadcast(output)) this.#indicated += 1;
        },
        onViolation: (from, error) => this.#violation(from, error),
        onFailure: (why, cause) => this.#onHalt(why, cause),
        onStep: () => undefined,
      },
    });
  }

  /** Sends `count` hostile frames to the correct nodes, then checks that they still respond and agree. */
  flood(count: number): FuzzResult {
    this.#begin();
    const half = Math.floor(count / 2);
    for (let sent = 0; sent < count; sent += batchFrames) {
      if (half >= sent && half < sent + batchFrames) this.#heap.markHalfway();
      const batch = Math.min(batchFrames, count - sent);
      for (let i = 0; i < batch; i++) this.#attack();
      this.#harness.run(batchMs);
      this.#restartHalted();
      const batches = sent / batchFrames;
      if (batches % commandEvery === 0) this.#command();
      if (batches % 100 === 0) this.#measure();
    }
    this.#measure();
    const heapGrownBytes = this.#heap.measure(this.#faults);
    this.#checkRecovery();
    const { name } = this.#protocol;
    const refused = this.#refused;
    const faults = this.#faults.found;
    return {
      target: this.#flood === 'forged' ? `${name}-forged` : name,
      inputs: count,
      accepted: count - refused,
      refused,
      faults,
      maxRetained: this.#peakRetained,
      heapGrownBytes,
      haltedNodes: this.#haltCount,
    };
  }

  get #correctNodes(): readonly HarnessNode[] {
    return this.#harness.nodes.filter(({ id }) => id !== hostileId);
  }

  #begin(): void {
    for (const node of this.#harness.nodes) this.#start(node);
    for (let i = 0; i < 10; i++) {
      this.#harness.run(1_000);
      this.#command();
    }
    this.#harness.run(2_000);
    this.#harness.node(4).crash();
  }

  #start(node: HarnessNode): void {
    const protocol = this.#protocol;
    const instances = Object.keys(protocol.instances);
    node.boot();
    this.#harness.startRun(node, {
      protocol,
      options: protocol.parseOptions(smallLimits[protocol.name] ?? {}),
      instances,
    });
  }

  #recordFrame(from: NodeId, to: NodeId, frame: Uint8Array): boolean {
    if (this.#corpus.length < maxCorpusFrames) this.#corpus.push(frame.slice());
    else if (nextFloat(this.#random) < 0.05)
      this.#corpus[Math.floor(nextFloat(this.#random) * maxCorpusFrames)] = frame.slice();
    if (from === hostileId && this.#hostileSent.length < maxCorpusFrames)
      this.#hostileSent.push({ to, frame: frame.slice() });
    return true;
  }

  #onHalt(why: string, cause: Error): void {
    this.#haltCount += 1;
    const isAssertion = cause.name === 'AssertionFailed';
    if (this.#flood !== 'forged' || !isAssertion) this.#faults.add(`a node halted: ${why}: ${cause.stack}`);
  }

  /** Restarts the nodes whose runtime has halted and closed itself. */
  #restartHalted(): void {
    for (const node of this.#correctNodes) {
      if (node.runtime.run(harnessRunId) !== undefined) continue;
      node.crash();
      this.#start(node);
    }
  }

  #violation(from: NodeId, error: Error): void {
    if (from === hostileId) this.#refused += 1;
    if (from !== hostileId) this.#faults.add(`the correct node ${from} was reported: ${error.message}`);
    if (!isValidationError(error))
      this.#faults.add(`unexpected error while handling a frame: ${error.stack}`);
  }

  #attack(): void {
    const random = this.#random;
    if (this.#flood !== 'bytes')
      return this.#deliver(pickRandom(random, this.#correctNodes), this.#hostileFrame());
    const bytes = generateMalformedBytes(random, this.#corpus, 1);
    if (this.#classify(bytes) !== 'message')
      return this.#deliver(pickRandom(random, this.#correctNodes), bytes);
    const { to, frame } = pickRandom(random, this.#hostileSent);
    const node = this.#correctNodes.find(({ id }) => id === to);
    if (node !== undefined) this.#deliver(node, frame);
  }

  /**
   * Delivers a frame from the hostile node, and checks that the receiver reports a protocol violation if and
   * only if the frame cannot be parsed.
   */
  #deliver(node: HarnessNode, frame: Uint8Array): void {
    const run = node.runtime.run(harnessRunId);
    const isRunning = run !== undefined && [...run.instances().values()].every(({ running }) => running);
    const before = this.#refused;
    node.receive(hostileId, frame);
    const read = this.#classify(frame);
    if (!isRunning || read === 'other') return;
    const isReported = this.#refused > before;
    if (isReported !== (read === 'unreadable'))
      this.#faults.add(
        `${read} was ${isReported ? '' : 'not '}reported: ${Buffer.from(frame).toString('hex')}`,
      );
  }

  /**
   * Predicts how a node should treat a frame: as a valid `message`, as `unreadable`, or as `other` if it is
   * not a message for a running protocol.
   */
  #classify(bytes: Uint8Array): 'message' | 'unreadable' | 'other' {
    try {
      const frame = decodeFrame(bytes);
      if (frame.kind !== 'message') return 'other';
      if (this.#isMessage(frame.body, frame.to)) return 'message';
      return frame.run === harnessRunId && Object.hasOwn(this.#protocol.instances, frame.to)
        ? 'unreadable'
        : 'other';
    } catch (error) {
      if (!isValidationError(error)) this.#faults.add(`unexpected error while decoding a frame: ${error}`);
      return 'unreadable';
    }
  }

  /**
   * Returns a hostile frame. Half are malformed bytes. The rest are forged or replayed messages, validly
   * signed with the hostile node's key.
   */
  #hostileFrame(): Uint8Array {
    const random = this.#random;
    if (nextFloat(random) < 0.5) return generateMalformedBytes(random, this.#corpus, 1);
    const frame = decodeFrame(pickRandom(random, this.#corpus));
    const other = decodeFrame(pickRandom(random, this.#corpus));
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
      if (!isValidationError(error)) this.#faults.add(`unexpected error while parsing a message: ${error}`);
      return false;
    }
  }

  /**
   * Re-signs the parts of a mutated message that the hostile node itself had signed. It cannot forge other
   * nodes' signatures, so those are left unchanged.
   */
  #signed(body: unknown, to: string): unknown {
    const message = structuredClone(this.#protocol.parseMessage(body, to));
    for (const part of this.#protocol.signed?.statementsIn(message) ?? [])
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
    pickRandom(this.#random, this.#correctNodes).request('propose', this.#payload());
  }

  /** Checks that every trace event of a node can be parsed by other nodes. */
  #checkTrace(events: readonly TraceEvent[]): void {
    for (const event of events) {
      const read = parseTraceEvent(decodeValue(encodeValue(event)));
      if (read.kind !== 'event')
        this.#faults.add(`${event.node} emitted an unreadable trace event: ${JSON.stringify(event)}`);
    }
  }

  #measure(): void {
    for (const { runtime, disk } of this.#correctNodes) {
      for (const [part, size] of countRetainedValues(runtime, [disk])) {
        this.#peakRetained = Math.max(this.#peakRetained, size);
        if (size > maxRetained) this.#faults.add(`a runtime's ${part} retains ${size} values`);
      }
    }
  }

  #checkRecovery(): void {
    if (this.#flood === 'forged' || this.#faults.found.length > 0) return;
    this.#harness.run(10_000);
    const before = this.#indicated;
    const answers = this.#harness.node(1).request('propose', this.#payload());
    for (let ms = 0; ms < responseTimeoutMs && answers.length === 0; ms += 100) this.#harness.run(100);
    this.#harness.run(5_000);
    if (answers[0]?.ok !== true)
      this.#faults.add(`a command got no response after the flood: ${JSON.stringify(answers)}`);
    if (this.#protocol.kind === 'broadcast') {
      if (this.#indicated - before < this.#correctNodes.length)
        this.#faults.add('a broadcast did not reach all nodes after the flood');
      return;
    }
    const digests = new Set(
      this.#correctNodes.map(({ runtime }) => runtime.run(harnessRunId)?.instance('server')?.digest ?? ''),
    );
    if (digests.size !== 1) this.#faults.add(`the stores differ: ${[...digests].join(' ')}`);
  }
}
