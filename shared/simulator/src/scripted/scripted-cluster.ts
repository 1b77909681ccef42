import {
  type Command,
  type CommandResult,
  decodeResult,
  isReadCommand,
  type Json,
} from '@quorate/protocols/commands';
import {
  type NodeId,
  type Observation,
  OptionsError,
  type ProtocolKind,
  type RequestError,
  serverInstanceName,
} from '@quorate/protocols/core';
import { decodePayloadForDisplay, encodeValue, maxPayloadPreviewLength } from '@quorate/protocols/encoding';
import { decodeDecision } from '@quorate/protocols/paxos';
import { encodeOperation } from '@quorate/runtime/store';
import type { TraceEvent } from '@quorate/runtime/trace';
import type { SimulationViolation } from '../checks/invariant-monitor.js';
import type { VirtualNode } from '../cluster/node.js';
import { VirtualCluster } from '../cluster/virtual-cluster.js';
import type { SimulatedProtocol } from '../verification.js';
import { ImpossibleStepError, MessageRouter } from './message-router.js';

/** Duration of a write in ms, unless a step slows the disk. */
const defaultWriteMs = 1;
/**
 * Maximum number of simulated events in one script step. This is more than an hour of heartbeats in the
 * largest cluster, so reaching it indicates an endless loop.
 */
const maxEvents = 20_000_000;
/** The run's id seeds its random numbers, so changing it would change every script's transcript. */
const scriptedRunId = 'scenario';
/** The kind of request that each kind of protocol supports, for error messages. */
const supportedRequest: { readonly [kind in ProtocolKind]: string } = {
  custom: 'propose',
  log: 'put a value',
  broadcast: 'broadcast a value',
  decision: 'propose a value',
};

export type DirectedLink = { readonly from: NodeId; readonly to: NodeId };

/** The currently observable state of one node. */
export type ObservableNodeState = {
  readonly up: boolean;
  /** Null while the node is down or its disk is still opening. */
  readonly observation: Observation | null;
  readonly digest: string | null;
  /**
   * Returns the applied value at a path, with version 0 if there is none. Returns null while the node is
   * down.
   */
  readonly value: (path: string) => { readonly value: Json; readonly version: number } | null;
};

/** The value that was chosen, and the node that proposed it. */
type ChosenValue = { readonly ok: true; readonly op: 'propose'; readonly value: Json; readonly by: NodeId };

/** The answer to a script's request. An accepted broadcast has a null result. */
export type ScriptedAnswer =
  | { readonly ok: true; readonly result: CommandResult | ChosenValue | null }
  | { readonly ok: false; readonly error: RequestError };

/**
 * A `VirtualCluster` in which each message and write takes 1 ms, so that times are easy to read and count. It
 * stops at the first invariant violation. Its methods throw an `ImpossibleStepError` if they cannot act.
 */
export class ScriptedCluster {
  /** The node ids `n1`, `n2` and so on. */
  readonly ids: readonly NodeId[];
  readonly protocol: SimulatedProtocol;
  /** The result of `protocol.parseOptions`. */
  readonly protocolOptions: unknown;
  private readonly cluster: VirtualCluster<MessageRouter>;
  private readonly writeMs = new Map<NodeId, number>();
  private readonly events: TraceEvent[] = [];

  constructor(
    protocol: SimulatedProtocol,
    { nodes, seed, options }: { readonly nodes: number; readonly seed: number; readonly options: Json },
  ) {
    const { min, max } = protocol.voters;
    if (nodes < min || nodes > max)
      throw new ImpossibleStepError(`${protocol.name} needs ${min} to ${max} nodes`);
    this.ids = Array.from({ length: nodes }, (_, i) => `n${i + 1}`);
    this.protocol = protocol;
    this.protocolOptions = parseOptions(protocol, options);
    this.cluster = new VirtualCluster({
      run: scriptedRunId,
      protocol,
      protocolOptions: this.protocolOptions,
      nodes: this.ids,
      voters: this.ids,
      seed,
      createNetwork: (context) => new MessageRouter(context, protocol),
      flushMs: (_random, node) => this.writeMs.get(node) ?? defaultWriteMs,
      // A script may slow a clock in order to show a stale read.
      allowsStaleReads: true,
      onTrace: (events) => {
        for (const event of events) this.events.push(event);
      },
      configureNode: (node) => ({
        ...node,
        onFailure: (why, cause) => {
          if (cause instanceof ImpossibleStepError) throw cause;
          node.onFailure(why, cause);
        },
      }),
    });
    for (const node of this.cluster.nodes) node.start();
  }

  /** Time since the cluster started, in ms. Trace events have this time as their `wallMs`. */
  get nowMs(): number {
    return this.cluster.scheduler.nowMs;
  }

  get violation(): SimulationViolation | null {
    return this.cluster.violation;
  }

  get network(): MessageRouter {
    return this.cluster.network;
  }

  /** Crashes a node. Its first `survivingWrites` pending writes reach the disk. */
  crash(id: NodeId, survivingWrites: number): void {
    const node = this.runningNode(id, ' already');
    const { pendingWrites } = node.disk;
    if (survivingWrites > pendingWrites)
      throw new ImpossibleStepError(
        `${id} has ${pendingWrites} pending writes: it can't keep ${survivingWrites}`,
      );
    this.cluster.crash(node, survivingWrites);
  }

  restart(id: NodeId): void {
    const node = this.cluster.node(id);
    if (node.up) throw new ImpossibleStepError(`${id} is up: only a crashed node can be restarted`);
    node.start();
  }

