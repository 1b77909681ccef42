import type { TraceEvent } from '@quorate/shared/trace';
import type { SafetyReport } from '../../api/types.js';
import { getCommandWaitReason } from '../../api/wait-reason.js';
import { listActiveRuns, nodeRunsServer, type RunEntry } from '../document/document.js';
import { listDistrusted } from '../document/replaced-keys.js';
import type { ObservedRuns } from '../monitor/observed-runs.js';
import { SafetyMonitor } from '../monitor/safety-monitor.js';
import type { Room } from '../room.js';
import { readClusterStatus } from '../runs/status.js';
import { SpareKeeper } from '../spares/spare-keeper.js';
import { announceViolations } from './announce-violations.js';
import { GroupReportBuilder } from './group-report-builder.js';
import { maintainGroups } from './group-upkeep.js';
import { requestMissingRecords } from './missing-records.js';
import { QuorumWatchdog } from './quorum-watchdog.js';
import { reaffirmAfterBreaks } from './reaffirm.js';
import { RunUpkeep } from './run-upkeep.js';

type Monitoring = {
  readonly getVerdict: (run: RunEntry) => SafetyReport | null;
  readonly watchdog: QuorumWatchdog;
};

/**
 * Starts a room's background work, which a tab does not need in order to join: checking invariants, beginning with
 * the stored trace, and maintaining and reporting on groups.
 */
export function startMonitoring(room: Room, observed: ObservedRuns): Monitoring {
  const reports = new GroupReportBuilder(room, observed);
  room.groupReports.buildReport = () => reports.build();
  new SpareKeeper(room).start();
  requestMissingRecords(room);
  maintainGroups(room);
  reaffirmAfterBreaks(room);
  new RunUpkeep(room, observed).start();

  const safety = new SafetyMonitor();
  const { buffer, evidence } = room.trace;
  const check = (events: readonly TraceEvent[]): void =>
    safety.addEvents(events, listActiveRuns(room.document), () => buffer.events(), room.page.wallMs());
  buffer.on(check);
  if (buffer.events().length > 0) check([]);
  const getVerdict = (run: RunEntry): SafetyReport | null => {
    // Secret Byzantine nodes must not show up in a verdict that others can see.
    const revealed = run.revealed.map(({ node }) => node);
    const proved = evidence.provenByzantineNodes(run.id);
    const removed = listDistrusted(room.document).filter((node) => nodeRunsServer(run, node));
    return safety.verdict(run, [...new Set([...proved, ...revealed])], removed);
  };
  announceViolations(room, getVerdict);
  const watchdog = new QuorumWatchdog(room.page.scheduler, () =>
    getCommandWaitReason(readClusterStatus(room, observed), room.info().tabs, room.run?.faults),
  );
  return { getVerdict, watchdog };
}
