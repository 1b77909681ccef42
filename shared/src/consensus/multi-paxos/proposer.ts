import { admitJump, type Index, majority, type NodeId, note } from '../../core/index.js';
import {
  ballotAbove,
  createLease,
  createRequests,
  lastIndex,
  noGuard,
  promise,
  recordLeaderSpeed,
} from '../log/index.js';
import { raisePromise, resetElectionTimer, stepDown } from './acceptor.js';
import { beginLeading } from './leader.js';
import { fetchMissing } from './learner.js';
import { isBound } from './lease.js';
import type { Promised, Proposal, Refused } from './messages.js';
import { electionTimer, type LeadingRole, type PreparingRole, type Step, send } from './state.js';

/** Phase 1a, once for all slots that follow. Its own promise is on disk before anybody hears of the ballot: after a crash it takes another. */
export function prepare(step: Step, above = 0): void {
  const { state } = step;
  const { self, voters } = state;
  stepDown(step, null);
  resetElectionTimer(step);
  // Its timer runs out no earlier than what it has granted, unless somebody fires it by hand: that only shows how others refuse.
  if (state.options.leaseReads && isBound(step, self)) return;
  state.guard = noGuard;
  state.inVain += 1;
  const ballot = ballotAbove(Math.max(state.promised, above), self, voters);
  // A snapshot that is on its way in leads nobody.
  if (state.installing !== null) return;
  if (ballot === null) return note(step, 'no-ballot-left', { highest: state.promised });
  state.role = { name: 'preparing', ballot, promises: {} };
  raisePromise(step, ballot);
  note(step, 'ballot-begun', { ballot });
  const after = lastIndex(state.log);
  for (const voter of voters) promise(step, voter, { type: 'prepare', ballot, after });
}

export function onPromise(step: Step, role: PreparingRole, from: NodeId, message: Promised): void {
  if (message.ballot !== role.ballot) return;
  const { chosenIndex, accepted } = message;
  // Answers to copies of a prepare may come in any order: what one of them has told stays so.
  const before = role.promises[from];
  const isWhole = message.isWhole || before?.isWhole === true;
  const told = before?.accepted ?? [];
  const lastTold = told.at(-1)?.slot ?? 0;
  // Only a liar has accepted anything further ahead than its window.
  const end = chosenIndex + step.state.options.window;
  const more = accepted.filter(({ slot }) => slot > lastTold && slot <= end);
  told.push(...more);
  role.promises[from] = {
    chosenIndex: Math.max(chosenIndex, before?.chosenIndex ?? 0),
    isWhole,
    accepted: told,
  };
  if (!isWhole && more.length > 0) {
    const after = told.at(-1)?.slot ?? 0;
    send(step, from, { type: 'prepare', ballot: role.ballot, after });
    // Who has much to tell takes longer than an election may.
    resetElectionTimer(step);
  }
  leadIfPromised(step, role);
}

/**
 * Phase 2 begins with the promises of a majority, and with all that any of them knows to be chosen: there is nothing left to propose there.
 * In each slot behind that it is bound by the highest ballot at which one of them has accepted something.
 */
export function leadIfPromised(step: Step, role: PreparingRole): void {
  const { state } = step;
  const promises = Object.entries(role.promises).filter(([, { isWhole }]) => isWhole);
  if (promises.length < majority(state.voters.length) || state.installing !== null) return;
  const [[informed, { chosenIndex }] = ['', { chosenIndex: 0 }]] = promises.toSorted(
    ([, a], [, b]) => b.chosenIndex - a.chosenIndex,
  );
  if (lastIndex(state.log) < chosenIndex) return fetchMissing(step, informed);
  const bound = new Map<Index, Proposal>();
  for (const [, { accepted }] of promises) {
    for (const { slot, ballot, value } of accepted)
      if (ballot > (bound.get(slot)?.ballot ?? 0)) bound.set(slot, { ballot, value });
  }
  const limboIndex = Math.max(lastIndex(state.log), ...bound.keys());
  const leading: LeadingRole = {
    name: 'leading',
    ballot: role.ballot,
    since: step.now,
    ...createRequests(),
    open: {},
    openBytes: 0,
    nextSlot: lastIndex(state.log) + 1,
    limboIndex,
    lease: createLease(),
    heard: {},
  };
  state.role = leading;
  state.inVain = 0;
  state.leader = state.self;
  recordLeaderSpeed(step, role.ballot);
  step.effects.push({ type: 'cancelTimer', timer: electionTimer });
  note(step, 'ballot-won', { ballot: role.ballot });
  beginLeading(
    step,
    leading,
    Array.from({ length: limboIndex - lastIndex(state.log) }, (_, i) => {
      const slot = lastIndex(state.log) + 1 + i;
      return bound.get(slot)?.value ?? null;
    }),
  );
}

/** Someone has promised a higher ballot: this one takes one above that. Where only a leader is heard, it waits. */
export function onRefused(step: Step, { ballot, promised }: Refused): void {
  const { role } = step.state;
  if (role.name === 'acceptor' || role.ballot !== ballot || promised <= ballot) return;
  if (!admitJump(step.state, promised, ballot)) return;
  // A candidate waits for its timer: two that answer each other's refusals at once would go on for ever.
  if (role.name === 'leading') prepare(step, promised);
}
