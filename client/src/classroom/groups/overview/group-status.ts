import { getOwn } from '@quorate/shared/core';
import { findManifest } from '@quorate/shared/manifest';
import { parseTerms } from '../../../activities/glossary/terms.js';
import {
  findOutcome,
  getOpenPrediction,
  getRound,
  initialProgress,
} from '../../../activities/lab/progress.js';
import { markUpFacts } from '../../../activities/lesson/step-text.js';
import type {
  GroupActivity,
  GroupAssignment,
  GroupInfo,
  GroupReport,
  GroupRunReport,
} from '../../../api/types.js';
import { getProtocolView } from '../../../protocols/registry.js';
import { redact } from '../../../ui/redaction/redact.js';
import { getCurriculum } from '../../curriculum.js';
import { findOpenQuestion } from '../../lesson/group-lesson.js';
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
  /** Long enough for an election or a commit at `referenceSpeed`. */
  stall: 7_000,
  /** Long enough for the view change that a lab brings about. */
  labStall: 15_000,
  /** For a condition that a lab brings about on purpose. */
  intended: 90_000,
  /** For a prediction that the others wait for, or for retrying a lost round. */
  answer: 30_000,
  /** For one step of a lab or a lesson. */
  step: 60_000,
  /** For free experiments, which ask nothing of the group. */
  idle: 180_000,
};
const referenceSpeed = 1 / 20;

/** What the page that shows the overview knows without a report. */
type Viewer = {
  readonly nameOf: (id: string) => string;
  /** Returns whether a tab is still in the room. */
  readonly isInRoom: (id: string) => boolean;
  /** The projector does not name students who are slow. */
  readonly isProjector: boolean;
};

type Context = Viewer & {
  readonly activity: GroupActivity;
  readonly report: GroupReport;
  /** Time since the report arrived. */
  readonly ageMs: number;
};

/** Returns a group's status in the current language. `nowMs` is on the same clock as `group.updatedAtMs`. */
export function describeGroup(
  { activity, paused }: GroupAssignment,
  { members, report, isReporting, updatedAtMs }: GroupInfo,
  nowMs: number,
  viewer: Viewer,
): GroupStatus {
  const text = groupStatusText.value;
  const ageMs = Math.max(0, nowMs - updatedAtMs);
  if (report !== null && hasFinished(activity, report)) return working(text.finished);
  if (!isReporting && ageMs >= limitsMs.contact) {
    const isIntended = mayCloseTabs(activity) && ageMs < limitsMs.intended;
    const inRoom = members.filter(viewer.isInRoom).map(viewer.nameOf);
    return (isIntended ? working : stuck)(
      text.noReport(ageMs),
      inRoom.length === 0 ? text.noneInRoom : text.stillInRoom(inRoom),
    );
  }
  if (report === null || !isReporting) return working(text.connecting);
  // The teacher's tab has no records of a group's spare nodes.
  const nameOf = (id: string): string => (members.includes(id) ? viewer.nameOf(id) : text.spare);
  const context = { ...viewer, nameOf, activity, report, ageMs };
  const status = describeReport(context, paused);
  return { ...status, detail: [describeAbsences(context), status.detail].filter(Boolean).join(' · ') };
}

function describeReport(context: Context, isPaused: boolean): GroupStatus {
  const fault = findFault(context);
  if (isPaused) return fault ?? { ...describeProgress(context), detail: groupStatusText.value.paused };
  // Nothing repairs a violation, whereas a cluster may stall long after it has detected an equivocation.
  if (fault !== null && context.report.run?.isAgreementViolated) return fault;
  return (
    findStall(context) ??
    findShortage(context) ??
    fault ??
    findInactivity(context) ??
    describeProgress(context)
  );
}

/** Returns whether the group is at a step of a lab in which it may close any number of tabs. */
function mayCloseTabs(activity: GroupActivity): boolean {
  const lab = findAssignedLab(activity);
  return lab !== undefined;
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
  if (run === null) return null;
  const text = groupStatusText.value;
  const isFree = activity.kind === 'protocol';
  const needsQuorum = !mayCloseTabs(activity);
  const guidedMs =
    activity.kind === 'lab' && needsQuorum && !run.hasFaults ? limitsMs.labStall : limitsMs.intended;
  const stallMs = isFree ? limitsMs.stall * Math.max(1, referenceSpeed / run.speed) : guidedMs;
  const isAllUp = report.members.every(({ availability }) => availability === 'up');
  const cause = run.hasFaults ? text.faults : isAllUp ? text.allUp : '';
  const check = (sinceMs: number | null, limitMs: number, describe: (ms: number) => string) =>
    sinceMs !== null && sinceMs + ageMs >= limitMs ? stuck(describe(sinceMs + ageMs), cause) : null;
  const leaderless = text.leaderless[run.protocol === 'pbft' ? 'primary' : 'leader'];
  const noQuorum = check(
    durationsMs.noQuorum,
    needsQuorum ? limitsMs.absence : limitsMs.intended,
    text.noQuorum,
  );
  if (noQuorum !== null || report.lab?.phase === 'result') return noQuorum;
  return (
    check(durationsMs.noLeader, stallMs, run.isElecting ? leaderless.stalled : leaderless.missing) ??
    check(durationsMs.pendingRequest, stallMs, text.pending)
  );
}

