import {
  checkQuorumSizes,
  compareIds,
  type NodeId,
  nextCounterValue,
  parsePublicOptions,
  type RunId,
} from '@quorate/protocols/core';
import { computeEncodedLength } from '@quorate/protocols/encoding';
import { maxBreakpoints } from '@quorate/runtime';
import { listPartitionCuts, type Situation } from '@quorate/runtime/situation';
import { isHostOrCoHost } from '@quorate/runtime/wire';
import * as v from 'valibot';
import { mapError, QuorateError } from '../../../api/error.js';
import { checkFaultCount, listFaultNodes, requireProtocol, validateVoters } from '../../../api/validation.js';
import { maxDocumentSigners } from '../document/bounded.js';
import { findPendingBreakpoint, recordBreakpointHit, resumeRun } from '../document/breakpoints.js';
import {
  type BreakpointEntry,
  countChangesBySigner,
  findActiveRun,
  isActivityTooLarge,
  maxHiddenWords,
  maxRenamedTabs,
  omitSituation,
  type RoomDocument,
  RoomDocumentSchema,
  type RunEntry,
  ServerIdListSchema,
  setSpeed,
  stopRuns,
  updateRun,
  upsertRun,
} from '../document/document.js';
import { breaksRuleLock } from '../document/locked-rules.js';
import { isPollAcceptingAnswers } from '../document/poll.js';
import { hasPrivilegedSpare, type RoomDocumentVersion } from '../document/signed.js';
import { catchQuorateError } from '../done-callback.js';
import { assertNoGroupWork, assertNothingRunning, requireGroup } from './activity-checks.js';
import { admissionReducers, unlistIdleSpares } from './admission-changes.js';
import { changesAdmission } from './change-rules.js';
import type {
  ChangeContext,
  ChangedFields,
  ChangeOf,
  DocumentChange,
  DocumentChangeKind,
  Reducers,
} from './changes.js';
import { groupReducers } from './group-changes.js';
import { listSigners } from './permissions.js';
import { pollReducers } from './poll-changes.js';
import { seatReducers, settleSeats } from './seat-changes.js';

/** Maximum size of a new run of a built-in protocol, without its situation. Its entry stays in the document after it has stopped. */
const maxNewRunBytes = 4 * 1024;
/** Maximum size to which a run can grow, without its options and situation. The whole document must fit in one room broadcast. */
const maxRunBytes = 24 * 1024;

type Runs = RoomDocument['runs'];
type RunFields = Partial<RunEntry>;
type Removed = 'all' | readonly string[];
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
  const { coHosts = version.coHostList.coHosts, ...fields } = reduce(change.kind, change, context);
  const next = { ...document, ...fields };
  if (isActivityTooLarge(next)) throw new QuorateError('too-large', 'The room document would be too large.');
  if ([document.host, ...coHosts].some((node) => fields.removed?.includes(node)))
    throw new QuorateError(
      'not-allowed',
      'The host and co-hosts cannot be removed. The host must dismiss a co-host first.',
    );
  if (hasPrivilegedSpare(next, coHosts))
    throw new QuorateError('not-allowed', 'A spare node has neither a seat nor a role.');
  return {
    coHosts,
    document: {
      ...next,
      ...settleSeats(document, unlistIdleSpares(next, coHosts)),
      // A poll ends with its run. It would otherwise block students from acting on the next one.
      poll: next.poll?.run && findActiveRun(next, next.poll.run) === null ? null : next.poll,
      version: nextCounterValue(document.version),
      changedAtMs: Math.max(nowMs, document.changedAtMs),
      changes: countChange(version, signer),
    },
  };
}

const reducers: Reducers = {
  start: (document, change, { requester }) => ({ runs: startRun(document, change, requester) }),
  stop: changeRun(() => ({ running: false })),
  addServers: changeRun(addServers),
  retireServers: changeRun(({ servers, retired }, { nodes }) => ({
    retired: servers.filter((node) => nodes.includes(node) || retired.includes(node)),
  })),
  exclude: changeRun(({ excluded }, { node, isExcluded }, { version }) => ({
    excluded: requireGroup(version.document).members.filter((id) =>
      id === node ? isExcluded : excluded.includes(id),
    ),
  })),
  pause: changeRun(pauseOrResume),
  breakpoints: changeRun((run, { remove, add }) => limitGrowth(run, changeBreakpoints(run, remove, add))),
  breakpointHit: changeRun(hitBreakpoint),
  speed(document, { speed }, { version, requester: by }) {
    const original = document.speedOverride?.original ?? document.speed;
    return setSpeed(document, speed, isHostOrCoHost(version.policy, by) ? null : { by, original });
  },
  faults: changeRun((run, { end, add }) => {
    const faults = replaceEntries(run.faults, end, add);
    checkFaultCount(faults.length);
    return limitGrowth(run, { faults });
  }),
  reveal: changeRun(revealStrategies),
  endByzantine: changeRun(({ revealed }, { node, strategies }) => ({
    revealed: revealed.map((entry) =>
      entry.node === node && strategies.includes(entry.strategy) ? { ...entry, ended: true } : entry,
    ),
  })),
  setVerdict: changeRun((_, { isAgreementViolated }) => ({ isAgreementViolated })),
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
): ChangedFields {
  return reducers[kind](context.version.document, change, context);
}

/** Returns a reducer that replaces fields of the run which a change names. It throws unless that run is active. */
function changeRun<Change extends { readonly run: RunId }>(
  getFields: (run: RunEntry, change: Change, context: ChangeContext) => RunFields,
) {
  return (document: RoomDocument, change: Change, context: ChangeContext): Partial<RoomDocument> => {
    const run = findActiveRun(document, change.run);
    if (run === null) throw new QuorateError('not-running', 'That run has been stopped.');
    return { runs: updateRun(document.runs, run.id, getFields(run, change, context)) };
  };
}

