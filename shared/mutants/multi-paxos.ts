import { leaseControls } from './lease-controls.js';
import type { Mutant, MutantList } from './mutant.js';

const acceptor = 'consensus/multi-paxos/acceptor';
const leader = 'consensus/multi-paxos/leader';
const learner = 'consensus/multi-paxos/learner';
const lease = 'consensus/multi-paxos/lease';
const proposer = 'consensus/multi-paxos/proposer';
const recovery = 'consensus/multi-paxos/recovery';
const server = 'consensus/multi-paxos/multi-paxos';

/** Phase 1: what a new leader learns of every open slot. */
const preparing: readonly Mutant[] = [
  {
    name: 'leave-out-chosen-slots',
    breaks: 'A leader that lacks something chosen learns it, and proposes nothing there.',
    edits: [
      {
        file: proposer,
        find: 'if (lastIndex(state.log) < chosenIndex) return fetchMissing(step, informed);',
        replace: '',
      },
    ],
    nodes: 3,
    seedsMax: 2000,
    foundBy: ['one-value-chosen', 'agreement', 'fresh-reads'],
  },
  {
    name: 'no-op-over-what-was-accepted',
    breaks: 'A no-op fills a slot of which no promise tells anything, and no other.',
    edits: [{ file: proposer, find: 'return bound.get(slot)?.value ?? null;', replace: 'return null;' }],
    nodes: 3,
    seedsMax: 2000,
    foundBy: ['one-value-chosen', 'agreement'],
  },
  {
    name: 'bound-by-the-lowest-ballot',
    breaks: 'Of several accepted values the one of the highest ballot is proposed again.',
    edits: [
      {
        file: proposer,
        find: 'if (ballot > (bound.get(slot)?.ballot ?? 0))',
        replace: 'if (ballot < (bound.get(slot)?.ballot ?? Infinity))',
      },
    ],
    nodes: 5,
    seedsMax: 2000,
    foundBy: ['one-value-chosen', 'agreement'],
  },
  {
    name: 'lead-by-half',
    breaks: 'Phase 2 takes the promises of a majority.',
    edits: [
      {
        file: proposer,
        find: 'if (promises.length < majority(state.voters.length) ||',
        replace: 'if (promises.length < majority(state.voters.length) - 1 ||',
      },
    ],
    nodes: 5,
    seedsMax: 2000,
    foundBy: ['one-value-chosen', 'agreement', 'leads-alone', 'fresh-reads'],
  },
  {
    name: 'count-half-a-promise',
    breaks: 'A promise counts once it has told all that was accepted.',
    edits: [{ file: proposer, find: 'filter(([, { isWhole }]) => isWhole)', replace: 'filter(() => true)' }],
    nodes: 3,
    seedsMax: 2000,
    foundBy: ['one-value-chosen', 'agreement'],
  },
  {
    name: 'promise-leaves-out-a-slot',
    breaks: 'A promise tells of every slot in which something was accepted.',
    edits: [
      { file: acceptor, find: 'if (slot <= after) continue;', replace: 'if (slot <= after + 1) continue;' },
    ],
    nodes: 3,
    seedsMax: 2000,
    foundBy: ['one-value-chosen', 'agreement'],
  },
  {
    name: 'promise-forgotten-at-once',
    breaks: 'Who has promised a ballot accepts nothing below it.',
    edits: [
      {
        file: acceptor,
        find: "raisePromise(step, ballot); note(step, 'promised'",
        replace: "note(step, 'promised'",
      },
    ],
    nodes: 3,
    seedsMax: 2000,
    foundBy: ['promise-needs-disk', 'promise-kept', 'one-value-chosen'],
  },
  {
    name: 'ballot-not-on-disk',
    breaks: 'A ballot that has been begun is on disk before anybody hears of it.',
    edits: [
      {
        file: proposer,
        find: 'raisePromise(step, ballot);',
        replace: 'state.promised = ballot;',
      },
    ],
    nodes: 3,
    seedsMax: 2000,
    foundBy: ['promise-needs-disk', 'new-ballot'],
  },
];

