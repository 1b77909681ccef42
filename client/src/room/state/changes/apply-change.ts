import {
  compareIds,
  type NodeId,
  nextCounterValue,
  parsePublicOptions,
  type RunId,
} from '@quorate/protocols/core';
import { computeEncodedLength } from '@quorate/protocols/encoding';
import { maxBreakpoints } from '@quorate/runtime';
import { isHostOrCoHost } from '@quorate/runtime/wire';
import * as v from 'valibot';
import { mapError, QuorateError } from '../../../api/error.js';
import { checkFaultCount, listFaultNodes, requireProtocol, validateVoters } from '../../../api/validation.js';
import { findPendingBreakpoint, recordBreakpointHit, resumeRun } from '../document/breakpoints.js';
import {
  type BreakpointEntry,
  countChangesBySigner,
  findActiveRun,
  isActivityTooLarge,
  maxDocumentSigners,
  maxHiddenWords,
  maxRenamedTabs,
  type RoomDocument,
  RoomDocumentSchema,
  type RunEntry,
  ServerIdListSchema,
  setSpeed,
  stopRuns,
  updateRun,
  upsertRun,
} from '../document/document.js';
import { isPollAcceptingAnswers } from '../document/poll.js';
import { hasPrivilegedSpare, type RoomDocumentVersion } from '../document/signed.js';
import { catchQuorateError } from '../done-callback.js';
import { assertNoGroupWork, assertNothingRunning, requireGroup } from './activity-checks.js';
import { admissionReducers, changeCoHosts, unlistIdleSpares } from './admission-changes.js';
import { changesAdmission } from './change-rules.js';
import type { ChangeContext, ChangeOf, DocumentChange, DocumentChangeKind, Reducers } from './changes.js';
import { groupReducers } from './group-changes.js';
import { listSigners } from './permissions.js';
import { getPollIfRunActive, pollReducers } from './poll-changes.js';
import { seatReducers, settleSeats } from './seat-changes.js';

/** Maximum size of a new run of a built-in protocol. Its entry stays in the document after it has stopped. */
const maxNewRunBytes = 4 * 1024;
/** Maximum size to which a run can grow, without its options. The whole document must fit in one room broadcast. */
const maxRunBytes = 24 * 1024;

type Runs = RoomDocument['runs'];
export type AppliedChange = { readonly document: RoomDocument; readonly coHosts: readonly NodeId[] };

/**
 * Returns the unsigned document and co-host list that result from `signer` making this change. Throws a
 * `QuorateError` if the change no longer applies.
 *
 * A co-host can sign any activity, so a change of the admission rules discards an activity that is in its way.
 */
export function applyDocumentChange(
  version: RoomDocumentVersion,
  change: DocumentChange,
  signer: NodeId,
  nowMs: number,
  requester = signer,
): AppliedChange {
  const applyTo = (document: RoomDocument): AppliedChange =>
    computeNextVersion(change, { version: { ...version, document }, signer, requester }, nowMs);
  if (!changesAdmission(change)) return applyTo(version.document);
  const next = catchQuorateError(() => applyTo(version.document));
  if (!(next instanceof QuorateError) && v.is(RoomDocumentSchema, next.document)) return next;
  const groupWork = version.document.groupWork && { ...version.document.groupWork, assignment: null };
  return applyTo({ ...version.document, groupWork, runs: [], poll: null, lesson: null });
}

function computeNextVersion(change: DocumentChange, context: ChangeContext, nowMs: number): AppliedChange {
  const { version, signer } = context;
  const { document } = version;
  if (document.ended) throw new QuorateError('ended', 'The room has been ended by its host.');
  const fields = reduce(change.kind, change, context);
  if (change.kind !== 'restoreActivity') assertNoRevivedRun(document, fields.runs ?? []);
  const { runs, poll } = { ...document, ...fields };
  if (isActivityTooLarge({ ...document, ...fields }))
    throw new QuorateError('too-large', 'The room document would be too large.');
  const coHosts = changeCoHosts(change, context);
  if (hasPrivilegedSpare({ ...document, ...fields }, coHosts))
    throw new QuorateError('not-allowed', 'A spare node has neither a seat nor a role.');
  return {
    coHosts,
    document: {
      ...document,
      ...fields,
      ...settleSeats(document, unlistIdleSpares({ ...document, ...fields }, coHosts)),
      poll: getPollIfRunActive({ runs, poll }),
      version: nextCounterValue(document.version),
      changedAtMs: Math.max(nowMs, document.changedAtMs),
      changes: countChange(version, signer),
    },
  };
}

