import type { NodeId } from '@quorate/protocols/core';
import type { ManualPlay } from '@quorate/runtime/faults';
import type { CommandLogEntry } from '../../cluster/state/narration/command-entry.js';
import { findLatestSubmission } from '../../cluster/state/narration/current-state.js';
import type { TimelineEvent } from '../../cluster/state/timeline/timeline-events.js';
import {
  findLyingBackup,
  findSpread,
  hasLostDisk,
  hasLostLeader,
  hasPrimaryLied,
  hasTooManyLied,
  hasTwoLeaders,
  hasUnsafeRules,
  isSettled,
  lacksQuorum,
  listByzantine,
  type Spread,
} from './table-facts.js';
import { isDown, type TableState } from './table-state.js';

/** The evidence that answers an experiment's question. `value` is the submitted value that it is about, or '' if none is. */
export type Outcome = { readonly value: string };

/** Returns an experiment's outcome if it has happened in this run, however the table got there. */
export type FindOutcome = (table: TableState) => Outcome | null;

type Election = Extract<TimelineEvent, { readonly kind: 'elected' }>;

const when = (hasHappened: boolean, value = ''): Outcome | null => (hasHappened ? { value } : null);
const about = (entry: CommandLogEntry | undefined): Outcome | null => when(entry !== undefined, entry?.text);

/* Replicated logs */

export const committed: FindOutcome = (table) => about(listCommitted(table).at(-1));

export const invited: FindOutcome = ({ aloneOn }) => when(aloneOn === null);

export const leaderReplaced: FindOutcome = (table) => {
  const electedMs = listElections(table).at(-1)?.seenMs ?? Number.POSITIVE_INFINITY;
  // A value that the new leader has committed did not have to survive the crash.
  const kept = listCommitted(table).findLast(({ seenMs }) => !table.isViolated && seenMs < electedMs);
  return when(hasLostLeader(table) && isSettled(table), kept?.text);
};

export const leaderReturned: FindOutcome = (table) => when(hasOldLeaderReturned(table) && isSettled(table));

export const commitBlocked: FindOutcome = (table) => {
  const { leader, up, history, waitingValue } = table;
  if (!lacksQuorum(table)) return null;
  // Without a leader, the value waits at its client.
  if (leader === undefined) return waitingValue === null ? null : { value: waitingValue };
  const { lastIndex, commitIndex } = leader.observation;
  return when(
    lastIndex > commitIndex && up.every(({ observation }) => observation.lastIndex === lastIndex),
    [...history.uncommitted.values()].findLast(({ index }) => index > commitIndex)?.text,
  );
};

export const commitsResumed: FindOutcome = (table) => {
  const outage = findEndedOutage(table);
  if (outage === null || lacksQuorum(table) || !isSettled(table)) return null;
  const since = listCommitted(table).filter(({ seenMs }) => seenMs >= outage.startMs);
  const hasResumed = table.history.events.some(
    ({ kind, seenMs }) => kind === 'committed' && seenMs >= outage.endMs,
  );
  return when(hasResumed, since.findLast(({ seenMs }) => seenMs <= outage.endMs)?.text);
};

export const twoLeaders: FindOutcome = (table) => when(hasTwoLeaders(table));

export const leaderDeposed: FindOutcome = (table) =>
  when(hadTwoLeaders(table) && table.linkFaults.length === 0 && isSettled(table));

/* Byzantine faults */

export const brokenByLeader: FindOutcome = (table) => {
  const leaders = listElections(table).map(({ node }) => node);
  return when(table.isViolated && table.voters.some(({ id, hasLied }) => hasLied && leaders.includes(id)));
};