function startRun(document: RoomDocument, change: ChangeOf<'start'>, startedBy: NodeId): Runs {
  const run = { ...change.run, startedBy };
  const runs = change.replaces === true ? stopRuns(document.runs) : document.runs;
  assertNothingRunning({ ...document, runs });
  const parsed = run.protocol === 'custom' ? run : parseNewRun(run);
  if (breaksRuleLock(document.groupWork?.assignment?.activity, parsed))
    throw new QuorateError('rules-locked', 'The host has locked the rules, and this run has different ones.');
  // The nodes of a stopped run may have deleted their state, and never rejoin it then.
  if (run.running && document.runs.some(({ id, running }) => id === run.id && !running))
    throw new QuorateError('not-running', 'That run has ended. Start a new one: quorate.start().');
  if (run.situation) return upsertRun(runs, applySituation(parsed, run.situation));
  const previous = document.runs.at(-1);
  return upsertRun(runs, run.turnover && previous ? inheritFaults(parsed, previous) : parsed);
}

/** Pauses a new run, and gives it the faults of its situation. The text names the Byzantine nodes, so they are no secret. */
function applySituation(run: RunEntry, situation: Situation): RunEntry {
  const { protocol, voters } = run;
  if (protocol !== situation.protocol || voters.length !== situation.nodes.length)
    throw new QuorateError(
      'bad-options',
      'The run does not have the protocol and the nodes of its situation.',
    );
  return {
    ...run,
    paused: true,
    faults: listPartitionCuts(situation, voters).map((fault, i) => ({ id: `situation-${i}`, fault })),
    revealed: voters.flatMap((node, line) => {
      const strategy = situation.nodes[line]?.byzantine;
      return strategy ? { node, strategy, ended: false } : [];
    }),
  };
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
  if (computeEncodedLength(omitSituation(run)) > maxNewRunBytes)
    throw new QuorateError('too-large', 'The options of the run are too large.');
  const protocol = requireProtocol(run.protocol);
  validateVoters(run.voters, { known: run.servers, present: [] }, protocol.voters.min, protocol.voters.max);
  const options = mapError('bad-options', Error, () => parsePublicOptions(protocol, run.options));
  mapError('bad-options', Error, () => checkQuorumSizes(protocol, run.voters.length, options));
  return { ...run, options };
}

/** Returns `fields`. Throws a `too-large` error if they make the run grow beyond `maxRunBytes`. */
function limitGrowth(run: RunEntry, fields: RunFields): RunFields {
  const measure = (changed: RunFields): number =>
    computeEncodedLength({ ...run, ...changed, options: null, situation: null });
  if (measure(fields) <= Math.max(maxRunBytes, measure({}))) return fields;
  throw new QuorateError('too-large', 'The run is too large. Clear its faults and breakpoints.');
}

function addServers(run: RunEntry, { servers, committed }: ChangeOf<'addServers'>): RunFields {
  const all = v.safeParse(ServerIdListSchema, [...new Set([...run.servers, ...servers])]);
  if (!all.success)
    throw new QuorateError('bad-voters', 'This run has had too many servers: start a new one.');
  const retired = run.retired.filter((node) => !servers.includes(node));
  const returning = run.retired.filter((node) => servers.includes(node));
  const returned = [
    ...(run.returned ?? []).filter(({ node }) => !returning.includes(node)),
    ...returning.flatMap((node) => (committed ? { node, removal: committed } : [])),
  ];
  return limitGrowth(run, { servers: all.output, retired, returned });
}

function pauseOrResume(
  run: RunEntry,
  { paused, until, committed = 0 }: ChangeOf<'pause'>,
  { version: { document }, requester }: ChangeContext,
): RunFields {
  if (paused) return { paused, pausedBy: requester, stoppedAt: null };
  if (document.poll?.run === run.id && isPollAcceptingAnswers(document.poll))
    throw new QuorateError('poll-open', 'A poll is open. Close it first.');
  const resumed = resumeRun(run);
  if (until === null) return resumed;
  const on = { event: until, afterIndex: committed };
  const breakpoint = { action: 'pause', on, untilResume: true } as const;
  const entry = { id: `until-${document.version}`, breakpoint, hitBy: null };
  return { ...resumed, ...changeBreakpoints(resumed, [], [entry]) };
}

function changeBreakpoints(run: RunEntry, remove: Removed, add: readonly BreakpointEntry[]): RunFields {
  const breakpoints = replaceEntries(run.breakpoints, remove, add);
  if (breakpoints.length <= maxBreakpoints) return { breakpoints };
  throw new QuorateError('bad-breakpoint', `A run has at most ${maxBreakpoints} breakpoints. Remove some.`);
}

function hitBreakpoint(run: RunEntry, { breakpoint, node }: ChangeOf<'breakpointHit'>): RunFields {
  const entry = findPendingBreakpoint(run, breakpoint, node);
  if (entry === null) throw new QuorateError('not-pending', 'That breakpoint has been hit or removed.');
  return recordBreakpointHit(run, entry, node);
}

/** Removes and adds faults or breakpoints. An added entry replaces one with the same id. */
function replaceEntries<Entry extends { readonly id: string }>(
  entries: readonly Entry[],
  remove: Removed,
  add: readonly Entry[],
): Entry[] {
  const kept = remove === 'all' ? [] : entries.filter(({ id }) => !remove.includes(id));
  return [...kept.filter(({ id }) => !add.some((each) => each.id === id)), ...add];
}

function revealStrategies(run: RunEntry, { node, strategies }: ChangeOf<'reveal'>): RunFields {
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
