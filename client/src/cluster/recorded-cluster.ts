import { signal } from '@preact/signals';
import { findManifest } from '@quorate/protocols/manifest';
import type { TraceEvent } from '@quorate/runtime/trace';
import type { ClusterStatus, NodeInfo, SafetyReport } from '../api/types.js';
import { wallNowMs } from '../browser/wall-clock.js';
import {
  emptyNodeTable,
  findReportedMembership,
  getObservedStatus,
  idleStatus,
  listSummaries,
  type NodeTable,
  reduceOwnTrace,
  SafetyMonitor,
} from '../room/observation/index.js';
import type { Cluster } from './cluster.js';
import { isTraceEvent, type RecordedRun } from './recordings/recorded-run.js';

/** A cluster in the state in which a recorded run ended. It can only be observed. */
export class RecordedCluster implements Cluster {
  readonly nodes: Cluster['nodes'];
  readonly status: Cluster['status'];
  readonly situation: Cluster['situation'];
  // A recording holds the effects of faults on the nodes, but not the faults or the evidence.
  readonly faults: Cluster['faults'] = signal([]);
  readonly byzantineNodes: Cluster['byzantineNodes'] = signal([]);
  readonly evidence: Cluster['evidence'] = signal([]);
  readonly hasSharedClock = true;
  readonly control = null;
  readonly rewind = null;
  readonly #events: readonly TraceEvent[];
  readonly #table: NodeTable;
  readonly #safety: SafetyReport | null;

  /** Pass null for a cluster without nodes, which is displayed until a recording has been opened. */
  constructor(recorded: RecordedRun | null) {
    const events = recorded?.events.filter(isTraceEvent) ?? [];
    this.#events = events;
    this.#table = reduceOwnTrace(
      emptyNodeTable,
      events.filter(({ run }) => run === recorded?.run),
    );
    this.#safety = recorded === null ? null : checkSafety(recorded, events);
    this.situation = signal(recorded?.situation ?? null);
    this.nodes = signal(Object.entries(recorded?.names ?? {}).map(([id, name]) => describeNode(id, name)));
    this.status = signal(recorded === null ? idleStatus : finalStatus(recorded, this.#table, events.length));
  }

  nowMs(): number {
    return wallNowMs();
  }

  readStatus(): ClusterStatus {
    return this.status.peek();
  }

  readNodes(run: string | null): NodeTable {
    return run === this.status.peek().run ? this.#table : emptyNodeTable;
  }

  safety(): SafetyReport | null {
    return this.#safety;
  }

  trace(since = 0): readonly TraceEvent[] {
    return this.#events.slice(since);
  }

  /** The run has ended, so the listener is never called. */
  onTrace(): () => void {
    return () => undefined;
  }
}

function finalStatus(
  { run, protocol, options, voters }: RecordedRun,
  table: NodeTable,
  traceCursor: number,
): ClusterStatus {
  const membership = findReportedMembership(table, voters);
  return {
    ...idleStatus,
    ...getObservedStatus(table, null, membership),
    ...membership,
    protocol,
    options,
    run,
    running: true,
    nodes: listSummaries(table),
    paused: true,
    traceCursor,
  };
}

function checkSafety(recorded: RecordedRun, events: readonly TraceEvent[]): SafetyReport | null {
  if (findManifest(recorded.protocol) === null) return null;
  return new SafetyMonitor({ ...recorded, id: recorded.run }, events).verdict(
    recorded.byzantineNodes,
    [],
    recorded.lostDisks,
  );
}

/** Every node is listed as present, even one that left before the recording ended. */
function describeNode(id: string, name: string): NodeInfo {
  return { id, name, self: false, watching: false, link: 'direct', presence: 'here', nodeState: 'running' };
}
