import { CounterSchema, type NodeId, nextCounter, type RunId } from '@quorate/shared/core';
import { liarSpecSchema } from '@quorate/shared/faults';
import { milestones } from '@quorate/shared/host';
import { NameSchema, NodeIdSchema } from '@quorate/shared/wire';
import * as v from 'valibot';
import { QuorateError } from '../../api/error.js';
import { groupsMax } from '../../api/plan-groups.js';
import {
  changeRun,
  changesBy,
  FaultEntrySchema,
  faultsMax,
  namesMax,
  PaceSchema,
  pauseReasons,
  type RoomDocument,
  type RunEntry,
  RunEntrySchema,
  removedMax,
  runOn,
  runsOn,
  ServersSchema,
  signersMax,
  studentRights,
  withRun,
} from './document.js';
import { leftAfter, refuseSecond, refuseStrangers, splitAfter, stoppedAfter } from './group-changes.js';
import { AskedSchema, OutcomeSchema, questionPhases, takesAnswers } from './question.js';
import {
  askedAfter,
  nextPhaseAfter,
  questionAfter,
  recountedAfter,
  withdrawnAfter,
} from './question-changes.js';
import { RunIdSchema } from './run-id.js';
import { coHostsMax, type RoomVersion } from './signed.js';
import { HiddenWordSchema, hiddenWordsMax, WordsSchema } from './words.js';

/** The fields that identify a node's Byzantine strategies in a run. */
const lies = { run: RunIdSchema, node: NodeIdSchema, strategies: liarSpecSchema.entries.strategies };
const FaultIdSchema = v.pipe(v.string(), v.maxLength(64));

/**
 * The changes that can be made to the room document. Changes are plain data, so a tab that cannot sign can
 * send one to a tab that can, and a change that loses to a concurrent one can be reapplied.
 */
export const ChangeSchema = v.variant('kind', [
  /** Starts a run for the whole room. */
  v.object({ kind: v.literal('start'), run: RunEntrySchema }),
  /** Starts several concurrent runs, each with its own nodes. */
  v.object({
    kind: v.literal('split'),
    runs: v.pipe(v.array(RunEntrySchema), v.minLength(1), v.maxLength(groupsMax)),
  }),
  v.object({ kind: v.literal('stop'), run: RunIdSchema }),
  /** Stops the groups that were running when the request was made. Groups started since then continue. */
  v.object({
    kind: v.literal('stopGroups'),
    runs: v.pipe(v.array(RunIdSchema), v.minLength(1), v.maxLength(groupsMax)),
  }),
  v.object({ kind: v.literal('addServers'), run: RunIdSchema, servers: ServersSchema }),
  /** Revokes the server rights of nodes that have no vote. In a group they also leave it, and are free to join another. */
  v.object({ kind: v.literal('retireServers'), run: RunIdSchema, nodes: ServersSchema }),
  /** Unsafe recovery: stops a run and starts another from its surviving state. */
  v.object({ kind: v.literal('salvage'), run: RunIdSchema, next: RunEntrySchema }),
  /** Pauses or resumes a run. `until` is the milestone at which it pauses again, or null for none. */
  v.object({
    kind: v.literal('pause'),
    run: RunIdSchema,
    paused: v.boolean(),
    until: v.nullable(v.picklist(milestones)),
    /** The highest index that any node is known to have committed. */
    committed: v.optional(CounterSchema),
    /** Why the run is being paused. */
    reason: v.optional(v.picklist(pauseReasons)),
  }),
  /** Pauses the run because a node has reached the requested milestone. */
  v.object({ kind: v.literal('reached'), run: RunIdSchema, serial: CounterSchema }),
  /** Sets the speed of the room-wide run, if there is one, and of future runs. */
  v.object({ kind: v.literal('pace'), pace: PaceSchema }),
  v.object({ kind: v.literal('groupPace'), run: RunIdSchema, pace: PaceSchema }),
  v.object({
    kind: v.literal('faults'),
    run: RunIdSchema,
    /** The ids of the faults to remove, or `all`. */
    end: v.union([v.literal('all'), v.pipe(v.array(FaultIdSchema), v.maxLength(faultsMax))]),
    add: v.pipe(v.array(FaultEntrySchema), v.maxLength(faultsMax)),
  }),
  /** Makes a node's Byzantine strategies public. */
  v.object({ kind: v.literal('reveal'), ...lies }),
  /** Announces that a revealed node no longer uses these Byzantine strategies. */
  v.object({ kind: v.literal('recant'), ...lies }),
  /** Sets whether tabs stay connected to the signaling server. */
  v.object({ kind: v.literal('introductions'), wanted: v.boolean() }),
  /** Opens a poll, replacing the previous one. */
  v.object({ kind: v.literal('ask'), question: AskedSchema }),
  /** Moves the poll to a later phase. `outcome` is set when the result is revealed. */
  v.object({
    kind: v.literal('askOn'),
    question: CounterSchema,
    phase: v.picklist(questionPhases),
    outcome: v.nullable(OutcomeSchema),
  }),
  /** Corrects the counts of a revealed result. */
  v.object({
    kind: v.literal('recount'),
    question: CounterSchema,
    ...v.omit(OutcomeSchema, ['right']).entries,
  }),
  v.object({ kind: v.literal('withdraw'), question: CounterSchema }),
  v.object({ kind: v.literal('permit'), students: v.picklist(studentRights) }),
  v.object({ kind: v.literal('words'), words: WordsSchema }),
  /** Redacts a word on every screen. */
  v.object({ kind: v.literal('hideWord'), word: HiddenWordSchema }),
  v.object({ kind: v.literal('showWord'), word: HiddenWordSchema }),
  v.object({ kind: v.literal('rename'), node: NodeIdSchema, name: NameSchema }),
  v.object({ kind: v.literal('remove'), node: NodeIdSchema }),
  /** Allows a removed tab to join again. */
  v.object({ kind: v.literal('readmit'), node: NodeIdSchema }),
  v.object({ kind: v.literal('appoint'), node: NodeIdSchema }),
  v.object({ kind: v.literal('dismiss'), node: NodeIdSchema }),
  v.object({ kind: v.literal('end') }),
]);
export type Change = v.InferOutput<typeof ChangeSchema>;
export type ChangeKind = Change['kind'];

