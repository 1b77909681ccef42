import { findManifest } from '@quorate/shared/manifest';
import type {
  GroupActivity,
  GroupAssignment,
  GroupInfo,
  GroupReport,
  GroupRunReport,
} from '../../../api/types.js';
import { getProtocolView } from '../../../protocols/registry.js';
import { redact } from '../../../ui/redaction/redact.js';
import {
  findOutcome,
  findStep,
  initialProgress,
  isQuorumExpected,
  listAwaitedMembers,
} from '../../labs/progress.js';
import { describeActivity, findAssignedLab, getCurrentRound, hasFinished } from '../activity.js';
import { groupStatusText } from './text.js';

/** What the overview says about a group. */
export type GroupStatus = {
  /** `stuck` means that the group needs help, and `fault` that its cluster has shown a Byzantine fault. */
  readonly kind: 'working' | 'stuck' | 'fault';
  readonly headline: string;
  readonly detail: string;
};

/** How long each condition may last before the group needs help, in real ms. */
const limitsMs = {
  /** Long enough for a member to reload. */
  absence: 4_000,
  /** Long enough for a member to link to the teacher's tab. */
  contact: 8_000,
  /** Long enough for an election or a commit at `defaultSpeed`. */
  stall: 7_000,
  /** For a condition that a lab or a lesson brings about on purpose. */
  intended: 90_000,
  answer: 45_000,
  /** For work that needs nobody's input, such as setting up a round. */
  script: 60_000,
  idle: 180_000,
};
const defaultSpeed = 1 / 20;

type Context = {
  readonly activity: GroupActivity;
  readonly report: GroupReport;
  /** Time since the report arrived. */
  readonly ageMs: number;
  readonly nameOf: (id: string) => string;
};

/** Returns a group's status in the current language. `nowMs` is on the same clock as `group.updatedAtMs`. */
export function describeGroup(
  { activity, paused }: GroupAssignment,
  { report, isReporting, updatedAtMs }: GroupInfo,
  nowMs: number,
  nameOf: Context['nameOf'],
): GroupStatus {
  const text = groupStatusText.value;
  const ageMs = Math.max(0, nowMs - updatedAtMs);
  if (report !== null && hasFinished(activity, report)) return working(text.finished);
  if (!isReporting && ageMs >= limitsMs.contact) {
    const isIntended = mayCloseTabs(activity, report) && ageMs < limitsMs.intended;
    return (isIntended ? working : stuck)(text.noReport(ageMs), text.noReportWhy);
  }
  if (report === null || !isReporting) return working(text.connecting);
  const context = { activity, report, ageMs, nameOf };
  if (paused) return findFault(context) ?? { ...describeProgress(context), detail: text.paused };
  const fault = findFault(context);
  // Nothing repairs a violation, whereas a cluster may stall long after it has detected an equivocation.
  if (fault !== null && report.run?.isAgreementViolated) return fault;
  return findStall(context) ?? fault ?? findInactivity(context) ?? describeProgress(context);
}

/** Returns whether the group is at a step of a lab in which it may close any number of tabs. */
function mayCloseTabs(activity: GroupActivity, report: GroupReport | null): boolean {
  const lab = findAssignedLab(activity);
  return lab !== undefined && findStep(lab, report?.lab ?? initialProgress)?.mayLoseQuorum === true;
}

function working(headline: string, detail = ''): GroupStatus {
  return { kind: 'working', headline, detail };
}

function stuck(headline: string, detail: string): GroupStatus {
  return { kind: 'stuck', headline, detail };
}

function findFault({ report: { run }, nameOf }: Context): GroupStatus | null {
  const text = groupStatusText.value;
  if (run === null || !(run.isAgreementViolated || run.hasEquivocation)) return null;
  return {
    kind: 'fault',
    headline: run.isAgreementViolated ? text.violated : text.equivocation,
    detail: run.byzantineNodes.length === 0 ? '' : text.byzantine(run.byzantineNodes.map(nameOf)),
  };
}

/** Returns the most fundamental reason why the group's cluster cannot commit, if it has lasted too long. */
function findStall(context: Context): GroupStatus | null {
  const { activity, report, ageMs } = context;
  const { run, durationsMs } = report;
  if (run === null || report.lab?.phase === 'result') return null;
  const text = groupStatusText.value;
  const lab = findAssignedLab(activity);
  const isFree = activity.kind === 'protocol';
  const needsQuorum = isFree || (lab !== undefined && isQuorumExpected(lab, report.lab ?? initialProgress));
  const stallMs = isFree ? limitsMs.stall * Math.max(1, defaultSpeed / run.speed) : limitsMs.intended;
  const absences = describeAbsences(context, run.voters);
  const cause = absences || (run.hasFaults ? text.faults : text.allUp);
  const check = (sinceMs: number | null, limitMs: number, describe: (ms: number) => string) =>
    sinceMs !== null && sinceMs + ageMs >= limitMs ? stuck(describe(sinceMs + ageMs), cause) : null;
  const leaderless = text.leaderless[run.protocol === 'pbft' ? 'primary' : 'leader'];
  return (
    check(durationsMs.noQuorum, needsQuorum ? limitsMs.absence : limitsMs.intended, text.noQuorum) ??
    check(durationsMs.noLeader, stallMs, run.isElecting ? leaderless.stalled : leaderless.missing) ??
    check(durationsMs.pendingRequest, stallMs, text.pending)
  );
}

