import { findManifest } from '@quorate/shared/manifest';
import type { TraceEvent } from '@quorate/shared/trace';
import type { ClusterStatus, RoomInfo, SafetyReport, TabInfo } from '../../api/types.js';
import { emptyObservedStatus } from '../trace/observed-run.js';
import { ObservedRuns } from '../trace/observed-runs.js';
import { type MonitoredRun, SafetyMonitor } from '../trace/safety-monitor.js';
import { Quorate } from './quorate.js';

/** The data of a finished run that `RecordedRunApi` exposes. */
export type RecordedRunData = MonitoredRun & {
  /** Byzantine nodes, whose trace events are excluded from invariant checks. */
  readonly byzantineNodes: readonly string[];
  readonly names: { readonly [node: string]: string };
  readonly hiddenWords: readonly string[];
  readonly events: readonly TraceEvent[];
};

/** A read-only `window.quorate` for a recorded run. Queries work and actions fail. */
export class RecordedRunApi extends Quorate {
  readonly #run: RecordedRunData;
  readonly #safety = new SafetyMonitor();
  readonly #status: ClusterStatus;
  readonly #room: RoomInfo;

  constructor(run: RecordedRunData) {
    super();
    this.#run = run;
    this.#safety.addEvents([], [run], () => run.events, 0);
    const runs = new ObservedRuns('', () => true);
    runs.addEvents(run.events, [run.id]);
    const observed = runs.of(run.id);
    const initialMembership = { voters: run.voters, incoming: [], learners: [] };
    this.#status = {
      ...super.status(),
      ...(observed?.clusterStatus(null) ?? emptyObservedStatus),
      ...(observed?.membership(run.voters) ?? initialMembership),
      protocol: run.protocol,
      options: run.options,
      run: run.id,
      running: true,
      nodes: observed?.nodes() ?? {},
      paused: true,
      traceCursor: run.events.length,
    };
    const { protocol: lastProtocol, hiddenWords, names } = run;
    this.#room = { ...emptyRoom, lastProtocol, hiddenWords, tabs: Object.entries(names).map(tabOf) };
  }

  override room(): RoomInfo {
    return this.#room;
  }

  override status(): ClusterStatus {
    return this.#status;
  }

  override safety(): SafetyReport | null {
    return findManifest(this.#run.protocol) === null
      ? null
      : this.#safety.verdict(this.#run, this.#run.byzantineNodes);
  }

  override trace(since = 0): readonly TraceEvent[] {
    return this.#run.events.slice(since);
  }
}

const emptyRoom: RoomInfo = {
  code: '',
  host: false,
  coHost: false,
  canControl: false,
  studentPermissions: 'nothing',
  presets: null,
  hiddenWords: [],
  hostKey: null,
  trust: null,
  hostMismatch: false,
  version: 1,
  rejectedUpdates: [],
  authFailures: [],
  server: 'offline',
  signalingEnabled: true,
  poll: null,
  projectorReplay: null,
  projectorOverlay: null,
  lastProtocol: null,
  tabs: [],
  removed: [],
  unreachable: [],
  byzantineNodes: [],
};

/**
 * Creates the `TabInfo` for a node in a recording. Every node is marked as present, even one that left before
 * the recording ended.
 */
function tabOf([id, name]: readonly [string, string]): TabInfo {
  return {
    id,
    name,
    self: false,
    host: false,
    coHost: false,
    watching: false,
    link: 'direct',
    presence: 'here',
    nodeState: 'running',
    hidden: false,
    browser: '',
    roundTripMs: null,
  };
}