type Runs = RoomDocument['runs'];
type Made<Kind extends ChangeKind> = Extract<Change, { kind: Kind }>;
type Applied = { readonly document: RoomDocument; readonly coHosts: readonly NodeId[] };

/**
 * Returns the unsigned document and co-host list that result from `signer` making this change. Throws a
 * `QuorateError` if the change no longer applies.
 */
export function applyChange(version: RoomVersion, change: Change, signer: NodeId, nowMs: number): Applied {
  const { document, charter } = version;
  if (document.ended) throw new QuorateError('ended', 'The room has been ended by its host.');
  const fields = fieldsAfter(version, change, signer);
  refuseRevival(document, fields.runs ?? []);
  const { runs, question } = { ...document, ...fields };
  return {
    coHosts: coHostsAfter(charter.coHosts, document, change),
    document: {
      ...document,
      ...fields,
      question: questionAfter({ runs, question }),
      version: nextCounter(document.version),
      changedAtMs: Math.max(nowMs, document.changedAtMs),
      changes: countChange(version, signer),
    },
  };
}

/**
 * Throws if a stopped run would become active again. Its nodes have deleted their state and could contradict
 * what they signed.
 */
function refuseRevival({ runs }: RoomDocument, after: Runs): void {
  const isOver = (id: RunId): boolean => runs.some((run) => run.id === id && !run.running);
  if (after.some((run) => run.running && isOver(run.id)))
    throw new QuorateError('not-running', 'That run has ended. Start a new one: quorate.start().');
}