/**
 * Throws if a change would restart a run that has been stopped. Its nodes may have deleted their state, and
 * never rejoin it then.
 */
function assertNoRevivedRun({ runs }: RoomDocument, after: Runs): void {
  const isOver = (id: RunId): boolean => runs.some((run) => run.id === id && !run.running);
  if (after.some((run) => run.running && isOver(run.id)))
    throw new QuorateError('not-running', 'That run has ended. Start a new one: quorate.start().');
}

const reducers: Reducers = {
  start: (document, change, { requester }) => ({ runs: startRun(document, change, requester) }),
  stop: (document, { run }) => changeRun(document, run, () => ({ running: false })),
  addServers: (document, change) => limitGrowth(document, addServers(document, change)),
  retireServers: (document, { run, nodes }) =>
    changeRun(document, run, ({ servers, retired }) => ({
      retired: servers.filter((node) => nodes.includes(node) || retired.includes(node)),
    })),
  exclude: (document, { run, node, isExcluded }) =>
    changeRun(document, run, ({ excluded }) => ({
      excluded: requireGroup(document).members.filter((id) =>
        id === node ? isExcluded : excluded.includes(id),
      ),
    })),
  pause: (document, change, { requester }) => ({ runs: pauseOrResume(document, change, requester) }),
  breakpoints: (document, change) => limitGrowth(document, changeBreakpoints(document, change)),
  breakpointHit: (document, change) => ({ runs: hitBreakpoint(document, change) }),
  speed(document, { speed }, { version, requester: by }) {
    const original = document.speedOverride?.original ?? document.speed;
    return setSpeed(document, speed, isHostOrCoHost(version.policy, by) ? null : { by, original });
  },
  faults: (document, change) => limitGrowth(document, changeFaults(document, change)),
  reveal: (document, change) => changeRun(document, change.run, (run) => revealStrategies(run, change)),
  endByzantine: (document, { run, node, strategies }) =>
    changeRun(document, run, ({ revealed }) => ({
      revealed: revealed.map((entry) =>
        entry.node === node && strategies.includes(entry.strategy) ? { ...entry, ended: true } : entry,
      ),
    })),
  setVerdict: (document, { run, isAgreementViolated }) =>
    changeRun(document, run, () => ({ isAgreementViolated })),
  setLesson(document, { lesson }, { signer }) {
    if (lesson !== null) assertNoGroupWork(document);
    return { lesson: lesson && { ...lesson, by: signer } };
  },
  // A delayed choice must not take the class back after another teacher has moved on.
  setLessonView: ({ lesson }, { view, reached }) =>
    lesson?.status === 'waiting' && lesson.scenes.length === reached ? { lesson: { ...lesson, view } } : {},
  signalingEnabled: (_, { wanted }) => ({ signalingEnabled: wanted }),
  setStudentPermissions: (_, { permissions }) => ({ studentPermissions: permissions }),
  recordParticipation({ groupWork, poll, participation }, { wanted }) {
    const exempt = (groupWork?.assignment ?? poll)?.serial ?? null;
    return { participation: wanted ? (participation ?? { exempt }) : null };
  },
  setPresets: (_, { presets }) => ({ presets }),
  hideWord: (document, { word }) => ({ hiddenWords: hideWord(document, word) }),
  showWord: ({ hiddenWords }, { word }) => ({ hiddenWords: hiddenWords.filter((each) => each !== word) }),
  rename: (document, { node, name }) => ({ names: renameTab(document, node, name) }),
  end: ({ runs }) => ({ ended: true, groupWork: null, runs: stopRuns(runs) }),
  appoint: () => ({}),
  reaffirm: () => ({}),
  ...seatReducers,
  ...pollReducers,
  ...groupReducers,
  ...admissionReducers,
};

function reduce<Kind extends DocumentChangeKind>(
  kind: Kind,
  change: ChangeOf<Kind>,
  context: ChangeContext,
): Partial<RoomDocument> {
  return reducers[kind](context.version.document, change, context);
}

function changeRun(
  document: RoomDocument,
  id: RunId,
  getFields: (run: RunEntry) => Partial<RunEntry>,
): Partial<RoomDocument> {
  return { runs: updateRun(document.runs, id, getFields(requireRun(document, id))) };
}

