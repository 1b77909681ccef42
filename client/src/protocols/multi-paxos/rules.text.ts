import type { multiPaxosRules } from '@quorate/protocols/multi-paxos/rules.js';
import { defineText } from '../../ui/text/language.js';
import { formatCount, pluralize } from '../../ui/text/sentence.js';
import { compareWithPromise } from '../common/ballot-phrases.en.js';
import type { BallotRulesText } from '../common/ballot-rule-book.js';

function formatSlots(first: number, last: number): string {
  return first === last ? `slot ${first}` : `slots ${first} to ${last}`;
}

function describeLog(me: string, chosenIndex: number): string {
  return chosenIndex === 0
    ? `${me} knows of no chosen slot.`
    : `${me} knows the chosen values up to slot ${chosenIndex}.`;
}

export const multiPaxosRulesText = defineText<BallotRulesText<typeof multiPaxosRules>>('multiPaxosRules', {
  groups: { learning: 'Learning what is chosen', progress: 'Keeping one leader', extensions: 'Extensions' },
  rules: {
    'prepare-all-slots': {
      name: 'One Prepare for all slots',
      statement:
        'To become the leader, a node picks a ballot above any that it has promised. It sends one Prepare for all slots that it does not know to be chosen.',
      prevents: 'Every command would otherwise need its own phase 1.',
    },
    'promise-all-slots': {
      name: 'Promise and report',
      statement:
        'Unless it has promised a higher ballot or supports another leader, an acceptor promises to reject lower ballots in every slot. It reports how far it knows the chosen values and, for each later slot, the value that it accepted last, with its ballot.',
      prevents: 'A lower ballot could otherwise choose a value that the new leader does not know of.',
    },
    'recover-slots': {
      name: 'Adopt the accepted values',
      statement:
        'Before it leads, a node fetches every slot that one of the majority’s promises reports as chosen. It proposes only in slots that it has not learned, and must use the reported value with the highest ballot, if any.',
      prevents: 'A new leader could otherwise replace a command that is already chosen.',
    },
    'fill-gaps': {
      name: 'Fill gaps with no-ops',
      statement:
        'If no promise reports a slot as chosen or accepted, but one reports a later value, the new leader proposes a no-op there: a command that changes nothing.',
      prevents: 'The empty slot would otherwise hold up every later command.',
    },
    'one-value-per-slot': {
      name: 'Only phase 2 for each command',
      statement:
        'The leader gives each new command the next free slot and sends Accept, without waiting for earlier slots. It never proposes two values for one slot in the same ballot.',
      prevents: 'A later leader could otherwise not tell which of the slot’s values may be chosen.',
    },
    'reject-lower-ballot': {
      name: 'Keep the promise',
      statement:
        'An acceptor rejects an Accept or a heartbeat whose ballot is below the highest that it has promised.',
      prevents: 'An old leader and a new one could otherwise choose different commands for one slot.',
    },
    accept: {
      name: 'Accept and acknowledge',
      statement:
        'Unless it has promised a higher ballot, an acceptor accepts the value, in place of any that it accepted for that slot before. Accepting also promises that ballot. It sends Accepted to the leader.',
      prevents: 'If acceptors accepted only once, a slot with a split vote would stay open for ever.',
    },
    'choose-on-majority': {
      name: 'Chosen by a majority',
      statement:
        'The leader learns that a slot’s value is chosen once a majority of all acceptors, which may include itself, has accepted it in the leader’s current ballot. Each acceptor counts once.',
      prevents: 'A later leader could otherwise miss the value, and choose another.',
    },
    'learn-from-leader': {
      name: 'Learn from the leader',
      statement:
        'The leader announces up to which slot all values are chosen. A node takes its accepted value for such a slot as the chosen one only if it accepted it in that leader’s current ballot.',
      prevents: 'It could otherwise apply an old leader’s value that was never chosen.',
    },
    'fetch-chosen': {
      name: 'Fetch what is missing',
      statement:
        'A node copies the chosen values that it lacks from a node that has learned them. It takes no such copies while it leads.',
      prevents: 'A node that missed an Accept would otherwise never catch up.',
    },
    'apply-in-order': {
      name: 'Apply in order',
      statement:
        'Slots can be chosen in any order. A node applies a slot only when it knows that it is chosen, and has applied all earlier slots.',
      prevents: 'The nodes’ stores could otherwise differ.',
    },
    'elect-leader': {
      name: 'Follow one leader',
      statement:
        'A node follows the sender of a heartbeat or an Accept that it does not reject. If a random timeout passes without one, it starts phase 1. A leader that no majority answers steps down.',
      prevents: 'A crashed leader would otherwise never be replaced. Two leaders can only delay each other.',
    },
    'retry-higher': {
      name: 'Retry with a higher ballot',
      statement:
        'A leader that is rejected because of a higher promise starts phase 1 again, above that ballot. A node that is still in phase 1 retries only after its timeout.',
      prevents: 'Two nodes that retried at once could overtake each other for ever (livelock).',
    },
    'grant-lease': {
      name: 'Support one leader at a time',
      statement:
        'For a fixed time after each message from its leader, a node promises no other node’s ballot, not even its own. If leaders read by lease, it also waits that long after a restart. A leader promises no rival’s ballot.',
      prevents: 'A new leader could otherwise choose commands while the old one still answers reads alone.',
    },
    'read-by-lease': {
      name: 'Read alone under a lease',
      statement:
        'A leader that has applied all slots known to be chosen, and all that it took over, may answer reads alone while its lease lasts. The lease starts when it sends a heartbeat that a majority then answers, and is shorter than their support by a margin for clock drift.',
      prevents:
        'A replaced leader could otherwise return an old value. It still can if a clock drifts by more than the margin.',
    },
    snapshots: {
      name: 'Snapshots',
      statement:
        'A node replaces applied slots with a snapshot, and sends it to a node that asks for those slots. That node installs it unless it leads or already knows as much.',
      prevents: 'The log would otherwise grow for ever.',
    },
    'limit-slots': {
      name: 'Limit the open slots',
      statement:
        'An acceptor holds only so many values that it does not know to be chosen, and the leader sends the rest again later. A long promise is sent in parts, and counts only when it is complete.',
      prevents: 'A node’s disk or a message could otherwise overflow.',
    },
  },
  reasons: {
    'ballot-started': ({ me, ballot, first }) => ({
      did: `${me} sent one Prepare for ballot ${ballot}, for all slots from ${first} on.`,
      because: `${me} needs a majority’s promises to lead, and slot ${first} is the first that it has not learned.`,
    }),
    promised: ({ me, ballot, promised, reported }) => ({
      did: `${me} promised ballot ${ballot}${reported === 0 ? '' : `, and reported ${formatCount(reported, 'accepted value')}`}.`,
      because: `${compareWithPromise(me, ballot, promised)} It supports no other leader.`,
    }),
    'promise-repeated': ({ me, from, ballot }) => ({
      did: `${me} confirmed its promise for ballot ${ballot}.`,
      because:
        from === me
          ? `${me} is an acceptor too, and promised this ballot when it started it.`
          : `${me} had already promised this ballot, and no higher one since.`,
    }),
    'catching-up': ({ me, first, last }) => ({
      did: `${me} has a majority’s promises, but does not lead yet.`,
      because: `${me} must first fetch ${formatSlots(first, last)}, which another node knows to be chosen.`,
    }),
    'values-adopted': ({ me, count, last, earlier }) =>
      count === 1
        ? {
            did: `${me} had to propose an earlier leader’s value again in slot ${last}.`,
            because: `A promise reports it as accepted in ballot ${earlier}, the highest reported, so it may already be chosen.`,
          }
        : {
            did: `${me} had to propose earlier leaders’ values again in ${count} slots.`,
            because: `They may already be chosen. In each slot it took the value with the highest reported ballot, such as ballot ${earlier} in slot ${last}.`,
          },
    'gaps-filled': ({ me, count, last }) => ({
      did: `${me} proposed a no-op in ${formatCount(count, 'slot')} before slot ${last}.`,
      because: `No promise reports a value for ${pluralize(count, 'that slot', 'those slots')}, and slot ${last} can’t be applied after a gap.`,
    }),
    'ballot-too-low': ({ me, ballot, promised }) => ({
      did: `${me} rejected the message from the leader of ballot ${ballot}.`,
      because: `${me} has promised ballot ${promised}, which is higher.`,
    }),
    accepted: ({ me, ballot, promised, first, last }) => ({
      did: `${me} accepted ballot ${ballot}’s ${first === last ? 'value' : 'values'} for ${formatSlots(first, last)}.`,
      because: compareWithPromise(me, ballot, promised),
    }),
    'accept-repeated': ({ me, first, last }) => ({
      did: `${me} sent Accepted for ${formatSlots(first, last)}, and stored no new value.`,
      because: `${me} had already accepted ${first === last ? 'it' : 'them'} in this ballot, or learned what is chosen there.`,
    }),
    'too-few-votes': ({ me, slot, votes, needed }) => ({
      did: `${me} can’t tell yet whether slot ${slot} is chosen.`,
      because: `${me} has Accepted from ${formatCount(votes, 'acceptor')} for it. A quorum is ${needed}.`,
    }),
    chosen: ({ me, first, last, votes, needed }) => ({
      did: `${me} learned that ${formatSlots(first, last)} ${first === last ? 'is' : 'are'} chosen.`,
      because: `${formatCount(votes, 'acceptor')} accepted ${first === last ? 'it' : 'them'} in ${me}’s ballot. A quorum is ${needed}.`,
    }),
    'not-needed': ({ me }) => ({
      did: `${me} did not need this Accepted.`,
      because: 'None of the slots that it names is still waiting for a majority.',
    }),
    'not-leading': ({ me, ballot }) => ({
      did: `${me} ignored the reply.`,
      because: `It is for ballot ${ballot}, and ${me} no longer leads with that ballot.`,
    }),
    learned: ({ me, from, last }) => ({
      did: `${me} learned the chosen values up to slot ${last}.`,
      because: `The leader ${from} says that they are chosen, and ${me} has already accepted them in ${from}’s ballot.`,
    }),
    'slots-missing': ({ me, from, first, last, ballot, accepted }) => ({
      did: `${me} has to fetch ${formatSlots(first, last)}, which ${from} says ${first === last ? 'is' : 'are'} chosen.`,
      because:
        accepted === null
          ? `${me} has accepted no value for slot ${first}.`
          : `${me}’s value for slot ${first} is from ballot ${accepted}, not ${ballot}, so it may not be the chosen one.`,
    }),
    'chosen-sent': ({ me, from, first, count }) =>
      count === 0
        ? { did: `${me} answered with no values.`, because: `${me} has not learned slot ${first} either.` }
        : {
            did: `${me} sent the chosen ${pluralize(count, 'value')} of ${formatSlots(first, first + count - 1)}.`,
            because: `${from} asked for the slots from ${first} on.`,
          },
    'fetch-too-far': ({ me, first, chosenIndex }) => ({
      did: `${me} ignored the request for the slots from ${first} on.`,
      because: describeLog(me, chosenIndex),
    }),
    'chosen-received': ({ me, from, first, last }) => ({
      did: `${me} learned ${formatSlots(first, last)}.`,
      because: `${from} has learned what is chosen there, and Paxos trusts its nodes.`,
    }),
    'already-learned': ({ me, chosenIndex }) => ({
      did: `${me} learned nothing new.`,
      because: `${describeLog(me, chosenIndex)} The message has no later slot.`,
    }),
    'already-leading': ({ me }) => ({
      did: `${me} ignored the answer to its earlier request.`,
      because: `${me} now leads, and learns values only by counting Accepted for its own ballot.`,
    }),
    'behind-gap': ({ me, slot, missing }) => ({
      did: `${me} can’t apply slot ${slot} yet.`,
      because: `Slot ${missing} comes first, and ${me} does not know it to be chosen.`,
    }),
    'would-leave-gap': ({ me, slot, missing }) => ({
      did: `${me} ignored the chosen values.`,
      because: `They start at slot ${slot}, and ${me} needs slot ${missing} first.`,
    }),
    'election-timeout': ({ me, wasPreparing }) => ({
      did: `${me} timed out.`,
      because: wasPreparing
        ? `${me} did not complete phase 1 of its last ballot in time.`
        : `${me} received nothing from a current leader before its timer ran out.`,
    }),
    'leader-followed': ({ me, from, ballot }) => ({
      did: `${me} now follows ${from}.`,
      because: `${from} leads with ballot ${ballot}, and ${me} has promised no higher one.`,
    }),
    heartbeat: ({ me, from }) => ({
      did: `${me} restarted its election timer.`,
      because: `The heartbeat shows that ${from} is running, and ${me} has promised no higher ballot.`,
    }),
    followed: ({ me, from }) => ({
      did: `${me} counted ${from} as still following it.`,
      because: `${from} answered a heartbeat of ${me}’s current ballot.`,
    }),
    'no-quorum': ({ me, responsive, needed }) => ({
      did: `${me} stopped leading.`,
      because: `Only ${formatCount(responsive, 'node')} answered lately, counting itself. A quorum is ${needed}.`,
    }),
    'pre-empted': ({ me, from, ballot, promised }) => ({
      did: `${me} stopped leading with ballot ${ballot}, to try a higher one.`,
      because: `${from} has promised ballot ${promised}, and so rejects ${ballot}.`,
    }),
    'refusal-awaits-timer': ({ me, from, ballot, promised }) => ({
      did: `${me} keeps waiting for promises for ballot ${ballot}.`,
      because: `${from} has promised ballot ${promised}, but ${me} is in phase 1, and retries only after its timeout.`,
    }),
    'no-higher-promise': ({ me, from, ballot }) => ({
      did: `${me} keeps its ballot ${ballot}.`,
      because: `${from} has promised no higher ballot. It refused only because it may still have to support another leader.`,
    }),
    'late-refusal': ({ me, ballot }) => ({
      did: `${me} ignored the rejection.`,
      because: `${me} is no longer working on ballot ${ballot}.`,
    }),
    'lease-granted': ({ me, ballot, holder }) => ({
      did: `${me} refused to promise ballot ${ballot}, although it has promised no higher one.`,
      because:
        holder === null
          ? `${me} has only just started or woken up, so a lease that it granted earlier may still last.`
          : `${me} supports ${holder} as the leader, and that support has not run out yet.`,
    }),
    'still-leading': ({ me, ballot }) => ({
      did: `${me} refused to promise ballot ${ballot}, although it has promised no higher one.`,
      because: `${me} is itself the leader.`,
    }),
    'lease-held': ({ me, client, leftMs }) => ({
      did: `${me} answers ${client === me ? 'its own client' : client}’s read without asking the others.`,
      because: `By ${me}’s own clock, its lease lasts another ${leftMs}\u00a0ms.`,
    }),
    'snapshot-sent': ({ me, from, first, index }) => ({
      did: `${me} sent its snapshot of the slots up to ${index}.`,
      because: `${from} asked for slot ${first}, which the snapshot has replaced in ${me}’s log.`,
    }),
    'snapshot-accepted': ({ me, index, chosenIndex }) => ({
      did: `${me} installs the snapshot.`,
      because: `It reaches slot ${index}. ${describeLog(me, chosenIndex)}`,
    }),
    'snapshot-in-progress': ({ me }) => ({
      did: `${me} ignored the message.`,
      because: `${me} is still busy with a snapshot.`,
    }),
    'promise-incomplete': ({ me, from, ballot }) => ({
      did: `${me} does not count ${from}’s promise for ballot ${ballot} yet.`,
      because: `${from} has more accepted values to report than fit in one message.`,
    }),
    'no-capacity': ({ me, slot, missing }) => ({
      did: `${me} did not accept slot ${slot} yet.`,
      because: `${me} has no space for it until it learns earlier slots, starting with slot ${missing}.`,
    }),
  },
});
