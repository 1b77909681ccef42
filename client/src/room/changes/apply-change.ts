import { type NodeId, nextCounterValue, parsePublicOptions, type RunId } from '@quorate/protocols/core';
import { computeEncodedLength } from '@quorate/protocols/encoding';
import { anyNodeWildcard, maxFaults } from '@quorate/runtime/faults';
import { countHostAppointees, isHostOrCoHost } from '@quorate/runtime/wire';
import * as v from 'valibot';
import { mapError, QuorateError } from '../../api/error.js';
import { requireProtocol } from '../../api/require-protocol.js';
import { findGroupOf } from '../../api/seating.js';
import { validateVoters } from '../../api/validation.js';
import {
  addBreakpoints,
  findPendingBreakpoint,
  recordBreakpointHit,
  resumeRun,
} from '../document/breakpoints.js';
import {
  countChangesBySigner,
  findActiveRun,
  maxDocumentSigners,
  maxHiddenWords,
  maxRenamedTabs,
  type RoomDocument,
  type RunEntry,
  ServerIdListSchema,
  setSpeed,
  stopRuns,
  updateRun,
  upsertRun,
} from '../document/document.js';
import { getPollQuestion, isPollAcceptingAnswers } from '../document/poll.js';
import { getCurrentKey } from '../document/replaced-keys.js';
import { signNextDocumentVersion } from '../document/sign-document.js';
import { hasPrivilegedSpare, maxCoHosts, type RoomDocumentVersion } from '../document/signed.js';
import { assertNoGroupWork, assertNothingRunning, requireGroup } from './activity-checks.js';
import { applyAdmissionChange, unlistIdleSpares } from './admission-changes.js';
import type { DocumentChange, DocumentChangeKind } from './changes.js';
import { applyGroupChange, restoreActivity } from './group-changes.js';
import { advancePoll, getPollIfRunActive, openPoll, recountPoll, withdrawPoll } from './poll-changes.js';
import { answerClaim, claimSeat, pruneSeats } from './seat-changes.js';

/** Maximum size of a new run of a built-in protocol. Its entry stays in the document after it has stopped. */
const maxNewRunBytes = 4 * 1024;
/** Maximum size to which a run can grow, without its options. The whole document must fit in one room broadcast. */
const maxRunBytes = 24 * 1024;

type Runs = RoomDocument['runs'];
type ChangeOf<Kind extends DocumentChangeKind> = Extract<DocumentChange, { kind: Kind }>;
export type AppliedChange = { readonly document: RoomDocument; readonly coHosts: readonly NodeId[] };

/**
 * Returns the unsigned document and co-host list that result from `signer` making this change. Throws a
 * `QuorateError` if the change no longer applies.
 */
export function applyDocumentChange(
  version: RoomDocumentVersion,
  change: DocumentChange,
  signer: NodeId,
  nowMs: number,
  requester = signer,
): AppliedChange {
  const { document } = version;
  if (document.ended) throw new QuorateError('ended', 'The room has been ended by its host.');
  const fields = computeChangedFields(version, change, signer, requester);
  if (change.kind !== 'restoreActivity') assertNoRevivedRun(document, fields.runs ?? []);
  const { runs, poll } = { ...document, ...fields };
  const coHosts = changeCoHosts(version, change, signer);
  if (hasPrivilegedSpare({ ...document, ...fields }, coHosts))
    throw new QuorateError('not-allowed', 'A spare node has neither a seat nor a role.');
  return {
    coHosts,
    document: {
      ...document,
      ...fields,
      ...pruneSeats(unlistIdleSpares({ ...document, ...fields }, coHosts)),
      poll: getPollIfRunActive({ runs, poll }),
      version: nextCounterValue(document.version),
      changedAtMs: Math.max(nowMs, document.changedAtMs),
      changes: countChange(version, signer),
    },
  };
}

/** The code that creates a document's next version. It is not in the first download. */
export const authoring = { apply: applyDocumentChange, signRoomDocument: signNextDocumentVersion };
export type Authoring = typeof authoring;

/**
 * Throws if a change would restart a run that has been stopped. Its nodes may have deleted their state, and
 * never rejoin it then.
 */
function assertNoRevivedRun({ runs }: RoomDocument, after: Runs): void {
  const isOver = (id: RunId): boolean => runs.some((run) => run.id === id && !run.running);
  if (after.some((run) => run.running && isOver(run.id)))
    throw new QuorateError('not-running', 'That run has ended. Start a new one: quorate.start().');
}