/** Phase 2: what is accepted, counted and learnt. */
const accepting: readonly Mutant[] = [
  {
    name: 'accept-below-the-promise',
    breaks: 'An acceptor takes nothing of a ballot below the one that it has promised.',
    edits: [{ file: acceptor, find: 'if (ballot < state.promised) {', replace: 'if (false) {' }],
    nodes: 3,
    seedsMax: 2000,
    foundBy: ['promise-kept', 'one-value-chosen'],
  },
  {
    name: 'accepted-before-it-is-written',
    breaks: 'A value is on disk before its acceptor says that it has accepted it.',
    edits: [
      {
        file: acceptor,
        find: "{ type: 'accepted', ballot, slot, count }, state.durability.lastWrite)",
        replace: "{ type: 'accepted', ballot, slot, count })",
      },
    ],
    nodes: 3,
    seedsMax: 2000,
    foundBy: ['promise-needs-disk'],
  },
  {
    name: 'keep-the-first-value',
    breaks: 'What a higher ballot proposes takes the place of what was accepted before.',
    edits: [
      {
        file: acceptor,
        find: 'previous?.ballot !== ballot',
        replace: 'previous === undefined',
      },
    ],
    nodes: 3,
    seedsMax: 2000,
    foundBy: ['promise-needs-disk', 'agreement', 'chosen-needs-majority'],
  },
  {
    name: 'accept-beyond-the-window',
    breaks: 'A slot takes the place of another on disk only once the log holds that one.',
    edits: [
      {
        file: acceptor,
        find: 'if (at >= firstUnchosen + window) break;',
        replace: '',
      },
    ],
    nodes: 3,
    seedsMax: 2000,
    // Of what was overwritten nobody may have a copy after a restart: then nothing behind it is applied.
    foundBy: ['promise-needs-disk', 'one-value-chosen', 'agreement', 'fresh-reads', 'progress'],
  },
  {
    name: 'chosen-by-half',
    breaks: 'A value is chosen once a majority has accepted it.',
    edits: [
      {
        file: leader,
        find: 'open.votes.length >= majority(step.state.voters.length)',
        replace: 'open.votes.length >= majority(step.state.voters.length) - 1',
      },
    ],
    nodes: 3,
    seedsMax: 100,
    foundBy: ['chosen-needs-majority'],
  },
  {
    name: 'count-an-acceptor-twice',
    breaks: 'Each acceptor counts once, however often it says the same.',
    edits: [{ file: leader, find: 'open.votes.includes(from)', replace: 'false' }],
    nodes: 5,
    seedsMax: 2000,
    foundBy: ['chosen-needs-majority'],
  },
  {
    name: 'count-what-an-earlier-ballot-heard',
    breaks: 'What was accepted at another ballot of the same leader says nothing about this one.',
    edits: [
      {
        file: leader,
        find: 'if (ballot !== role.ballot) return; hear(step, role, from, 0);',
        replace: 'hear(step, role, from, 0);',
      },
    ],
    nodes: 5,
    seedsMax: 3000,
    foundBy: ['chosen-needs-majority', 'agreement'],
  },
  {
    name: 'learn-from-another-ballot',
    breaks: 'What a follower holds is chosen if it has it from the ballot whose leader says so.',
    edits: [
      {
        file: learner,
        find: 'if (next?.ballot !== ballot) break;',
        replace: 'if (next === undefined) break;',
      },
    ],
    nodes: 3,
    seedsMax: 3000,
    foundBy: ['chosen-needs-majority', 'agreement'],
  },
  {
    name: 'learn-over-a-gap',
    breaks: 'Slots are applied in their order, and none is left out.',
    edits: [
      {
        file: learner,
        find: 'if (state.installing !== null || from > next) return;',
        replace: 'if (state.installing !== null) return;',
      },
    ],
    nodes: 3,
    seedsMax: 3000,
    foundBy: ['agreement', 'chosen-needs-majority'],
  },
];

/** What survives a crash. */
const restarts: readonly Mutant[] = [
  {
    name: 'restart-without-the-promise',
    breaks: 'A promise outlasts a crash.',
    edits: [
      {
        file: recovery,
        find: 'state.promised = v.parse(CounterSchema, disk.values[promisedKey] ?? 0);',
        replace: 'state.promised = 0;',
      },
    ],
    nodes: 3,
    seedsMax: 500,
    foundBy: ['promise-kept', 'new-ballot', 'promise-needs-disk'],
  },
  {
    name: 'restart-without-what-was-accepted',
    breaks: 'What was accepted outlasts a crash.',
    edits: [
      {
        file: recovery,
        find: 'if (slot > lastIndex(log)) state.accepted[slot] = proposal;',
        replace: '',
      },
    ],
    nodes: 3,
    seedsMax: 3000,
    foundBy: ['one-value-chosen', 'agreement'],
  },
];