  /** Replaces the set of cut links. They are injected faults: the links stay up, as in a live room. */
  setCuts(cuts: readonly DirectedLink[]): void {
    this.cluster.setFaults(
      cuts.map(({ from, to }) => ({ id: `cut ${from} ${to}`, fault: { kind: 'cut', from, to } })),
    );
  }

  fireTimer(id: NodeId, timer: string): void {
    const server = this.serverOf(id);
    if (server?.fireTimer(timer) === true) return;
    const running = Object.keys(server?.timers() ?? {});
    throw new ImpossibleStepError(
      `${id} has no timer ${timer} now: there is ${running.join(', ') || 'none'}`,
    );
  }

  /** Runs a node's clock at this fraction of normal speed. */
  setClockRate(id: NodeId, rate: number): void {
    const { run } = this.cluster.node(id);
    if (run === undefined)
      throw new ImpossibleStepError(`${id} is down: restart it before slowing its clock`);
    run.setClockDrift(rate);
  }

  setWriteDuration(id: NodeId, ms: number): void {
    this.writeMs.set(id, ms);
  }

  failNextWrite(id: NodeId): void {
    this.runningNode(id, ': it writes nothing').disk.failNext();
  }

  /** Submits a command through a node's client, and calls `done` once with the answer. */
  request(id: NodeId, command: Command, done: (answer: ScriptedAnswer) => void): void {
    const node = this.runningNode(id, ': ask another node');
    const { kind } = this.protocol;
    if (kind !== 'log')
      throw new ImpossibleStepError(`this protocol has no store: ${supportedRequest[kind]}`);
    node.request(
      isReadCommand(command) ? 'read' : 'propose',
      encodeOperation(command),
      scriptedRunId,
      (answer) => done(answer.ok ? { ok: true, result: decodeResult(answer.result) } : answer),
    );
  }

  /** Submits a value to broadcast or propose, and calls `done` once with the answer. */
  submitValue(
    id: NodeId,
    what: 'broadcast' | 'propose',
    value: Json,
    done: (answer: ScriptedAnswer) => void,
  ): void {
    const node = this.runningNode(id, ': ask another node');
    const { kind } = this.protocol;
    if (kind !== (what === 'propose' ? 'decision' : 'broadcast'))
      throw new ImpossibleStepError(`this protocol does not support ${what}: ${supportedRequest[kind]}`);
    node.request('propose', encodeValue(value), scriptedRunId, (answer) => {
      if (!answer.ok) return done(answer);
      done({ ok: true, result: what === 'propose' ? decodeChosenValue(answer.result) : null });
    });
  }

  /**
   * Advances time until `done` returns true, an invariant is violated or the time `untilMs` is reached. Returns
   * true only in the first case. `done` is checked after each event.
   */
  run(untilMs: number, done: () => boolean = () => false): boolean {
    const { scheduler } = this.cluster;
    // Advance time to the end of the step even if no event is due.
    scheduler.schedule(untilMs - this.nowMs, () => undefined);
    for (let events = 0; this.violation === null; events++) {
      if (done()) return true;
      if (events >= maxEvents)
        throw new ImpossibleStepError(`more than ${maxEvents} events in one step: run for less time`);
      if (!scheduler.runNext(untilMs)) return false;
    }
    return false;
  }

  /** Advances time until no message or write is pending, up to `untilMs`. Returns whether that happened. */
  settle(untilMs: number): boolean {
    const { nodes, network, scheduler } = this.cluster;
    for (;;) {
      // Events due at this instant may start another write.
      this.run(this.nowMs);
      if (this.violation !== null) return false;
      const writes = nodes.reduce((sum, { disk }) => sum + disk.pendingWrites, 0);
      if (network.inTransit + writes === 0) return true;
      if (!scheduler.runNext(untilMs)) return false;
    }
  }

  inspect(id: NodeId): ObservableNodeState {
    const server = this.serverOf(id);
    if (server?.running !== true)
      return {
        up: this.cluster.node(id).runtime !== null,
        observation: null,
        digest: null,
        value: () => null,
      };
    return {
      up: true,
      observation: server.observe(),
      digest: server.digest,
      value: (path) => {
        const result = decodeResult(server.store.queryLocal(encodeOperation({ op: 'get', path })));
        return result.op === 'get' ? { value: result.value, version: result.version } : null;
      },
    };
  }

  /** Returns the trace events emitted since the last call. */
  takeEvents(): readonly TraceEvent[] {
    return this.events.splice(0);
  }

  private serverOf(id: NodeId) {
    return this.cluster.node(id).runtime?.run(scriptedRunId)?.instance(serverInstanceName);
  }

  /** Returns a node, or throws an error that ends with `advice` if it is down. */
  private runningNode(id: NodeId, advice: string): VirtualNode {
    const node = this.cluster.node(id);
    if (!node.up) throw new ImpossibleStepError(`${id} is down${advice}`);
    return node;
  }
}

function parseOptions(protocol: SimulatedProtocol, options: unknown): unknown {
  try {
    return protocol.parseOptions(options);
  } catch (error) {
    if (error instanceof OptionsError) throw new ImpossibleStepError(error.message);
    throw error;
  }
}

function decodeChosenValue(result: Uint8Array): ChosenValue {
  const { by, payload } = decodeDecision(result);
  return {
    ok: true,
    op: 'propose',
    value: decodePayloadForDisplay(payload, maxPayloadPreviewLength) as Json,
    by,
  };
}