function computeChangedFields(
  version: RoomDocumentVersion,
  change: DocumentChange,
  signer: NodeId,
  requester: NodeId,
): Partial<RoomDocument> {
  const { document } = version;
  switch (change.kind) {
    case 'start':
      return { runs: startRun(document, { ...change, run: { ...change.run, startedBy: requester } }) };
    case 'stop':
      return { runs: updateRun(document.runs, requireRun(document, change.run).id, { running: false }) };
    case 'addServers':
      return { runs: limitGrowth(document, addServers(document, change)) };
    case 'retireServers':
      return { runs: retireServers(document, change) };
    case 'exclude':
      return { runs: excludeMember(document, change) };
    case 'pause':
      return { runs: pauseOrResume(document, change, requester) };
    case 'breakpoints':
      return { runs: limitGrowth(document, changeBreakpoints(document, change)) };
    case 'breakpointHit':
      return { runs: hitBreakpoint(document, change) };
    case 'speed':
      return changeSpeed(version, change.speed, requester);
    case 'faults':
      return { runs: limitGrowth(document, changeFaults(document, change)) };
    case 'reveal':
      return { runs: revealStrategies(document, change) };
    case 'endByzantine':
      return { runs: endStrategies(document, change) };
    case 'setVerdict':
      return { runs: setVerdict(document, change) };
    case 'openPoll':
      assertNoGroupWork(document);
      return { ...openPoll(document, change.content, signer), ...clearAnswers(document, change) };
    case 'advancePoll':
      return advancePoll(document, change.serial, change.phase, change.outcome);
    case 'recount':
      return recountPoll(document, change.serial, change);
    case 'withdraw':
      return withdrawPoll(document, change.serial);
    case 'setLesson':
      if (change.lesson !== null) assertNoGroupWork(document);
      return { lesson: change.lesson && { ...change.lesson, by: signer } };
    case 'setLessonView':
      // A delayed choice must not take the class back after another teacher has moved on.
      return document.lesson?.status === 'waiting' && document.lesson.scenes.length === change.reached
        ? { lesson: { ...document.lesson, view: change.view } }
        : {};
    case 'claimSeat':
      return claimSeat(document, change);
    case 'answerClaim':
      return answerClaim(version, change, requester);
    case 'assign':
      return applyGroupChange(document, keepSeatingForStudent(version, change, requester));
    case 'restoreActivity':
      return restoreActivity(document, change);
    case 'reaffirm':
      return {};
    case 'setSeating':
    case 'seat':
    case 'join':
    case 'pauseGroups':
    case 'moveGroups':
    case 'setLab':
    case 'restoreResults':
    case 'setGroupLesson':
    case 'callTeacher':
    case 'answer':
      return applyGroupChange(document, change);
    default:
      return changeSettings(version, change);
  }
}

/** A study group's member who is not a co-host may choose the activity, but not who sits where. */
function keepSeatingForStudent(
  { document, policy }: RoomDocumentVersion,
  change: ChangeOf<'assign'>,
  by: NodeId,
): ChangeOf<'assign'> {
  if (change.start === null || document.groupWork === null || isHostOrCoHost(policy, by)) return change;
  return { ...change, start: { ...change.start, groups: document.groupWork.groups } };
}

type SettingsChange = ChangeOf<
  | 'signalingEnabled'
  | 'setStudentPermissions'
  | 'recordParticipation'
  | 'setPresets'
  | 'hideWord'
  | 'showWord'
  | 'rename'
  | 'remove'
  | 'admit'
  | 'addSpare'
  | 'lock'
  | 'unlock'
  | 'end'
  | 'appoint'
  | 'dismiss'
>;

function changeSettings(version: RoomDocumentVersion, change: SettingsChange): Partial<RoomDocument> {
  const { document } = version;
  switch (change.kind) {
    case 'signalingEnabled':
      return { signalingEnabled: change.wanted };
    case 'setStudentPermissions':
      return { studentPermissions: change.permissions };
    case 'recordParticipation': {
      const exempt = (document.groupWork?.assignment ?? document.poll)?.serial ?? null;
      return { participation: change.wanted ? (document.participation ?? { exempt }) : null };
    }
    case 'setPresets':
      return { presets: change.presets };
    case 'hideWord':
      return { hiddenWords: hideWord(document, change.word) };
    case 'showWord':
      return { hiddenWords: document.hiddenWords.filter((word) => word !== change.word) };
    case 'rename':
      return { names: renameTab(document, change.node, change.name) };
    case 'lock':
    case 'unlock':
    case 'remove':
    case 'admit':
    case 'addSpare':
    case 'dismiss':
      return applyAdmissionChange(version, change);
    case 'end':
      return { ended: true, groupWork: null, runs: stopRuns(document.runs) };
    case 'appoint':
      return {};
  }
}

function startRun(document: RoomDocument, { run, replaces }: ChangeOf<'start'>): Runs {
  const runs = replaces === true ? stopRuns(document.runs) : document.runs;
  assertNothingRunning({ ...document, runs });
  const parsed = run.protocol === 'custom' ? run : parseNewRun(run);
  const previous = document.runs.at(-1);
  return upsertRun(runs, run.turnover && previous ? inheritFaults(parsed, previous) : parsed);
}

