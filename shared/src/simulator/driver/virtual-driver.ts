import {
  type AnyProtocol,
  type NodeId,
  OptionsError,
  type ProtocolKind,
  serverInstanceName,
  unreachable,
} from '../../core/index.js';
import { listProtocolNames } from '../../manifest.js';
import { decodeDecision } from '../../protocols/paxos/index.js';
import { findProtocol } from '../../registry.js';
import type { RequestResult } from '../../runtime/index.js';
import {
  type ChosenValue,
  type HeldMessage,
  type ObservableNodeState,
  type ScenarioClusterSpec,
  type ScenarioDriver,
  type ScenarioDriverAction,
  ScenarioDriverError,
  type ScenarioRequestAnswer,
  type ScenarioViolation,
  type TimedTraceEvent,
} from '../../scenario/index.js';
import { type Command, decodeResult, encodeOperation, isReadCommand, type Json } from '../../store/index.js';
import { maxPayloadPreviewLength, type TraceEvent } from '../../trace/index.js';
import { decodePayloadForDisplay, encodeValue } from '../../wire/index.js';
import type { VirtualNode } from '../cluster/node.js';
import { VirtualCluster } from '../cluster/virtual-cluster.js';
import { MessageRouter } from './message-router.js';

/** Duration of a write in ms, unless a step slows the disk. */
const defaultWriteMs = 1;
/**
 * Maximum number of simulated events in one scenario step. This is more than an hour of heartbeats in the
 * largest cluster, so reaching it indicates an endless loop.
 */
const maxEvents = 20_000_000;
const scenarioRun = 'scenario';
/** The kind of request that each kind of protocol supports, for error messages. */
const supportedRequest: { readonly [kind in ProtocolKind]: string } = {
  log: 'put a value',
  broadcast: 'broadcast a value',
  decision: 'propose a value',
};

/**
 * Runs scenarios on production runtimes in virtual time. Each message and write takes 1 ms, and the only
 * randomness comes from the cluster's seed.
 */
export class SimulatedScenarioDriver implements ScenarioDriver {
  private readonly protocolOf: (name: string) => AnyProtocol | null;
  private readonly writeMs = new Map<NodeId, number>();
  private events: TimedTraceEvent[] = [];
  private cluster: VirtualCluster<MessageRouter> | null = null;

  constructor(protocolOf: (name: string) => AnyProtocol | null = findProtocol) {
    this.protocolOf = protocolOf;
  }

  get nowMs(): number {
    return this.cluster?.scheduler.nowMs ?? 0;
  }

  get violation(): ScenarioViolation | null {
    return this.cluster?.violation ?? null;
  }

  async open(spec: ScenarioClusterSpec): Promise<readonly NodeId[]> {
    if (this.cluster !== null) throw new ScenarioDriverError('this driver already has a cluster');
    const protocol = this.protocolOf(spec.protocol);
    if (protocol === null) {
      throw new ScenarioDriverError(
        `there is no protocol ${spec.protocol}: write ${listProtocolNames().join(' or ')}`,
      );
    }
    if (spec.nodes < protocol.voters.min || spec.nodes > protocol.voters.max) {
      throw new ScenarioDriverError(
        `${protocol.name} needs ${protocol.voters.min} to ${protocol.voters.max} nodes`,
      );
    }
    const cluster = this.build(spec, protocol, parseOptions(protocol, spec.options));
    this.cluster = cluster;
    for (const node of cluster.nodes) node.start();
    return cluster.options.nodes;
  }

  async act(action: ScenarioDriverAction): Promise<readonly HeldMessage[]> {
    const cluster = this.opened();
    const router = cluster.network;
    switch (action.type) {
      case 'crash':
        this.crash(this.node(action.node), action.survivingWrites);
        return [];
      case 'restart': {
        const node = this.node(action.node);
        if (node.up) throw new ScenarioDriverError(`${node.id} is up: only a crashed node can be restarted`);
        node.start();
        return [];
      }
      case 'setCuts':
        // Cuts are injected faults in the runtimes. The links themselves stay up, as in a live room.
        cluster.setFaults(
          action.cuts.map(({ from, to }) => ({ id: `cut ${from} ${to}`, fault: { kind: 'cut', from, to } })),
        );
        return [];
      case 'hold':
        router.hold(action.filter);
        return [];
      case 'release':
        router.release(action.filter);
        return [];
      case 'deliver':
      case 'copy':
      case 'drop':
        return router.handle(action.type, action.filter, action.first);
      case 'fire':
        this.fire(this.node(action.node), action.timer);
        return [];
      case 'slowClock': {
        const { clock } = this.node(action.node);
        if (clock === undefined)
          throw new ScenarioDriverError(`${action.node} is down: restart it before slowing its clock`);
        clock.setTimeScale(action.percent / 100);
        return [];
      }
      case 'slowDisk':
        this.writeMs.set(action.node, action.writeMs);
        return [];
      case 'failWrite':
        this.failWrite(this.node(action.node));
        return [];
      default:
        return unreachable(action);
    }
  }

  request(id: NodeId, command: Command, done: (answer: ScenarioRequestAnswer) => void): void {
    const node = this.node(id);
    if (!node.up) throw new ScenarioDriverError(`${id} is down: ask another node`);
    const { kind: what } = this.opened().options.protocol;
    if (what !== 'log')
      throw new ScenarioDriverError(`this protocol has no store: ${supportedRequest[what]}`);
    const kind = isReadCommand(command) ? 'read' : 'propose';
    node.request(kind, encodeOperation(command), scenarioRun, (answer) => done(decodeAnswer(answer)));
  }