function fieldsAfter(version: RoomVersion, change: Change, signer: NodeId): Partial<RoomDocument> {
  const { document } = version;
  switch (change.kind) {
    case 'start':
      refuseSecond(runsOn(document));
      return { runs: withRun(document.runs, { ...change.run, group: null }) };
    case 'split':
      return { runs: splitAfter(document, change.runs) };
    case 'stop':
      return { runs: changeRun(document.runs, running(document, change.run).id, { running: false }) };
    case 'stopGroups':
      return { runs: stoppedAfter(document, change.runs) };
    case 'addServers':
      return { runs: serversAfter(document, change) };
    case 'retireServers':
      return { runs: retiredAfter(document, change) };
    case 'salvage':
      return { runs: salvagedAfter(document, change) };
    case 'pause':
      return { runs: pausedAfter(document, change) };
    case 'reached':
      return { runs: reachedAfter(document, change) };
    case 'pace':
      return { pace: change.pace, runs: roomsPaceAfter(document.runs, change.pace) };
    case 'groupPace':
      return {
        runs: changeRun(document.runs, running(document, change.run).id, { pace: change.pace }),
      };
    case 'faults':
      return { runs: faultsAfter(document, change) };
    case 'reveal':
      return { runs: revealedAfter(document, change) };
    case 'recant':
      return { runs: recantedAfter(document, change) };
    case 'introductions':
      return { introductions: change.wanted };
    case 'ask':
      return askedAfter(document, change.question, signer);
    case 'askOn':
      return nextPhaseAfter(document, change.question, change.phase, change.outcome);
    case 'recount':
      return recountedAfter(document, change.question, change);
    case 'withdraw':
      return withdrawnAfter(document, change.question);
    case 'permit':
      return { students: change.students };
    case 'words':
      return { words: change.words };
    case 'hideWord':
      return { hiddenWords: hiddenAfter(document, change.word) };
    case 'showWord':
      return { hiddenWords: document.hiddenWords.filter((word) => word !== change.word) };
    case 'rename':
      return { names: namesAfter(document, change.node, change.name) };
    case 'remove':
      return { removed: removedAfter(version, change.node) };
    case 'readmit':
      return { removed: document.removed.filter((node) => node !== change.node) };
    case 'end':
      return { ended: true, runs: document.runs.map((run) => ({ ...run, running: false })) };
    case 'appoint':
    case 'dismiss':
      return {};
  }
}

function running(document: RoomDocument, id: RunId): RunEntry {
  const run = runOn(document, id);
  if (run !== null) return run;
  throw new QuorateError('not-running', 'That run has been stopped.');
}

function serversAfter(document: RoomDocument, { run: id, servers }: Made<'addServers'>): Runs {
  const run = running(document, id);
  if (run.group !== null) refuseStrangers(document, run, servers);
  const all = v.safeParse(ServersSchema, [...new Set([...run.servers, ...servers])]);
  if (!all.success)
    throw new QuorateError('bad-voters', 'This run has had too many servers: start a new one.');
  const retired = run.retired.filter((node) => !servers.includes(node));
  return changeRun(document.runs, id, { servers: all.output, retired });
}

function retiredAfter(document: RoomDocument, { run: id, nodes }: Made<'retireServers'>): Runs {
  const run = running(document, id);
  if (run.group !== null) return leftAfter(document, run, nodes);
  const retired = run.servers.filter((node) => nodes.includes(node) || run.retired.includes(node));
  return changeRun(document.runs, id, { retired });
}

function salvagedAfter(document: RoomDocument, { run: id, next }: Made<'salvage'>): Runs {
  const run = running(document, id);
  if (run.group !== null) refuseStrangers(document, run, next.servers);
  return withRun(changeRun(document.runs, id, { running: false }), { ...next, group: run.group });
}

function roomsPaceAfter(runs: Runs, pace: number): Runs {
  return runs.map((run) => (run.running && run.group === null ? { ...run, pace } : run));
}

function pausedAfter(
  document: RoomDocument,
  { run: id, paused, until, committed = 0, reason }: Made<'pause'>,
): Runs {
  const { question } = document;
  if (!paused && question?.run === id && takesAnswers(question))
    throw new QuorateError(
      'question-stands',
      'A poll is open. Close it first.',
    );
  const wish = until === null ? null : { milestone: until, committed, serial: document.version };
  const stoppedAt = paused ? (reason ?? null) : null;
  return changeRun(document.runs, running(document, id).id, { paused, until: wish, stoppedAt });
}