/** Continues the group's experiment in a run that has started only because the table changed. */
function inheritFaults(run: RunEntry, { faults, revealed }: RunEntry): RunEntry {
  const remains = (node: NodeId): boolean => node === anyNodeWildcard || run.voters.includes(node);
  return {
    ...run,
    faults: faults.filter(({ fault }) =>
      (fault.kind === 'clock' ? [fault.node] : [fault.from, fault.to]).every(remains),
    ),
    revealed: revealed.filter(({ node, ended }) => !ended && remains(node)),
  };
}

/** Repeats the checks of `quorate.start`, which a modified tab can skip. Returns the run with parsed options. */
function parseNewRun(run: RunEntry): RunEntry {
  if (computeEncodedLength(run) > maxNewRunBytes)
    throw new QuorateError('too-large', 'The options of the run are too large.');
  const protocol = requireProtocol(run.protocol);
  validateVoters(run.voters, { known: run.servers, present: [] }, protocol.voters.min, protocol.voters.max);
  return { ...run, options: mapError('bad-options', Error, () => parsePublicOptions(protocol, run.options)) };
}

/** Returns `after`. Throws a `too-large` error if the active run has grown beyond `maxRunBytes`. */
function limitGrowth({ runs: before }: RoomDocument, after: Runs): Runs {
  const measure = (runs: Runs): number =>
    computeEncodedLength({ ...runs.findLast(({ running }) => running), options: null });
  if (measure(after) <= Math.max(maxRunBytes, measure(before))) return after;
  throw new QuorateError('too-large', 'The run is too large. Clear its faults and breakpoints.');
}

/** Discards a group's earlier answers to a poll that is being opened. */
function clearAnswers({ group }: RoomDocument, { content }: ChangeOf<'openPoll'>): Partial<RoomDocument> {
  if (group === undefined) return {};
  return {
    group: {
      ...group,
      answers: group.answers.filter(({ question }) => question !== getPollQuestion(content)),
    },
  };
}

function requireRun(document: RoomDocument, id: RunId): RunEntry {
  const run = findActiveRun(document, id);
  if (run !== null) return run;
  throw new QuorateError('not-running', 'That run has been stopped.');
}

function addServers(document: RoomDocument, { run: id, servers }: ChangeOf<'addServers'>): Runs {
  const run = requireRun(document, id);
  const all = v.safeParse(ServerIdListSchema, [...new Set([...run.servers, ...servers])]);
  if (!all.success)
    throw new QuorateError('bad-voters', 'This run has had too many servers: start a new one.');
  const retired = run.retired.filter((node) => !servers.includes(node));
  return updateRun(document.runs, id, { servers: all.output, retired });
}

function retireServers(document: RoomDocument, { run: id, nodes }: ChangeOf<'retireServers'>): Runs {
  const run = requireRun(document, id);
  const retired = run.servers.filter((node) => nodes.includes(node) || run.retired.includes(node));
  return updateRun(document.runs, id, { retired });
}

function excludeMember(document: RoomDocument, { run: id, node, isExcluded }: ChangeOf<'exclude'>): Runs {
  const run = requireRun(document, id);
  const excluded = requireGroup(document).members.filter((member) =>
    member === node ? isExcluded : run.excluded.includes(member),
  );
  return updateRun(document.runs, id, { excluded });
}

function changeSpeed(
  { document, policy }: RoomDocumentVersion,
  speed: number,
  by: NodeId,
): Partial<RoomDocument> {
  const original = document.speedOverride?.original ?? document.speed;
  return setSpeed(document, speed, isHostOrCoHost(policy, by) ? null : { by, original });
}

function pauseOrResume(
  document: RoomDocument,
  { run: id, paused, until, committed = 0 }: ChangeOf<'pause'>,
  pausedBy: NodeId,
): Runs {
  const { poll } = document;
  if (!paused && poll?.run === id && isPollAcceptingAnswers(poll))
    throw new QuorateError('poll-open', 'A poll is open. Close it first.');
  const run = requireRun(document, id);
  if (paused) return updateRun(document.runs, id, { paused, pausedBy, stoppedAt: null });
  if (until === null) return upsertRun(document.runs, resumeRun(run));
  const breakpoint = {
    action: 'pause',
    on: { event: until, afterIndex: committed },
    untilResume: true,
  } as const;
  const entry = { id: `until-${document.version}`, breakpoint, hitBy: null };
  return upsertRun(document.runs, addBreakpoints(resumeRun(run), [entry]));
}