/** Reads and leases. */
const reads: readonly Mutant[] = [
  {
    name: 'read-from-limbo',
    breaks:
      'No read is answered while a slot is open in which phase 1 has found something: it may be chosen.',
    edits: [{ file: leader, find: 'return lastIndex(state.log) >= limboIndex;', replace: 'return true;' }],
    nodes: 3,
    seedsMax: 3000,
    foundBy: ['fresh-reads', 'linearizability'],
  },
  {
    name: 'read-without-a-round',
    breaks: 'Without a lease a read waits until a majority has answered a round that began after it came.',
    edits: [{ file: leader, find: '|| confirmed < role.readRound) return;', replace: ') return;' }],
    nodes: 5,
    seedsMax: 2000,
    foundBy: ['fresh-reads', 'linearizability'],
  },
  {
    name: 'restarted-granter-forgets',
    breaks: 'Who has restarted waits a whole lease before it helps anybody to lead.',
    edits: [{ file: server, find: 'waitOutLease(state, event.now, null);', replace: '' }],
    nodes: 3,
    seedsMax: 3000,
    foundBy: ['leads-alone', 'fresh-reads', 'linearizability'],
  },
  {
    name: 'grant-two-leases',
    breaks: 'Who has granted a lease helps nobody else to lead until it has run out.',
    edits: [{ file: lease, find: 'isGuardedFrom(candidate, guard, now)', replace: 'false' }],
    nodes: 3,
    seedsMax: 2000,
    foundBy: ['leads-alone', 'fresh-reads', 'linearizability'],
  },
  {
    name: 'lost-link-ends-the-lease',
    breaks: 'A lease does not end with the link to its holder.',
    edits: [
      { file: lease, find: 'if (!state.options.leaseReads && state.guard', replace: 'if (state.guard' },
    ],
    nodes: 3,
    seedsMax: 3000,
    foundBy: ['leads-alone', 'fresh-reads', 'linearizability'],
  },
  {
    name: 'lease-without-a-majority',
    breaks: 'A lease begins once a majority has answered its heartbeat.',
    edits: [{ file: leader, find: '[majority(voters.length) - 1] ?? 0;', replace: '[0] ?? 0;' }],
    nodes: 5,
    seedsMax: 2000,
    foundBy: ['leads-alone', 'fresh-reads', 'linearizability'],
  },
  {
    name: 'lease-longer-than-granted',
    breaks: 'A lease is shorter than what was promised, by as much as clocks may drift.',
    edits: [
      {
        file: 'consensus/log/lease',
        find: 'return electionTimeoutMinMs / (1 + clockDriftPercent / 100);',
        replace: 'return electionTimeoutMinMs * (1 + clockDriftPercent / 100);',
      },
    ],
    nodes: 3,
    seedsMax: 3000,
    foundBy: ['leads-alone', 'fresh-reads', 'linearizability'],
  },
  {
    name: 'grant-not-renewed',
    breaks: 'Every reply to the leader extends a running grant.',
    edits: [
      {
        file: 'consensus/multi-paxos/acceptor',
        find: 'grantLease(state, step.now, from);',
        replace: 'if (step.now >= state.guard.until) grantLease(state, step.now, from);',
      },
    ],
    nodes: 3,
    seedsMax: 3000,
    foundBy: ['leads-alone', 'fresh-reads', 'linearizability'],
  },
  ...leaseControls,
  {
    name: 'lease-kept-asleep',
    breaks: 'A holder whose clock stood still has no lease any more.',
    edits: [{ file: server, find: 'endLease(role.lease);', replace: ';' }],
    nodes: 3,
    seedsMax: 3000,
    foundBy: ['leads-alone', 'fresh-reads', 'linearizability'],
  },
];

export const multiPaxos: MutantList = {
  protocol: 'multi-paxos',
  mutants: [...preparing, ...accepting, ...restarts, ...reads],
};
