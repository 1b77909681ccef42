import type { NodeId } from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import type { TraceEvent } from '@quorate/runtime/trace';
import { Throttle } from '@quorate/runtime/util';
import { getCommandWaitReason } from '../../api/majorities.js';
import { formsStudyGroup } from '../../api/seating.js';
import type { SafetyReport } from '../../api/types.js';
import { listAgreementViolations, SafetyMonitor } from '../observation/index.js';
import type { Room } from '../room.js';
import {
  countChangesBySigner,
  listDistrusted,
  nodeRunsServer,
  type RoomDocument,
  type RoomDocumentVersion,
  type RunEntry,
} from '../state/index.js';
import { maxRequestedRecords } from '../transport/index.js';
import { checkOnChange } from './check-on-change.js';
import { GroupReportBuilder } from './group-report-builder.js';
import { maintainGroups } from './group-upkeep.js';
import { QuorumWatchdog } from './quorum-watchdog.js';
import { reaffirmAfterBreaks } from './reaffirm.js';
import { RunUpkeep } from './run-upkeep.js';
import { readClusterStatus } from './runs/status.js';
import { SpareKeeper } from './spares/spare-keeper.js';

const verdictCheckEveryMs = 500;
/**
 * Time allowed for the host's tab to download the traces after a reload, in ms. Until then, its invariant
 * checks may miss a violation.
 */
const traceCatchUpMs = 15_000;
/** Real ms until a request for a missing record is repeated. */
const recordRetryMs = 5_000;

type Upkeep = {
  readonly getVerdict: (run: RunEntry) => SafetyReport | null;
  readonly watchdog: QuorumWatchdog;
};

/**
 * Starts a room's background work, which a tab does not need in order to join: checking invariants, beginning with
 * the stored trace, and maintaining and reporting on groups.
 */
export function startUpkeep(room: Room): Upkeep {
  const reports = new GroupReportBuilder(room);
  room.groupReports.buildReport = () => reports.build();
  new SpareKeeper(room).start();
  requestMissingRecords(room);
  returnOutrankedRules(room);
  maintainGroups(room);
  reaffirmAfterBreaks(room);
  new RunUpkeep(room).start();

  let safety: SafetyMonitor | undefined;
  const { buffer, evidence } = room.trace;
  const check = (events: readonly TraceEvent[]): void => {
    const [run, nowMs] = [room.runInView, room.page.wallMs()];
    for (const event of events) safety?.addEvent(event, nowMs);
    if (run !== null && run.id !== safety?.run.id) safety = new SafetyMonitor(run, buffer.events());
  };
  buffer.on(check);
  if (buffer.events().length > 0) check([]);
  const getVerdict = (run: RunEntry): SafetyReport | null => {
    if (safety?.run.id !== run.id) return null;
    // Secret Byzantine nodes must not show up in a verdict that others can see.
    const revealed = run.revealed.map(({ node }) => node);
    const proved = evidence.provenByzantineNodes(run.id);
    const removed = listDistrusted(room.document).filter((node) => nodeRunsServer(run, node));
    return safety.verdict([...new Set([...proved, ...revealed])], removed, room.presence.listLostDisks(run));
  };
  announceViolations(room, getVerdict);
  const watchdog = new QuorumWatchdog(room.page.scheduler, () =>
    getCommandWaitReason(readClusterStatus(room), room.info().tabs, room.run?.faults),
  );
  return { getVerdict, watchdog };
}

/**
 * Makes the host's tab record in the room document whether agreement is violated in the active run. That tab
 * receives every voter's trace anyway, whereas a student's tab has only its own. In a group, the acting member
 * does so.
 */