function changeBreakpoints(document: RoomDocument, { run: id, remove, add }: ChangeOf<'breakpoints'>): Runs {
  const run = requireRun(document, id);
  const breakpoints = remove === 'all' ? [] : run.breakpoints.filter((entry) => !remove.includes(entry.id));
  return upsertRun(document.runs, addBreakpoints({ ...run, breakpoints }, add));
}

function hitBreakpoint(document: RoomDocument, change: ChangeOf<'breakpointHit'>): Runs {
  const run = requireRun(document, change.run);
  const entry = findPendingBreakpoint(run, change.breakpoint, change.node);
  if (entry === null) throw new QuorateError('not-pending', 'That breakpoint has been hit or removed.');
  return upsertRun(document.runs, recordBreakpointHit(run, entry, change.node));
}

function changeFaults(document: RoomDocument, { run: id, end, add }: ChangeOf<'faults'>): Runs {
  const before = requireRun(document, id).faults;
  const stored = end === 'all' ? [] : before.filter((entry) => !end.includes(entry.id));
  const faults = [...stored.filter((entry) => !add.some((each) => each.id === entry.id)), ...add];
  if (faults.length > maxFaults) {
    throw new QuorateError(
      'bad-fault',
      `At most ${maxFaults} faults can be active at a time. Use '*' for every node, or clear some.`,
    );
  }
  return updateRun(document.runs, id, { faults });
}

function revealStrategies(document: RoomDocument, { run: id, node, strategies }: ChangeOf<'reveal'>): Runs {
  const { revealed, servers } = requireRun(document, id);
  if (!servers.includes(node))
    throw new QuorateError('unknown-node', `${node} has no server in that run, so it cannot be Byzantine.`);
  const others = revealed.filter((entry) => entry.node !== node);
  return updateRun(document.runs, id, {
    revealed: [...others, ...strategies.map((strategy) => ({ node, strategy, ended: false }))],
  });
}

function endStrategies(
  document: RoomDocument,
  { run: id, node, strategies }: ChangeOf<'endByzantine'>,
): Runs {
  const revealed = requireRun(document, id).revealed.map((entry) =>
    entry.node === node && strategies.includes(entry.strategy) ? { ...entry, ended: true } : entry,
  );
  return updateRun(document.runs, id, { revealed });
}

function setVerdict(document: RoomDocument, { run, isAgreementViolated }: ChangeOf<'setVerdict'>): Runs {
  return updateRun(document.runs, requireRun(document, run).id, { isAgreementViolated });
}

function hideWord({ hiddenWords }: RoomDocument, word: string): RoomDocument['hiddenWords'] {
  if (hiddenWords.includes(word)) return hiddenWords;
  if (hiddenWords.length >= maxHiddenWords)
    throw new QuorateError(
      'too-large',
      `At most ${maxHiddenWords} words can be hidden. Show one of them again first.`,
    );
  return [...hiddenWords, word];
}

function renameTab({ names }: RoomDocument, node: NodeId, name: string): RoomDocument['names'] {
  const others = names.filter((entry) => entry.node !== node);
  if (others.length >= maxRenamedTabs)
    throw new QuorateError('too-large', `At most ${maxRenamedTabs} tabs of a room can be renamed.`);
  return [...others, { node, name }];
}

function changeCoHosts(
  { coHostList, document }: RoomDocumentVersion,
  change: DocumentChange,
  signer: NodeId,
): readonly NodeId[] {
  if (change.kind !== 'appoint' && change.kind !== 'dismiss') return coHostList.coHosts;
  const { host, removed, groupWork } = document;
  // The host must not endorse a key that a co-host has appointed and that nobody sees at the table.
  const coHosts = coHostList.coHosts.filter(
    (id, i) =>
      signer !== host ||
      i < countHostAppointees(coHostList) ||
      findGroupOf(groupWork?.groups ?? [], getCurrentKey(document, id)),
  );
  if (change.kind === 'dismiss') return coHosts.filter((id) => id !== change.node);
  if (change.node === host || coHosts.includes(change.node)) return coHosts;
  if (removed.includes(change.node))
    throw new QuorateError('not-allowed', 'That tab has been removed from the room.');
  if (coHosts.length >= maxCoHosts)
    throw new QuorateError('too-large', `A room has at most ${maxCoHosts} co-hosts.`);
  return [...coHosts, change.node];
}

/**
 * Returns the document's per-signer change counters with `signer`'s incremented. If there are too many
 * counters, those of former co-hosts are dropped.
 */
function countChange({ document, coHostList }: RoomDocumentVersion, signer: NodeId): RoomDocument['changes'] {
  const count = nextCounterValue(countChangesBySigner(document, signer));
  const changes = [...document.changes.filter(({ by }) => by !== signer), { by: signer, count }];
  while (changes.length > maxDocumentSigners) {
    const former = changes.findIndex(({ by }) => by !== document.host && !coHostList.coHosts.includes(by));
    changes.splice(former, 1);
  }
  return changes;
}