/** Reports that too many members have left a lab, also while the group has no cluster. */
function findShortage(context: Context): GroupStatus | null {
  const { activity, report, ageMs, isInRoom } = context;
  const { lab, run, members } = report;
  if (activity.kind !== 'lab' || mayCloseTabs(activity)) return null;
  // While a cluster has a quorum to lose, `findStall` reports the loss.
  if (report.durationsMs.noQuorum !== null) return null;
  const needsNewCluster = run === null || isRoundLost(context);
  const needed = Math.min(members.length, needsNewCluster ? describeActivity(activity).minMembers : 2);
  // Members take a moment to link to each other when the activity starts.
  const isStarting = lab === null && report.durationsMs.noProgress + ageMs < limitsMs.absence;
  const count = (isStarting ? members.filter(({ id }) => isInRoom(id)) : listPresent(report)).length;
  return count < needed ? stuck(groupStatusText.value.tooFew(count, members.length), '') : null;
}

function isRoundLost({ activity, report }: Context): boolean {
  const lab = findAssignedLab(activity);
  return (
    lab !== undefined && report.lab?.phase === 'result' && findOutcome(lab, report.lab)?.isSolved === false
  );
}

/** Says what a lab or a lesson is asking the group to do. Returns an empty string if that is unknown. */
function describeTask(context: Context): string {
  const { activity, report, nameOf, isProjector } = context;
  const { tasks } = groupStatusText.value;
  if (listAwaited(context).length > 0) return tasks.answer;
  const lab = findAssignedLab(activity);
  if (lab === undefined) return activity.kind === 'lesson' ? tasks.result : '';
  const progress = report.lab ?? initialProgress;
  const { phase, facts, players, spares } = progress;
  if (phase !== 'play') return phase === 'finished' ? '' : tasks[phase];
  const { goal, goals } = getRound(lab, progress).text();
  const render = getOwn(goals, progress.goal ?? '');
  // An instruction may name the member whose turn it is.
  if (isProjector || render === undefined) return goal;
  try {
    const named = markUpFacts(facts, (id) => ([...players, ...spares].includes(id) ? nameOf(id) : undefined));
    // If finding the right member is the puzzle, only the hint names them.
    const { body, hint } = render(named as never);
    return parseTerms(hint === undefined ? body : `${body} ${hint}`)
      .map(({ text }) => text)
      .join('');
  } catch (error) {
    console.warn(`A group reported malformed facts for the goal ${progress.goal}:`, error);
    return goal;
  }
}

/** Returns why the members are not moving on, if they have not done so for too long. */
function findInactivity(context: Context): GroupStatus | null {
  const { activity, report, ageMs, nameOf, isProjector } = context;
  const text = groupStatusText.value;
  const idleMs = report.durationsMs.noProgress + ageMs;
  const progress = describeProgress(context);
  if (activity.kind === 'protocol' && report.run === null && idleMs >= limitsMs.absence)
    return stuck(text.stopped(idleMs), text.stoppedWhy);
  const awaited = listAwaited(context);
  if (awaited.length > 0 && awaited.length < listPresent(report).length && idleMs >= limitsMs.answer)
    return stuck(text.waiting(idleMs), isProjector ? progress.detail : text.notAnswered(awaited.map(nameOf)));
  if (isRoundLost(context) && idleMs >= limitsMs.answer)
    return stuck(text.notRetried(idleMs), progress.detail);
  return idleMs >= (activity.kind === 'protocol' ? limitsMs.idle : limitsMs.step)
    ? stuck(text.noProgress(idleMs), describeTask(context) || progress.headline)
    : null;
}

function listPresent({ members }: GroupReport): readonly string[] {
  return members.flatMap(({ id, availability }) =>
    availability === 'up' || availability === 'crashed' ? id : [],
  );
}

function getOpenQuestion(activity: GroupActivity, report: GroupReport): string | null {
  if (activity.kind === 'protocol') return report.openQuestion;
  if (activity.kind === 'lab') return getOpenPrediction(report.lab ?? initialProgress);
  const entry = getCurriculum().findLesson(activity.id);
  return entry === undefined || report.lesson === null ? null : findOpenQuestion(entry.lesson, report.lesson);
}

/** Returns the members who are present and have not answered the open question. */
function listAwaited({ activity, report }: Context): readonly string[] {
  const open = getOpenQuestion(activity, report);
  if (open === null) return [];
  const tally = report.answers.find(({ question }) => question === open);
  return listPresent(report).filter((id) => !tally?.respondents.includes(id));
}

/** Says which members are not up, and why. Returns an empty string if all are up. */
function describeAbsences({ report, nameOf, isInRoom }: Context): string {
  // A group cannot distinguish a closed tab from one that has yet to link to it.
  const members = report.members.map(({ id, availability }) => ({
    id,
    availability: availability === 'closed' && isInRoom(id) ? 'unlinked' : availability,
  }));
  return (['closed', 'unlinked', 'silent', 'crashed'] as const)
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
  return working(headline);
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