function announceViolations(room: Room, getVerdict: (run: RunEntry) => SafetyReport | null): void {
  const { scheduler } = room.page;
  /** Since when this tab has been the one that announces, or null if it is not. */
  let sinceMs: number | null = null;
  const announce = (): void => {
    const run = room.runInView;
    if (sinceMs === null || run === null) return;
    const isCaughtUp = scheduler.now() - sinceMs >= traceCatchUpMs;
    // Students can cause a violation in such a run, so check it whatever the host's page displays.
    if (run.protocol === 'custom' || findManifest(run.protocol)?.faultModel.maxByzantineNodes !== undefined)
      room.trace.followForScript();
    const isAgreementViolated = listAgreementViolations(getVerdict(run)).length > 0;
    if (isAgreementViolated === run.isAgreementViolated || !(isAgreementViolated || isCaughtUp)) return;
    room.change({ kind: 'setVerdict', run: run.id, isAgreementViolated }, (error) => {
      if (error !== null) console.warn(`Could not announce the verdict on ${run.id}: ${error.message}`);
    });
  };
  const announcing = new Throttle(announce, () => verdictCheckEveryMs, scheduler);
  const request = (): void => {
    const isAnnouncer =
      room.document?.group === undefined ? room.isHost : room.groupSync.actingMember === room.self;
    if (isAnnouncer && sinceMs === null) scheduler.after(traceCatchUpMs + 1, request);
    sinceMs = isAnnouncer ? (sinceMs ?? scheduler.now()) : null;
    if (isAnnouncer) announcing.request();
  };
  room.trace.buffer.on(request);
  room.trace.summaries.on(request);
  // Revealing or removing a node excludes its reports, which can change the verdict.
  room.onChange(request);
  request();
}

/** Sends a signer the version whose lock or removals its own version has overwritten, so that it restores them. */
function returnOutrankedRules(room: Room): void {
  let held = room.roomVersion;
  let lost: { readonly to: NodeId; readonly version: RoomDocumentVersion; isSent: boolean } | null = null;
  room.onChange(() => {
    const next = room.roomVersion;
    if (held && next && held !== next && overwritesRules(next.document, held.document))
      lost = { to: next.signer, version: held, isSent: false };
    held = next;
    if (lost && next && !overwritesRules(next.document, lost.version.document)) lost = null;
    if (lost === null) return;
    // It is sent again on every new link, because a signer that was offline replaces its old one.
    const isLinked = room.reachability.peers.has(lost.to);
    if (isLinked && !lost.isSent) room.sendVersion(lost.to, lost.version);
    lost.isSent = isLinked;
  });
}

function overwritesRules(winner: RoomDocument, { changes, admission, removed }: RoomDocument): boolean {
  const isConflict = changes.some(({ by, count }) => count > countChangesBySigner(winner, by));
  const isUnlocked = admission.locked && !winner.admission.locked;
  return isConflict && (isUnlocked || removed.some((node) => !winner.removed.includes(node)));
}

/**
 * Asks every neighbour for the records that this tab lacks of its group's members and servers, so that it can name
 * them. An absent node cannot send its own record, and possibly only a teacher has seen it.
 */
function requestMissingRecords(room: Room): void {
  const { scheduler } = room.page;
  /** The recent requests, each as `PEER NODE`. */
  const requested = new Set<string>();
  const check = (): void => {
    const missing = listMissingRecords(room);
    for (const peer of room.reachability.peers) {
      const nodes = missing.filter((node) => !requested.has(`${peer} ${node}`));
      if (nodes.length === 0) continue;
      for (const node of nodes) requested.add(`${peer} ${node}`);
      room.controlPlane.send(peer, { type: 'requestRecords', tabs: nodes });
      scheduler.after(recordRetryMs, () => {
        for (const node of nodes) requested.delete(`${peer} ${node}`);
        requestCheck();
      });
    }
  };
  const requestCheck = checkOnChange(room, () => listMissingRecords(room).length > 0, check);
  requestCheck();
}

function listMissingRecords({ document, reachability, admission, isSigner, nodeHandle }: Room): NodeId[] {
  const work = document?.groupWork;
  if (!document || !work) return [];
  const { group } = document;
  // A newcomer needs the members' names before it has a seat, to choose a group or to recognise its own seat.
  // A teacher discards the record of a member whose ticket has expired, and that member may return to a working group.
  const needsAll = formsStudyGroup(work) || (work.assignment !== null && (isSigner || nodeHandle !== null));
  if (group === undefined && !needsAll) return [];
  const members = group?.members ?? work.groups.flatMap((each) => each.members);
  // A friend who has left is still a co-host, and appears in the list of members.
  const friends = formsStudyGroup(work) ? [document.host, ...admission.policy.coHostList.coHosts] : [];
  return [...new Set([...members, ...friends, ...(document.runs.at(-1)?.servers ?? [])])]
    .filter((node) => !reachability.isKnown(node) && !document.removed.includes(node))
    .slice(0, maxRequestedRecords);
}
