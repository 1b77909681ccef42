import { type Index, type NodeId, omitLimits, serverInstanceName } from '@quorate/protocols/core';
import { isPauseTriggerEvent } from '@quorate/runtime';
import type { TraceEvent } from '@quorate/runtime/trace';
import { type InteractiveCluster, verifySimulatedSignature } from '@quorate/simulator';
import type {
  ActiveFault,
  ClusterStatus,
  EquivocationEvidence,
  NodeSummary,
  SafetyReport,
} from '../../api/types.js';
import {
  EvidenceLog,
  emptyNodeTable,
  findReportedMembership,
  getObservedStatus,
  listSummaries,
  type MonitoredRun,
  type NodeTable,
  reduceOwnTrace,
  SafetyMonitor,
} from '../../room/observation/index.js';
import { simulatedRoomCode } from './simulated-run.js';

/** Derives the status, the safety verdicts and the evidence of a simulated run, as a tab does in a room. */
export class RunObserver {
  readonly run: MonitoredRun;
  #table: NodeTable = emptyNodeTable;
  readonly #cluster: InteractiveCluster;
  readonly #self: NodeId;
  readonly #safety: SafetyMonitor;
  readonly #evidence: EvidenceLog;
  /** Each node's last applied index, and its store's digest at that index. */
  readonly #applied = new Map<NodeId, readonly [Index, string]>();
  /** Each node's latest commands when the status was last read. As in a room, a crashed node keeps them. */
  readonly #decided: Map<NodeId, readonly string[]>;

  /** Observes the cluster's current run from the user's own node, `self`. `previous` observed it from another node. */
  constructor(cluster: InteractiveCluster, self: NodeId, previous?: RunObserver) {
    this.#decided = new Map(previous === undefined ? [] : previous.#decided);
    const { run: id, protocol, protocolOptions, voters } = cluster.options;
    this.run = { id, protocol: protocol.name, options: omitLimits(protocolOptions, protocol.limits), voters };
    this.#cluster = cluster;
    this.#self = self;
    this.#safety = new SafetyMonitor({ ...this.run, hasOneClock: true });
    this.#evidence = new EvidenceLog({
      room: simulatedRoomCode,
      verify: (publicKey, bytes, signature, done) =>
        done(verifySimulatedSignature(publicKey, bytes, signature)),
      runOf: (run) => (run === id ? { protocol, voters } : null),
    });
  }

  get evidence(): readonly EquivocationEvidence[] {
    return this.#evidence.entries;
  }

  addEvents(events: readonly TraceEvent[]): void {
    const own = events.filter(({ run }) => run === this.run.id);
    this.#table = reduceOwnTrace(this.#table, own);
    for (const event of own) {
      this.#safety.addEvent(event, event.wallMs);
      if (event.type === 'evidence' || event.type === 'claims') this.#evidence.addEvents([event]);
      if (event.type === 'applied' && event.instance === serverInstanceName)
        this.#applied.set(event.node, [event.last, event.digest]);
    }
  }

  /** Returns the table of nodes. A simulated node's trace reports its crash, so the trace is the only input. */
  readNodes(): NodeTable {
    return this.#table;
  }

  status(traceCursor: number): ClusterStatus {
    const [cluster, { id, protocol, options, voters }] = [this.#cluster, this.run];
    const membership = findReportedMembership(this.#table, voters);
    const running = cluster.node(this.#self).up;
    return {
      ...membership,
      newcomers: [],
      ...getObservedStatus(this.#table, this.#self, membership),
      digest: running ? (this.#applied.get(this.#self)?.[1] ?? null) : null,
      protocol,
      options,
      run: id,
      group: null,
      isMember: true,
      running,
      nodes: this.#summaries(),
      speed: cluster.speed,
      paused: cluster.isPaused,
      ...this.#pauseStatus(),
      traceCursor,
    };
  }

  /**
   * Returns the results of the invariant checks, ignoring nodes that are proven or revealed to be Byzantine.
   */
  safety(): SafetyReport | null {
    const revealed = this.#cluster.behaviours.flatMap(({ node, revealed }) => (revealed ? node : []));
    const proven = this.#evidence.provenByzantineNodes(this.run.id);
    return this.#safety.verdict([...new Set([...proven, ...revealed])]);
  }

  faults(): readonly ActiveFault[] {
    const { faults, nodes } = this.#cluster;
    const counts = nodes.map(({ runtime }) => runtime?.run(this.run.id)?.faultCounts());
    return faults.map((entry) => ({
      ...entry,
      affectedCount: counts.reduce((sum, byFault) => sum + (byFault?.[entry.id] ?? 0), 0),
    }));
  }

  #summaries(): ClusterStatus['nodes'] {
    const summaries = Object.entries(listSummaries(this.#table)).map(([node, { observation }]) => {
      const { recentCommands = this.#decided.get(node) ?? [], tally = [] } =
        this.#cluster.node(node).runtime?.run(this.run.id) ?? {};
      this.#decided.set(node, recentCommands);
      const applied = this.#applied.get(node) ?? null;
      return [node, { observation, applied, decided: recentCommands, tally } satisfies NodeSummary] as const;
    });
    return Object.fromEntries(summaries);
  }

  #pauseStatus(): Pick<ClusterStatus, 'until' | 'stoppedAt'> {
    const { isPaused, breakpoints } = this.#cluster;
    // Resuming removes the breakpoints that were hit.
    const milestone = breakpoints
      .filter(({ breakpoint, hitBy }) => breakpoint.action === 'pause' && (!isPaused || hitBy !== null))
      .map(({ breakpoint }) => breakpoint.on)
      .findLast(isPauseTriggerEvent)?.event;
    if (!isPaused) return { until: milestone ?? null, stoppedAt: null };
    return { until: null, stoppedAt: milestone ?? null };
  }
}
