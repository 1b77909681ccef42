import type { Effect, NodeId, Notice, ProcessEvent } from '../../core/index.js';
import {
  type Clock,
  type Crypto,
  createRun,
  Host,
  type HostOptions,
  type Network,
  type RequestAnswer,
  type RunSpec,
  readImage,
  restoreHost,
} from '../../host/index.js';
import { everything, type TraceEvent } from '../../trace/index.js';
import { encodeFrame } from '../../wire/index.js';
import { createMemoryDisk, type MemoryDisk } from '../disk/memory-disk.js';
import { Scheduler } from '../scheduler.js';
import { type ToyEffect, type ToyMessage, type ToyOptions, toyProtocol } from './toy-protocol.js';

export type Step = {
  readonly instance: string;
  readonly event: ProcessEvent<unknown>;
  readonly effects: readonly Effect<unknown>[];
};

export type LabOptions = {
  readonly nodes: number;
  /** Transit time of a frame in ms. */
  readonly transitMs?: number;
  readonly flushMs?: number;
  readonly toy?: ToyOptions;
  readonly crypto?: (node: NodeId, scheduler: Scheduler) => Crypto;
  readonly host?: Partial<HostOptions>;
  /** Called for each frame. Returning false drops it. */
  readonly passes?: (from: NodeId, to: NodeId, frame: Uint8Array) => boolean;
};

/**
 * Synchronous test crypto whose signature is the signer's name and the signed bytes, so that any change is
 * detected.
 */
export function honestCrypto(self: NodeId): Crypto {
  const seal = (signer: NodeId, bytes: Uint8Array): string => `${signer}:${bytes.join()}`;
  const encode = (text: string): Uint8Array => Uint8Array.from(text, (letter) => letter.charCodeAt(0));
  const decode = (bytes: Uint8Array): string =>
    Array.from(bytes, (code) => String.fromCharCode(code)).join('');
  return {
    sign: (bytes, done) => done(encode(seal(self, bytes))),
    verify: (signer, bytes, signature, done) => done(decode(signature) === seal(signer, bytes)),
  };
}

export const labRun = 'run1';

/**
 * One node of a `RuntimeHarness`. Its disk survives crashes, and it records every step, trace event and
 * failure.
 */
export class LabNode {
  readonly id: NodeId;
  readonly disk: MemoryDisk;
  readonly #lab: Lab;
  #host: Host | null = null;
  life = 0;
  steps: Step[] = [];
  trace: TraceEvent[] = [];
  readonly failures: string[] = [];
  readonly violations: string[] = [];
  readonly indications: unknown[] = [];
  readonly notices: Notice[] = [];
  /** The requested links, each as its owner and peer. */
  readonly wishes = new Set<string>();

  constructor(id: NodeId, lab: Lab) {
    this.id = id;
    this.#lab = lab;
    this.disk = createMemoryDisk({
      schedule: (afterMs, callback) => void lab.scheduler.schedule(afterMs, callback),
      flushMs: () => lab.options.flushMs ?? 1,
    });
  }