export const survivedBackup: FindOutcome = (table) => {
  const byzantine = findLyingBackup(table);
  if (byzantine === undefined || !isWithinFaultModel(table)) return null;
  // A value about which a primary lied does not count, even if that node is now a backup.
  const submittedMs = findLatestSubmission(table.history)?.seenMs ?? Number.NEGATIVE_INFINITY;
  if (table.history.events.some(({ kind, seenMs }) => kind === 'equivocation' && seenMs >= submittedMs))
    return null;
  const sinceMs = Math.max(byzantine.byzantineSinceMs, submittedMs);
  return about(listCommitted(table).findLast(({ seenMs }) => seenMs > sinceMs));
};

export const survivedPrimary: FindOutcome = (table) => {
  if (!hasPrimaryLied(table) || !isWithinFaultModel(table) || table.hasPendingCommand) return null;
  const proposals = [...table.history.proposals.values()];
  const conflict = proposals.find((a) =>
    proposals.some((b) => a !== b && a.epoch === b.epoch && a.sequence === b.sequence),
  );
  return about(listCommitted(table).findLast(({ index }) => index >= (conflict?.sequence ?? Infinity)));
};

export const brokenTogether: FindOutcome = (table) => when(table.isViolated && hasTooManyLied(table));

export const brokenBySender: FindOutcome = ({ isViolated, voters, history }) => {
  const senders = [...history.broadcasts.values()].map(({ origin }) => origin);
  return when(isViolated && voters.some(({ id, hasLied }) => hasLied && senders.includes(id)));
};

export const survivedPlayer: FindOutcome = (table) =>
  when(isWithinFaultModel(table) && table.voters.some(({ play }) => play && hasFinishedLie(table, play)));

export const brokenByPlayers: FindOutcome = ({ isViolated, voters }) =>
  when(isViolated && voters.filter(({ wasPlayed }) => wasPlayed).length > 1);

/* Changed rules and lost disks. A violation counts only if nothing else can have caused it. */

export const brokenByRule: FindOutcome = (table) =>
  when(table.isViolated && hasUnsafeRules(table) && !hasLostDisk(table) && !hasTooManyLied(table));

export const brokenByDisk: FindOutcome = (table) =>
  when(table.isViolated && hasLostDisk(table) && !hasUnsafeRules(table) && !hasTooManyLied(table));

export const diskRefilled: FindOutcome = (table) => {
  const loss = table.history.events.findLast((event) => event.kind === 'restarted' && event.isDiskLost);
  const voter = table.up.find(({ id }) => loss?.kind === 'restarted' && id === loss.node);
  if (loss === undefined || voter === undefined || table.isViolated) return null;
  const earlier = listCommitted(table).findLast(({ seenMs }) => seenMs < loss.seenMs);
  return when(isSettled(table) && voter.observation.commitIndex >= (earlier?.index ?? 1), earlier?.text);
};

/* Broadcasts and Paxos */

function spreadWhere(isOutcome: (spread: Spread) => boolean): FindOutcome {
  return (table) => {
    const spread = findSpread(table);
    return spread && when(!table.isViolated && isOutcome(spread), spread.value);
  };
}

const isComplete = ({ reached, missing }: Spread): boolean => reached > 0 && missing === 0;

export const delivered = spreadWhere(isComplete);
export const lost = spreadWhere((each) => isDown(each.sender) && each.missing > 0 && !each.isUnderWay);
export const relayed = spreadWhere((each) => isDown(each.sender) && isComplete(each) && each.wasRelayed);
export const bypassed = spreadWhere((each) => isComplete(each) && each.hasBypassed);

export const chosen: FindOutcome = ({ history, isViolated }) => {
  const choice = history.events.find((event) => event.kind === 'chosen');
  return when(choice !== undefined && !isViolated, choice?.value);
};

export const chosenAmongTwo: FindOutcome = (table) => {
  const { events } = table.history;
  const end = events.findIndex(({ kind }) => kind === 'chosen');
  // A proposal that comes after the choice could not have won.
  const proposers = events.slice(0, end).flatMap((event) => (event.kind === 'prepare' ? event.node : []));
  return new Set(proposers).size > 1 ? chosen(table) : null;
};

