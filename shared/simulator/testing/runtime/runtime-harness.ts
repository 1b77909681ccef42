import type { Effect, NodeId, ProcessEvent } from '@quorate/protocols/core';
import type {
  Clock,
  Crypto,
  Network,
  RequestResult,
  RunSpec,
  Runtime,
  RuntimeOptions,
} from '@quorate/runtime';
import { type FaultInput, parseFault } from '@quorate/runtime/faults';
import type { Instance } from '@quorate/runtime/node/instance.js';
import type { TraceEvent } from '@quorate/runtime/trace';
import type { Scheduler } from '@quorate/runtime/util';
import type { VirtualNode } from '../../src/cluster/node.js';
import { VirtualCluster } from '../../src/cluster/virtual-cluster.js';
import type { MemoryDisk } from '../../src/disk/memory-disk.js';
import { withoutVerification } from '../../src/verification.js';
import { createFakeCrypto, encodeTestMessageFrame, harnessRunId, sendText } from './builders.js';
import { type ToyEffect, type ToyMessage, type ToyOptions, toyProtocol } from './toy-protocol.js';

export type RecordedStep = {
  readonly instance: string;
  readonly event: ProcessEvent<unknown>;
  readonly effects: readonly Effect<unknown>[];
};

export type HarnessOptions = {
  readonly nodes: number;
  /** Transit time of a frame in ms. */
  readonly transitMs?: number;
  readonly flushMs?: number;
  readonly toy?: ToyOptions;
  readonly crypto?: (node: NodeId, scheduler: Scheduler) => Crypto;
  readonly runtime?: Partial<RuntimeOptions>;
  /** Called for each frame. Returning false drops it. */
  readonly passes?: (from: NodeId, to: NodeId, frame: Uint8Array) => boolean;
};

/**
 * One node of a `RuntimeHarness`. Its disk survives crashes, and it records every step, trace event and
 * failure.
 */
export class HarnessNode {
  readonly id: NodeId;
  private readonly harness: RuntimeHarness;
  private readonly node: VirtualNode;
  private injectedCount = 0;
  steps: RecordedStep[] = [];
  trace: TraceEvent[] = [];
  readonly failures: string[] = [];
  readonly violations: string[] = [];
  readonly indications: unknown[] = [];
  /**
   * The connections that this node's runtime has requested, each identified by its requester and the peer.
   */
  readonly requestedLinks = new Set<string>();

  constructor(node: VirtualNode, harness: RuntimeHarness) {
    this.id = node.id;
    this.node = node;
    this.harness = harness;
  }

  get runtime(): Runtime {
    if (this.node.runtime === null) throw new Error(`${this.id} is down`);
    return this.node.runtime;
  }

  get disk(): MemoryDisk {
    return this.node.disk;
  }

  /** The running server process, or undefined if there is none. */
  get server(): Instance | undefined {
    return this.runtime.run(harnessRunId)?.instance('server');
  }

  get isUp(): boolean {
    return this.node.up;
  }

  /** Starts the node's runtime without starting a protocol on it. Its links to all other nodes are up. */
  boot(): void {
    const runtime = this.node.boot();
    for (const peer of this.harness.nodes) if (peer.id !== this.id) runtime.peerUp(peer.id);
  }

  /** Returns options with which the runtime reports to this object instead of to the invariant checkers. */
  configureRuntime({ ports, incarnation, ...defaults }: RuntimeOptions): RuntimeOptions {
    const { scheduler, options, nodes } = this.harness;
    const network: Network = {
      send: (to, frame, priority) =>
        options.passes?.(this.id, to, frame) === false
          ? nodes.some(({ id }) => id === to)
          : ports.network.send(to, frame, priority),
      connect: (peer, owner, done) => {
        this.requestedLinks.add(`${owner} ${peer}`);
        ports.clock.schedule(options.transitMs ?? 1, () =>
          done(nodes.some(({ id, isUp }) => id === peer && isUp)),
        );
      },
      disconnect: (peer, owner) => this.requestedLinks.delete(`${owner} ${peer}`),
    };
    return {
      ...defaults,
      incarnation,
      // A different seed for each node and incarnation, because equal seeds would time out together forever.
      seed: incarnation * 1_000 + nodes.indexOf(this),
      ports: {
        disk: ports.disk,
        network,
        clock: this.harness.withSleep(ports.clock),
        crypto: options.crypto?.(this.id, scheduler) ?? createFakeCrypto(this.id),
      },
      onTrace: (events) => this.trace.push(...events),
      traceEveryMs: 10,
      onFailure: (why, cause) => {
        this.failures.push(`${why}: ${cause.message}`);
        this.crash();
      },
      onViolation: (from, error) => this.violations.push(`${from}: ${error.message}`),
      onIndicate: (_run, _instance, output) => this.indications.push(output),
      onStep: (_run, instance, _state, event, effects) => this.steps.push({ instance, event, effects }),
      ...options.runtime,
    };
  }

  crash(survivingWrites = 0): void {
    this.node.crash(survivingWrites);
  }

  /** Crashes the node and starts the run again. The node's disk opens once time advances. */
  restart(spec: Partial<RunSpec> = {}): void {
    this.crash();
    this.boot();
    this.harness.startRun(this, spec);
  }