  submitValue(
    id: NodeId,
    what: 'broadcast' | 'propose',
    value: Json,
    done: (answer: ScenarioRequestAnswer) => void,
  ): void {
    const node = this.node(id);
    if (!node.up) throw new ScenarioDriverError(`${id} is down: ask another node`);
    const { kind } = this.opened().options.protocol;
    if (kind !== (what === 'propose' ? 'decision' : 'broadcast'))
      throw new ScenarioDriverError(`this protocol does not support ${what}: ${supportedRequest[kind]}`);
    node.request('propose', encodeValue(value), scenarioRun, (answer) => {
      if (!answer.ok) return done(answer);
      done({ ok: true, result: what === 'propose' ? choiceOf(answer.result) : null });
    });
  }

  async run(untilMs: number, done: () => boolean): Promise<boolean> {
    const { scheduler } = this.opened();
    // Advance time to the end of the step even if no event is due.
    scheduler.schedule(untilMs - this.nowMs, () => undefined);
    for (let events = 0; this.violation === null; events++) {
      if (done()) return true;
      if (events >= maxEvents)
        throw new ScenarioDriverError(`more than ${maxEvents} events in one step: run for less time`);
      if (!scheduler.runNext(untilMs)) return false;
    }
    return false;
  }

  async settle(untilMs: number): Promise<boolean> {
    const { nodes, network, scheduler } = this.opened();
    for (;;) {
      // Events due at this instant may start another write.
      await this.run(this.nowMs, () => false);
      if (this.violation !== null) return false;
      const writes = nodes.reduce((sum, { disk }) => sum + disk.pendingWrites, 0);
      if (network.inTransit + writes === 0) return true;
      if (!scheduler.runNext(untilMs)) return false;
    }
  }

  inspect(id: NodeId): ObservableNodeState {
    const { runtime } = this.node(id);
    const instance = runtime?.run(scenarioRun)?.instance(serverInstanceName);
    if (instance?.running !== true) {
      return { up: runtime !== null, observation: null, digest: null, value: () => null };
    }
    return {
      up: true,
      observation: instance.observe(),
      digest: instance.digest,
      value: (path) => {
        const result = decodeResult(instance.store.queryLocal(encodeOperation({ op: 'get', path })));
        return result.op === 'get' ? { value: result.value, version: result.version } : null;
      },
    };
  }

  kindsSent(): ReadonlySet<string> {
    return this.cluster?.network.kinds ?? new Set();
  }

  takeEvents(): readonly TimedTraceEvent[] {
    const seen = this.events;
    this.events = [];
    return seen;
  }

  private opened(): VirtualCluster<MessageRouter> {
    if (this.cluster === null) throw new ScenarioDriverError('there is no cluster yet');
    return this.cluster;
  }

  private node(id: NodeId): VirtualNode {
    const node = this.opened().nodes.find((each) => each.id === id);
    if (node === undefined) throw new ScenarioDriverError(`there is no node ${id}`);
    return node;
  }

  private build(
    { nodes: count, seed }: ScenarioClusterSpec,
    protocol: AnyProtocol,
    protocolOptions: unknown,
  ): VirtualCluster<MessageRouter> {
    const nodes = Array.from({ length: count }, (_, i) => `n${i + 1}`);
    return new VirtualCluster({
      run: scenarioRun,
      protocol,
      protocolOptions,
      nodes,
      voters: nodes,
      seed,
      createNetwork: ({ scheduler, deliver }) => new MessageRouter(scheduler, protocol, deliver),
      flushMs: (_random, node) => this.writeMs.get(node) ?? defaultWriteMs,
      // A scenario may slow a clock in order to show a stale read.
      allowsStaleReads: true,
      onTrace: (events) => this.recordEvents(events),
      configureNode: (node) => ({
        ...node,
        onFailure: (why, cause) => {
          if (cause instanceof ScenarioDriverError) throw cause;
          node.onFailure(why, cause);
        },
      }),
    });
  }

  private crash(node: VirtualNode, survivingWrites: number): void {
    if (!node.up) throw new ScenarioDriverError(`${node.id} is down already`);
    const { pendingWrites } = node.disk;
    if (survivingWrites > pendingWrites) {
      throw new ScenarioDriverError(
        `${node.id} has ${pendingWrites} pending writes: it can't keep ${survivingWrites}`,
      );
    }
    this.opened().crash(node, survivingWrites);
  }

  private failWrite(node: VirtualNode): void {
    if (!node.up) throw new ScenarioDriverError(`${node.id} is down: it writes nothing`);
    node.disk.failNext();
  }

  private fire(node: VirtualNode, timer: string): void {
    const instance = node.runtime?.run(scenarioRun)?.instance(serverInstanceName);
    if (instance?.fireTimer(timer) === true) return;
    const running = Object.keys(instance?.timers() ?? {});
    throw new ScenarioDriverError(
      `${node.id} has no timer ${timer} now: there is ${running.join(', ') || 'none'}`,
    );
  }

  private recordEvents(events: readonly TraceEvent[]): void {
    // Use machine time, because a node's cluster time restarts with each incarnation.
    for (const event of events) this.events.push({ atMs: event.wallMs, event });
  }
}

function parseOptions(protocol: AnyProtocol, options: unknown): unknown {
  try {
    return protocol.parseOptions(options);
  } catch (error) {
    if (error instanceof OptionsError) throw new ScenarioDriverError(error.message);
    throw error;
  }
}

function choiceOf(result: Uint8Array): ChosenValue {
  const { by, payload } = decodeDecision(result);
  return {
    ok: true,
    op: 'propose',
    value: decodePayloadForDisplay(payload, maxPayloadPreviewLength) as Json,
    by,
  };
}

function decodeAnswer(answer: RequestResult): ScenarioRequestAnswer {
  return answer.ok ? { ok: true, result: decodeResult(answer.result) } : answer;
}