  get host(): Host {
    if (this.#host === null) throw new Error(`${this.id} is down`);
    return this.#host;
  }

  get isUp(): boolean {
    return this.#host !== null;
  }

  /** Starts a runtime without any run. */
  boot(): void {
    this.life += 1;
    this.#host = new Host({ self: this.id, life: this.life, ...this.#options() });
    for (const peer of this.#lab.nodes) if (peer.id !== this.id) this.#host.peerUp(peer.id);
  }

  /** Replaces the runtime with one restored from a checkpoint. Throws a `CheckpointError` if that fails. */
  goOn(image: Uint8Array): void {
    const read = readImage(image);
    this.#host = new Host({ ...this.#options(), self: read.self, life: read.life });
    restoreHost(this.#host, read, () => toyProtocol);
  }

  #options(): Omit<HostOptions, 'self' | 'life'> {
    const { scheduler, options, nodes } = this.#lab;
    const { life } = this;
    const alive = (): boolean => this.life === life && this.#host !== null;
    const network: Network = {
      send: (to, frame) => this.#lab.carry(this.id, to, frame),
      connect: (peer, owner, done) => {
        this.wishes.add(`${owner} ${peer}`);
        scheduler.schedule(this.#lab.options.transitMs ?? 1, () => {
          if (alive()) done(nodes.some((node) => node.id === peer && node.isUp));
        });
      },
      disconnect: (peer, owner) => this.wishes.delete(`${owner} ${peer}`),
    };
    return {
      createRun,
      // A different seed for each node and incarnation, because equal seeds would time out together forever.
      seed: life * 1_000 + nodes.indexOf(this),
      ports: {
        disk: this.disk,
        network,
        clock: this.#lab.clock(alive),
        crypto: options.crypto?.(this.id, scheduler) ?? honestCrypto(this.id),
      },
      wallMs: () => scheduler.nowMs,
      onTrace: (events) => this.trace.push(...events),
      traceEveryMs: 10,
      traceLimits: everything,
      onFailure: (why, cause) => {
        this.failures.push(`${why}: ${cause.message}`);
        this.crash();
      },
      onViolation: (from, error) => this.violations.push(`${from}: ${error.message}`),
      onIndicate: (_run, _instance, output) => this.indications.push(output),
      onNotify: (_run, notice) => this.notices.push(notice),
      onStep: (_run, instance, _state, event, effects) => this.steps.push({ instance, event, effects }),
      membershipOf: () => ({ servers: nodes.map(({ id }) => id), isGroup: false, removed: [] }),
      ...options.host,
    };
  }

  crash(survivingWrites = 0): void {
    this.#host?.close();
    this.#host = null;
    this.disk.crash(survivingWrites);
  }

  receive(from: NodeId, frame: Uint8Array): void {
    this.#host?.receive(from, frame);
  }

  /** Makes the node's `Process` return these effects, by sending it a `do` message. */
  do(effects: readonly ToyEffect[], instance = 'server'): void {
    this.hear('puppeteer', { type: 'do', effects }, instance);
  }

  /** Delivers a message to the node immediately, as if `from` had sent it. */
  hear(from: NodeId, message: unknown, instance = 'server', run = labRun): void {
    this.receive(from, messageFrame(message, instance, run));
  }

  /** Sends a text from this node's server to another node's server. */
  say(to: LabNode, text: string): void {
    this.do([{ type: 'send', to: to.id, message: { type: 'say', text } }]);
  }

  request(kind: 'propose' | 'read', operation: Uint8Array): RequestAnswer[] {
    const answers: RequestAnswer[] = [];
    this.host.request(labRun, kind, operation, (answer) => answers.push(answer));
    return answers;
  }

  /** Returns the events of one type that the `Process` has received, oldest first. */
  seen<Type extends ProcessEvent<ToyMessage>['type']>(
    type: Type,
    instance = 'server',
  ): Extract<ProcessEvent<ToyMessage>, { type: Type }>[] {
    const events = this.steps.filter((step) => step.instance === instance).map((step) => step.event);
    return events.filter((event) => event.type === type) as Extract<
      ProcessEvent<ToyMessage>,
      { type: Type }
    >[];
  }

  /** Returns the texts that the node has received, oldest first. */
  texts(): string[] {
    return this.seen('deliver').flatMap(({ message }) => {
      if (message.type === 'claim') return [message.claim.body.text];
      return message.type === 'say' ? [message.text] : [];
    });
  }

  /** Returns the trace events of one type that have been flushed so far. */
  traced<Type extends TraceEvent['type']>(type: Type): Extract<TraceEvent, { type: Type }>[] {
    return this.trace.filter((event) => event.type === type) as Extract<TraceEvent, { type: Type }>[];
  }
}

let outsiderMessages = 0;

/** Encodes a message frame from outside the harness, with a unique message number. */
export function messageFrame(body: unknown, to = 'server', run = labRun): Uint8Array {
  outsiderMessages += 1;
  return encodeFrame({
    kind: 'message',
    run,
    from: to,
    to,
    message: outsiderMessages,
    life: 1,
    clock: 0,
    body,
  });
}

/**
 * A test harness that runs several runtimes in virtual time over ordered links, by default with the toy
 * protocol.
 */
export class Lab {
  readonly scheduler = new Scheduler();
  readonly options: LabOptions;
  readonly nodes: readonly LabNode[];
  #asleepMs = 0;
  #stoodStillMs = 0;

  constructor(options: LabOptions) {
    this.options = options;
    this.nodes = Array.from({ length: options.nodes }, (_, i) => new LabNode(`n${i + 1}`, this));
  }

  node(number: number): LabNode {
    const node = this.nodes[number - 1];
    if (node === undefined) throw new RangeError(`there is no node ${number}`);
    return node;
  }

  /** Boots every node, starts the run on each, and waits until all have opened their disks. */
  start(spec: Partial<RunSpec> = {}): this {
    for (const node of this.nodes) {
      node.boot();
      this.startRun(node, spec);
    }
    this.run(100);
    return this;
  }

  startRun(node: LabNode, spec: Partial<RunSpec> = {}, ready?: () => void): void {
    const voters = this.nodes.map(({ id }) => id);
    const options = this.options.toy ?? {};
    const instances = ['server', 'client'];
    node.host.startRun({ run: labRun, protocol: toyProtocol, voters, options, instances, ...spec }, ready);
  }

  /** Advances virtual time. */
  run(forMs: number): void {
    const untilMs = this.scheduler.nowMs + forMs;
    this.scheduler.schedule(forMs, () => undefined);
    while (this.scheduler.runNext(untilMs));
  }

  /** Simulates the machines sleeping: their clocks jump ahead without any callback running. */
  sleep(forMs: number): void {
    this.#asleepMs += forMs;
  }

  /** Simulates sleep on machines whose monotonic clock stops, so that only the date advances. */
  standStill(forMs: number): void {
    this.#stoodStillMs += forMs;
  }

  clock(alive: () => boolean): Clock {
    const clock = this.scheduler.clock(alive);
    const nowMs = (): number => clock.nowMs() + this.#asleepMs;
    return { nowMs, dateMs: () => nowMs() + this.#stoodStillMs, schedule: clock.schedule };
  }

  /** Delivers a frame after the transit time. Returns false if the receiver is not a node of the harness. */
  carry(from: NodeId, to: NodeId, frame: Uint8Array): boolean {
    const passes = this.options.passes?.(from, to, frame) ?? true;
    const receiver = this.nodes.find(({ id }) => id === to);
    if (receiver === undefined) return false;
    if (passes) this.scheduler.schedule(this.options.transitMs ?? 1, () => receiver.receive(from, frame));
    return true;
  }
}