/** Returns why the members are not moving on, if they have not done so for too long. */
function findInactivity(context: Context): GroupStatus | null {
  const { activity, report, ageMs, nameOf } = context;
  const text = groupStatusText.value;
  const idleMs = report.durationsMs.noProgress + ageMs;
  const absences = describeAbsences(context);
  const detail = absences || describeProgress(context).headline;
  if (idleMs >= limitsMs.absence) {
    if (report.lesson?.status === 'interrupted') return stuck(text.interrupted(idleMs), detail);
    if (activity.kind === 'protocol' && report.run === null)
      return stuck(text.stopped(idleMs), text.stoppedWhy);
  }
  const awaited = listAwaited(context);
  if (awaited.length > 0 && awaited.length < listPresent(report).length && idleMs >= limitsMs.answer)
    return stuck(text.waiting(idleMs), text.notAnswered(awaited.map(nameOf)));
  const isScripted = report.lab?.phase === 'setUp' || report.lesson?.status === 'running';
  return idleMs >= (isScripted ? limitsMs.script : limitsMs.idle)
    ? stuck(text.noProgress(idleMs), detail)
    : null;
}

function listPresent({ members }: GroupReport): readonly string[] {
  return members.flatMap(({ id, availability }) =>
    availability === 'up' || availability === 'crashed' ? id : [],
  );
}

/** Returns the members who are present and have not answered the open question. */
function listAwaited({ activity, report }: Context): readonly string[] {
  const { lab, answers, openQuestion } = report;
  const present = listPresent(report);
  if (activity.kind === 'lab') return listAwaitedMembers(lab ?? initialProgress, present, answers);
  if (openQuestion === null) return [];
  return present.filter(
    (id) => !answers.some(({ question, node }) => question === openQuestion && node === id),
  );
}

/** Says which members are not up, and why. Returns an empty string if all are up. */
function describeAbsences({ report, nameOf }: Context, among?: readonly string[]): string {
  const members = report.members.filter(({ id }) => among?.includes(id) ?? true);
  return (['closed', 'silent', 'crashed'] as const)
    .flatMap((reason) => {
      const names = members.flatMap(({ id, availability }) => (availability === reason ? nameOf(id) : []));
      return names.length === 0 ? [] : groupStatusText.value.absent[reason](names);
    })
    .join(' · ');
}

function describeProgress(context: Context): GroupStatus {
  const { activity, report } = context;
  const text = groupStatusText.value;
  if (activity.kind === 'protocol')
    return report.run === null ? working(text.starting) : describeRun(context, report.run);
  const headline = describeActivity(activity).rounds[getCurrentRound(report) - 1] ?? '';
  const [present, awaited] = [listPresent(report).length, listAwaited(context).length];
  if (awaited > 0) return working(headline, text.answered(present - awaited, present));
  const lab = findAssignedLab(activity);
  if (lab !== undefined && report.lab?.phase === 'result')
    return working(headline, findOutcome(lab, report.lab)?.summary);
  if (report.lab?.pause) return working(headline, text.paused);
  const isSimulated = (report.lab ?? report.lesson)?.isSimulated === true;
  return working(headline, isSimulated ? text.simulated : describeAbsences(context));
}

function describeRun(
  { nameOf }: Context,
  { protocol, leader, epoch, paused, decided }: GroupRunReport,
): GroupStatus {
  const text = groupStatusText.value;
  const kind = findManifest(protocol)?.kind;
  if (kind === undefined || kind === 'custom') return working(paused ? text.paused : text.running);
  const { none, some } = text.decided[kind];
  const outcome = decided.length === 0 ? none : some(decided.map(redact).join(', '));
  if (paused) return working(text.paused, outcome);
  if (kind !== 'log') return working(outcome);
  const { wording } = getProtocolView(protocol).text.value;
  const label = wording.epochLabel(epoch);
  return working(
    leader === null ? wording.groupNoLeader(label) : wording.groupLeader(nameOf(leader), label),
    outcome,
  );
}