/* The run's timeline */

/** Returns whether a voter is running again that went down as the leader and was replaced. */
export function hasOldLeaderReturned(table: TableState): boolean {
  return listSuccessions(table).some(([old, next]) => {
    const crashMs = findEventMs(table, 'crashed', old.node, old.seenMs);
    // A page may learn of the next election before it learns of the crash.
    const wasLeading = crashMs <= next.seenMs || isOverlap(old, next);
    const isBack = findEventMs(table, 'restarted', old.node, crashMs) < Number.POSITIVE_INFINITY;
    return wasLeading && isBack && table.up.some(({ id }) => id === old.node);
  });
}

/** Returns whether a leader went on leading after a link was cut and another was elected, and has not crashed since. */
export function hadTwoLeaders(table: TableState): boolean {
  return listSuccessions(table).some(
    ([old, next]) =>
      isOverlap(old, next) &&
      table.history.events.some(({ kind, seenMs }) => kind === 'cut' && seenMs <= next.seenMs) &&
      findEventMs(table, 'crashed', old.node, old.seenMs) === Number.POSITIVE_INFINITY,
  );
}

/** Returns the latest period without a quorum that has ended, on this page's clock. */
export function findEndedOutage({
  history,
  voters,
  quorum,
}: TableState): { readonly startMs: number; readonly endMs: number } | null {
  const down = new Set<NodeId>();
  let startMs: number | null = null;
  let outage: ReturnType<typeof findEndedOutage> = null;
  for (const event of history.events) {
    if (event.kind === 'crashed') for (const node of event.nodes) down.add(node);
    if (event.kind === 'restarted') down.delete(event.node);
    if (voters.filter(({ id }) => !down.has(id)).length < quorum) startMs ??= event.seenMs;
    else if (startMs !== null) [outage, startMs] = [{ startMs, endMs: event.seenMs }, null];
  }
  return outage;
}

function listCommitted({ history }: TableState): readonly CommandLogEntry[] {
  return [...history.committed.values()];
}

function listElections({ history }: TableState): readonly Election[] {
  return history.events.filter((event) => event.kind === 'elected');
}

/** Returns each election together with the one that followed it. */
function listSuccessions(table: TableState): readonly (readonly [Election, Election])[] {
  const elections = listElections(table);
  return elections.flatMap((old) => {
    const next = elections.find(({ epoch }) => epoch > old.epoch);
    return next === undefined ? [] : [[old, next] as const];
  });
}

function isOverlap(old: Election, next: Election): boolean {
  return old.untilMs === null || old.untilMs > next.atMs;
}

/** Returns when this page first saw a node crash or restart since `sinceMs`, or Infinity if it has not. */
function findEventMs(
  { history }: TableState,
  kind: 'crashed' | 'restarted',
  node: NodeId,
  sinceMs: number,
): number {
  const found = history.events.find(
    (event) =>
      event.kind === kind &&
      event.seenMs >= sinceMs &&
      (event.kind === 'crashed' ? event.nodes.includes(node) : event.node === node),
  );
  return found?.seenMs ?? Number.POSITIVE_INFINITY;
}

/** Returns whether a player has sent what no correct replica would, and has reached the last phase. */
function hasFinishedLie({ history }: TableState, { slot, choices }: ManualPlay): boolean {
  const sent = new Set(choices.flatMap(({ request }) => (request === 'report' ? [] : [request])));
  const [only] = sent;
  const isProposed = [...history.proposals.values()].some(
    ({ sequence, digest }) =>
      sequence === slot?.sequence && typeof only === 'number' && slot.digests[only].startsWith(digest),
  );
  return choices.some(({ phase }) => phase === 'Commit') && (sent.size > 1 || !isProposed);
}

/** With a second Byzantine node, a commit may be the first half of a violation. */
function isWithinFaultModel(table: TableState): boolean {
  return !table.isViolated && listByzantine(table).length <= 1;
}