  /** Replaces the faults that this node applies. Their ids are f1, f2 and so on. */
  setFaults(...faults: readonly FaultInput[]): void {
    const entries = faults.map((fault, i) => ({ id: `f${i + 1}`, fault: parseFault(fault) }));
    this.runtime.setFaults(harnessRunId, entries);
  }

  receive(from: NodeId, frame: Uint8Array): void {
    this.node.receive(from, frame);
  }

  /**
   * Makes the test protocol on this node request the given effects (sends, writes, timers) from the runtime.
   */
  performEffects(effects: readonly ToyEffect[], instance = 'server'): void {
    this.injectMessage('puppeteer', { type: 'do', effects }, instance);
  }

  /** Delivers a message to the node immediately, as if `from` had sent it. */
  injectMessage(from: NodeId, message: unknown, instance = 'server', run = harnessRunId): void {
    this.receive(from, encodeTestMessageFrame(message, instance, run, ++this.injectedCount));
  }

  /** Sends a text from this node's server to another node's server. */
  sendText(to: HarnessNode, text: string): void {
    this.performEffects([sendText(to.id, text)]);
  }

  request(kind: 'propose' | 'read', operation: Uint8Array): RequestResult[] {
    const answers: RequestResult[] = [];
    this.runtime.request(harnessRunId, kind, operation, (answer) => answers.push(answer));
    return answers;
  }

  /** Returns the events of one type that the node's protocol process has received, oldest first. */
  eventsOfType<Type extends ProcessEvent<ToyMessage>['type']>(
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
    return this.eventsOfType('deliver').flatMap(({ message }) => {
      if (message.type === 'claim') return [message.claim.body.text];
      return message.type === 'say' ? [message.text] : [];
    });
  }

  /** Returns the trace events of one type that have been flushed so far. */
  traced<Type extends TraceEvent['type']>(type: Type): Extract<TraceEvent, { type: Type }>[] {
    return this.trace.filter((event) => event.type === type) as Extract<TraceEvent, { type: Type }>[];
  }
}

/**
 * A `VirtualCluster` with ordered links of constant latency, for tests of the runtime. By default its nodes run
 * `toyProtocol`, a stub that tests control.
 */
export class RuntimeHarness {
  readonly scheduler: Scheduler;
  readonly options: HarnessOptions;
  readonly nodes: readonly HarnessNode[];
  private readonly cluster: VirtualCluster;
  private asleepMs = 0;
  private clockStoppedMs = 0;

  constructor(options: HarnessOptions) {
    this.options = options;
    const { transitMs = 1, flushMs = 1 } = options;
    const ids = Array.from({ length: options.nodes }, (_, i) => `n${i + 1}`);
    this.cluster = new VirtualCluster({
      run: harnessRunId,
      protocol: withoutVerification(toyProtocol),
      protocolOptions: options.toy ?? {},
      nodes: ids,
      voters: ids,
      seed: 0,
      createNetwork: ({ scheduler, deliver }) => ({
        send: (from, to, frame) => void scheduler.schedule(transitMs, () => deliver(from, to, frame)),
      }),
      flushMs: () => flushMs,
      reportsLinks: false,
      configureRuntime: (defaults) => this.node(ids.indexOf(defaults.self) + 1).configureRuntime(defaults),
    });
    this.scheduler = this.cluster.scheduler;
    this.nodes = this.cluster.nodes.map((node) => new HarnessNode(node, this));
  }

  get n1(): HarnessNode {
    return this.node(1);
  }

  get n2(): HarnessNode {
    return this.node(2);
  }

  get n3(): HarnessNode {
    return this.node(3);
  }

  node(number: number): HarnessNode {
    const node = this.nodes[number - 1];
    if (node === undefined) throw new RangeError(`there is no node ${number}`);
    return node;
  }

  /** Boots every node, starts the run on each, and advances time so that all open their disks. */
  start(spec: Partial<RunSpec> = {}, forMs = 100): this {
    for (const node of this.nodes) {
      node.boot();
      this.startRun(node, spec);
    }
    this.run(forMs);
    return this;
  }

  startRun(node: HarnessNode, spec: Partial<RunSpec> = {}, ready?: () => void): void {
    const { voters, protocolOptions: options } = this.cluster.options;
    const instances = ['server', 'client'];
    node.runtime.startRun(
      { run: harnessRunId, protocol: toyProtocol, voters, options, instances, ...spec },
      ready,
    );
  }

  /** Replaces the faults of every node. */
  setFaults(...faults: readonly FaultInput[]): void {
    for (const node of this.nodes) node.setFaults(...faults);
  }

  setSpeed(speed: number, paused = false): void {
    for (const { runtime } of this.nodes) runtime.setSpeed(speed, paused);
  }

  /** Advances virtual time. */
  run(forMs: number): void {
    this.scheduler.advanceTo(this.scheduler.nowMs + forMs);
  }

  /** Simulates the machines sleeping: their clocks jump ahead without any callback running. */
  sleep(forMs: number): void {
    this.asleepMs += forMs;
  }

  /** Simulates sleep on machines whose monotonic clock stops, so that only the date advances. */
  sleepWithStoppedClock(forMs: number): void {
    this.clockStoppedMs += forMs;
  }

  /** Returns a clock that includes the time that the machines have slept. */
  withSleep(clock: Clock): Clock {
    const nowMs = (): number => clock.nowMs() + this.asleepMs;
    return { nowMs, dateMs: () => nowMs() + this.clockStoppedMs, schedule: clock.schedule };
  }
}
