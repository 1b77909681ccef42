import type { AcceptedCommandBatch, InstanceName, NodeId, RandomState, RunId } from '../../core/index.js';
import type { FaultsCheckpoint } from '../../faults/index.js';
import type { RunEventCounters, TraceRecorder } from '../../trace/index.js';
import type { BreakpointsCheckpoint } from '../breakpoints/breakpoint-table.js';
import type { EquivocationDetectorCheckpoint } from '../evidence/equivocation-detector.js';
import type { InstanceCheckpoint } from '../instance.js';
import type { InboundCheckpoint } from '../messages/inbound.js';
import type { CommandReporterCheckpoint } from '../record/command-reporter.js';
import type { RecentCommandsCheckpoint } from '../record/recent-commands.js';
import type { RunSpec } from '../run-spec.js';
import type { OutgoingSnapshot, SnapshotExchangeCheckpoint } from '../snapshots/snapshot-exchange.js';
import type { ClockFaultsCheckpoint } from '../time/clock-faults.js';
import type { ClusterClockCheckpoint } from '../time/cluster-clock.js';
import type { UserRequestsCheckpoint } from '../user-requests.js';

/**
 * The saved state of one protocol run on one node. Byzantine behaviour is not saved, so a restored node is
 * always correct.
 */
export type RunCheckpoint = Pick<RunSpec, 'run' | 'voters' | 'options'> & {
  readonly protocol: string;
  readonly random: RandomState;
  readonly clock: ClusterClockCheckpoint;
  readonly faults: FaultsCheckpoint;
  readonly clockFaults: ClockFaultsCheckpoint;
  readonly breakpoints: BreakpointsCheckpoint;
  readonly peersUp: readonly NodeId[];
  readonly instances: readonly (readonly [
    name: InstanceName,
    instance: InstanceCheckpoint,
    connectionRequests: readonly NodeId[],
  ])[];
  readonly inbound: InboundCheckpoint;
  readonly snapshots: SnapshotExchangeCheckpoint;
  readonly withheldSnapshots: readonly OutgoingSnapshot[];
  readonly equivocationDetector: EquivocationDetectorCheckpoint;
  readonly requests: UserRequestsCheckpoint;
  readonly recentCommands: RecentCommandsCheckpoint;
  readonly commandReporter: CommandReporterCheckpoint;
  readonly proposals: readonly AcceptedCommandBatch[];
};

/** The complete state of a runtime. */
export type RuntimeCheckpoint = {
  readonly self: NodeId;
  readonly incarnation: number;
  readonly clock: ClusterClockCheckpoint;
  readonly counters: TraceRecorder['counters'];
  readonly countersByRun: readonly (readonly [run: RunId, counters: RunEventCounters])[];
  readonly peersUp: readonly NodeId[];
  readonly runs: readonly RunCheckpoint[];
};