function startRun(document: RoomDocument, change: ChangeOf<'start'>, startedBy: NodeId): Runs {
  const run = { ...change.run, startedBy };
  const runs = change.replaces === true ? stopRuns(document.runs) : document.runs;
  assertNothingRunning({ ...document, runs });
  const parsed = run.protocol === 'custom' ? run : parseNewRun(run);
  const previous = document.runs.at(-1);
  return upsertRun(runs, run.turnover && previous ? inheritFaults(parsed, previous) : parsed);
}

/** Continues the group's experiment in a run that has started only because the table changed. */
function inheritFaults(run: RunEntry, { faults, revealed }: RunEntry): RunEntry {
  const remains = (node: NodeId): boolean => run.voters.includes(node);
  return {
    ...run,
    faults: faults.filter(({ fault }) => listFaultNodes(fault).every(remains)),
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

/** Returns the changed runs. Throws a `too-large` error if the active run has grown beyond `maxRunBytes`. */
function limitGrowth({ runs: before }: RoomDocument, after: Runs): Partial<RoomDocument> {
  const measure = (runs: Runs): number =>
    computeEncodedLength({ ...runs.findLast(({ running }) => running), options: null });
  if (measure(after) <= Math.max(maxRunBytes, measure(before))) return { runs: after };
  throw new QuorateError('too-large', 'The run is too large. Clear its faults and breakpoints.');
}

function requireRun(document: RoomDocument, id: RunId): RunEntry {
  const run = findActiveRun(document, id);
  if (run !== null) return run;
  throw new QuorateError('not-running', 'That run has been stopped.');
}

function addServers(document: RoomDocument, { run: id, servers, committed }: ChangeOf<'addServers'>): Runs {
  const run = requireRun(document, id);
  const all = v.safeParse(ServerIdListSchema, [...new Set([...run.servers, ...servers])]);
  if (!all.success)
    throw new QuorateError('bad-voters', 'This run has had too many servers: start a new one.');
  const retired = run.retired.filter((node) => !servers.includes(node));
  const returning = run.retired.filter((node) => servers.includes(node));
  const returned = [
    ...(run.returned ?? []).filter(({ node }) => !returning.includes(node)),
    ...returning.flatMap((node) => (committed ? { node, removal: committed } : [])),
  ];
  return updateRun(document.runs, id, { servers: all.output, retired, returned });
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
  checkFaultCount(faults.length);
  return updateRun(document.runs, id, { faults });
}

function revealStrategies(run: RunEntry, { node, strategies }: ChangeOf<'reveal'>): Partial<RunEntry> {
  if (!run.servers.includes(node))
    throw new QuorateError('unknown-node', `${node} has no server in that run, so it cannot be Byzantine.`);
  const others = run.revealed.filter((entry) => entry.node !== node);
  return { revealed: [...others, ...strategies.map((strategy) => ({ node, strategy, ended: false }))] };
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
  return [...others, { node, name }].sort((a, b) => compareIds(a.node, b.node));
}

/**
 * Returns the document's per-signer change counters with `signer`'s incremented. If there are too many
 * counters, those of former co-hosts are dropped.
 */
function countChange(version: RoomDocumentVersion, signer: NodeId): RoomDocument['changes'] {
  const { document } = version;
  const count = nextCounterValue(countChangesBySigner(document, signer));
  const isCurrent = ({ by }: { by: NodeId }): number => Number(listSigners(version).includes(by));
  const others = document.changes
    .filter(({ by }) => by !== signer)
    .sort((a, b) => isCurrent(a) - isCurrent(b));
  return [...others, { by: signer, count }].slice(-maxDocumentSigners);
}

/* The life cycle of a run's breakpoints: they are added, may be hit once, and are removed. */

/** Returns the run with more breakpoints. Throws a `QuorateError` if that exceeds the limit. */
function addBreakpoints(run: RunEntry, added: readonly BreakpointEntry[]): RunEntry {
  const breakpoints = [
    ...run.breakpoints.filter(({ id }) => !added.some((each) => each.id === id)),
    ...added,
  ];
  if (breakpoints.length > maxBreakpoints)
    throw new QuorateError('bad-breakpoint', `A run has at most ${maxBreakpoints} breakpoints. Remove some.`);
  return { ...run, breakpoints };
}