function reachedAfter(document: RoomDocument, { run: id, serial }: Made<'reached'>): Runs {
  const { until } = running(document, id);
  if (until?.serial !== serial)
    throw new QuorateError(
      'nothing-waits',
      'The run has already paused or is now waiting for another milestone.',
    );
  return changeRun(document.runs, id, { paused: true, until: null, stoppedAt: until.milestone });
}

function faultsAfter(document: RoomDocument, { run: id, end, add }: Made<'faults'>): Runs {
  const before = running(document, id).faults;
  const kept = end === 'all' ? [] : before.filter((entry) => !end.includes(entry.id));
  const faults = [...kept.filter((entry) => !add.some((each) => each.id === entry.id)), ...add];
  if (faults.length > faultsMax) {
    throw new QuorateError(
      'bad-fault',
      `At most ${faultsMax} faults can be active at a time. Use '*' for every node, or clear some.`,
    );
  }
  return changeRun(document.runs, id, { faults });
}

function revealedAfter(document: RoomDocument, { run: id, node, strategies }: Made<'reveal'>): Runs {
  const { revealed, servers } = running(document, id);
  if (!servers.includes(node))
    throw new QuorateError(
      'unknown-node',
      `${node} has no server in that run, so it cannot be Byzantine.`,
    );
  const others = revealed.filter((liar) => liar.node !== node);
  return changeRun(document.runs, id, {
    revealed: [...others, ...strategies.map((strategy) => ({ node, strategy, ended: false }))],
  });
}

function recantedAfter(document: RoomDocument, { run: id, node, strategies }: Made<'recant'>): Runs {
  const revealed = running(document, id).revealed.map((liar) =>
    liar.node === node && strategies.includes(liar.strategy) ? { ...liar, ended: true } : liar,
  );
  return changeRun(document.runs, id, { revealed });
}

function hiddenAfter({ hiddenWords }: RoomDocument, word: string): RoomDocument['hiddenWords'] {
  if (hiddenWords.includes(word)) return hiddenWords;
  if (hiddenWords.length >= hiddenWordsMax)
    throw new QuorateError(
      'too-large',
      `At most ${hiddenWordsMax} words can be hidden. Show one of them again first.`,
    );
  return [...hiddenWords, word];
}

function namesAfter({ names }: RoomDocument, node: NodeId, name: string): RoomDocument['names'] {
  const others = names.filter((entry) => entry.node !== node);
  if (others.length >= namesMax)
    throw new QuorateError('too-large', `At most ${namesMax} tabs of a room can be renamed.`);
  return [...others, { node, name }];
}

function removedAfter({ document, charter }: RoomVersion, node: NodeId): RoomDocument['removed'] {
  const { removed, host } = document;
  if (node === host || charter.coHosts.includes(node)) {
    throw new QuorateError(
      'not-allowed',
      'The host and co-hosts cannot be removed. The host must dismiss a co-host first.',
    );
  }
  if (removed.includes(node)) return removed;
  if (removed.length >= removedMax)
    throw new QuorateError('too-large', `At most ${removedMax} tabs can be removed from a room.`);
  return [...removed, node];
}

function coHostsAfter(
  coHosts: readonly NodeId[],
  { host, removed }: RoomDocument,
  change: Change,
): readonly NodeId[] {
  if (change.kind === 'dismiss') return coHosts.filter((id) => id !== change.node);
  if (change.kind !== 'appoint' || change.node === host || coHosts.includes(change.node)) return coHosts;
  if (removed.includes(change.node))
    throw new QuorateError('not-allowed', 'That tab has been removed from the room.');
  if (coHosts.length >= coHostsMax)
    throw new QuorateError('too-large', `A room has at most ${coHostsMax} co-hosts.`);
  return [...coHosts, change.node];
}

/** Increments the change count of `signer`. If the list is full, former signers are evicted. */
function countChange({ document, charter }: RoomVersion, signer: NodeId): RoomDocument['changes'] {
  const count = nextCounter(changesBy(document, signer));
  const changes = [...document.changes.filter(({ by }) => by !== signer), { by: signer, count }];
  while (changes.length > signersMax) {
    const former = changes.findIndex(({ by }) => by !== document.host && !charter.coHosts.includes(by));
    changes.splice(former, 1);
  }
  return changes;
}
