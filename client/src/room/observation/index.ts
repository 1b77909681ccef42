export { assignmentCode, loadAssignments } from './monitor/assignment-check.js';
export { isDiskLoss } from './monitor/disk-loss.js';
export { EvidenceLog } from './monitor/evidence-log.js';
export { listAgreementViolations, type MonitoredRun, SafetyMonitor } from './monitor/safety-monitor.js';
export { findLatestLedEpoch, findLeader, listClaimants } from './nodes/leader.js';
export { NodeMonitor } from './nodes/node-monitor.js';
export {
  emptyNodeTable,
  findCurrentState,
  isDown,
  isLater,
  type KnownNode,
  type NodeInput,
  type NodeKnowledge,
  type NodeTable,
  reduceNodes,
  reduceOwnTrace,
  type StateEvent,
} from './nodes/node-table.js';
export {
  findReportedMembership,
  getObservedStatus,
  getRunMembership,
  idleStatus,
  listSummaries,
  type ObservedMembership,
} from './nodes/run-status.js';
export { TraceExchange } from './trace/trace-exchange.js';
