import type { paxosRules } from '@quorate/protocols/paxos/rules.js';
import { defineText } from '../../ui/text/language.js';
import { formatCount } from '../../ui/text/sentence.js';
import { compareWithPromise } from '../common/ballot-phrases.en.js';
import type { BallotRulesText } from '../common/ballot-rule-book.js';

export const paxosRulesText = defineText<BallotRulesText<typeof paxosRules>>('paxosRules', {
  groups: { learning: 'Learning the value', progress: 'Making progress' },
  rules: {
    'send-prepare': {
      name: 'Prepare a new ballot',
      statement:
        'A proposer picks a ballot number above any that it has used, promised or been refused for. It sends the acceptors Prepare with that number, and no value.',
      prevents: 'It would otherwise propose without knowing what may already be chosen.',
    },
    promise: {
      name: 'Promise and report',
      statement:
        'Unless it has promised a higher ballot, an acceptor promises to reject all ballots below the Prepare’s. It reports the value that it accepted last, if any, with that value’s ballot.',
      prevents: 'A lower ballot could otherwise choose a value that the proposer does not know of.',
    },
    'adopt-accepted-value': {
      name: 'Adopt the accepted value',
      statement:
        'Of the values that the majority’s promises report, the proposer must propose the one with the highest ballot. Only if they report none may it propose its own.',
      prevents: 'A higher ballot could otherwise replace a value that is already chosen.',
    },
    'one-value-per-ballot': {
      name: 'One value per ballot',
      statement:
        'The proposer sends the acceptors Accept with its ballot and that value. It may send it again, but never with another value in the same ballot.',
      prevents: 'A later proposer could otherwise not tell which of the ballot’s values may be chosen.',
    },
    'keep-promise': {
      name: 'Keep the promise',
      statement:
        'An acceptor rejects an Accept whose ballot is below the highest that it has promised, whatever the value.',
      prevents: 'An old ballot and a new one could otherwise choose different values.',
    },
    accept: {
      name: 'Accept and notify',
      statement:
        'Unless it has promised a higher ballot, an acceptor accepts the value, even if it missed the Prepare or accepted another value before. Accepting also promises that ballot. It sends Accepted to every node.',
      prevents: 'If acceptors accepted only once, a split vote would last for ever.',
    },
    'learn-from-majority': {
      name: 'Chosen by a majority',
      statement:
        'A value is chosen once a majority of all acceptors has accepted it in the same ballot, even if no node knows that yet. A node learns it when it has Accepted from such a majority.',
      prevents:
        'A value that fewer have accepted, or a majority in different ballots, can still be replaced.',
    },
    'ask-for-value': {
      name: 'Ask for the chosen value',
      statement:
        'A node may also learn the value from a node that has learned it, so it asks from time to time. If a value stays accepted but not known to be chosen, a proposer starts a ballot to find out.',
      prevents: 'After lost messages or a crash, a node might otherwise never learn the value.',
    },
    'retry-higher': {
      name: 'Retry with a higher ballot',
      statement:
        'When an acceptor rejects its ballot, the proposer gives it up. After a random wait, unless the run has none, it starts again at phase 1 with a higher ballot. The paper instead elects one proposer.',
      prevents: 'Without the wait, two proposers can overtake each other for ever (livelock).',
    },
    'forward-values': {
      name: 'Pass values to a proposer',
      statement:
        'A node that is not a proposer sends its user’s value to one. A proposer keeps the first value that it is given.',
      prevents: 'Only the proposers’ users could otherwise suggest a value.',
    },
  },
  reasons: {
    'ballot-started': ({ me, ballot, highest }) => ({
      did: `${me} sent Prepare for ballot ${ballot}.`,
      because:
        highest === 0
          ? `${me} needs promises before it may propose a value, and ${ballot} is its first ballot number.`
          : `${me} needs promises for a ballot above ${highest}, and ${ballot} is the next number of its own.`,
    }),
    promised: ({ me, ballot, promised }) => ({
      did: `${me} promised ballot ${ballot}, and had no accepted value to report.`,
      because: compareWithPromise(me, ballot, promised),
    }),
    'value-reported': ({ me, ballot, promised, earlier, value }) => ({
      did: `${me} promised ballot ${ballot}, and reported that it accepted ${value} in ballot ${earlier}.`,
      because: compareWithPromise(me, ballot, promised),
    }),
    'promise-unsaved': ({ me, ballot }) => ({
      did: `${me} did not save its promise for ballot ${ballot}.`,
      because: `Saving promises is switched off. After a restart, ${me} can accept a lower ballot.`,
    }),
    'promise-repeated': ({ me, ballot }) => ({
      did: `${me} confirmed its promise for ballot ${ballot}.`,
      because: `${me} had already promised this ballot, and no higher one since.`,
    }),
    'value-adopted': ({ me, value, earlier }) => ({
      did: `${me} had to propose ${value}.`,
      because: `A promise reports it as accepted in ballot ${earlier}, the highest reported, so it may already be chosen.`,
    }),
    'value-free': ({ me, value }) => ({
      did: `${me} was free to propose ${value}.`,
      because: 'None of the quorum’s promises reports an accepted value.',
    }),
    'reports-unchecked': ({ me, value, reported, earlier }) => ({
      did: `${me} proposed ${value} without looking at the reports.`,
      because: `This rule is switched off. It would require ${reported}, accepted in ballot ${earlier}.`,
    }),
    'accept-too-low': ({ me, ballot, promised }) => ({
      did: `${me} refused to accept the value of ballot ${ballot}.`,
      because: `${me} has promised ballot ${promised}, which is higher.`,
    }),
    'promise-broken': ({ me, ballot, promised, value }) => ({
      did: `${me} accepted ${value} in ballot ${ballot}, and broke its promise.`,
      because: `This rule is switched off. ${me} had promised to reject ballots below ${promised}.`,
    }),
    accepted: ({ me, ballot, promised, value }) => ({
      did: `${me} accepted ${value} in ballot ${ballot}.`,
      because: compareWithPromise(me, ballot, promised),
    }),
    'accept-repeated': ({ me, ballot }) => ({
      did: `${me} sent Accepted again, and changed nothing.`,
      because: `${me} had already accepted a value in ballot ${ballot}.`,
    }),
    'too-few-votes': ({ me, ballot, value, votes, needed }) => ({
      did: `${me} can’t tell yet whether ${value} is chosen.`,
      because: `${me} knows of ${formatCount(votes, 'acceptor')} with that value in ballot ${ballot}. A quorum is ${needed}.`,
    }),
    chosen: ({ me, ballot, value, votes, needed }) => ({
      did: `${me} learned that ${value} is chosen.`,
      because: `${formatCount(votes, 'acceptor')} accepted it in ballot ${ballot}. A quorum is ${needed}.`,
    }),
    'old-acceptance': ({ me, from, ballot, known }) => ({
      did: `${me} did not count this Accepted.`,
      because:
        known === ballot
          ? `${me} has already counted ${from === me ? 'itself' : from} for ballot ${ballot}.`
          : `It is for ballot ${ballot}, and ${from} has since accepted a value in ballot ${known}.`,
    }),
    'already-learned': ({ me }) => ({
      did: `${me} learned nothing new.`,
      because: `${me} already knows a chosen value, and keeps it.`,
    }),
    'chosen-sent': ({ me, from, value }) => ({
      did: `${me} answered that ${value} is chosen.`,
      because: `${me} has learned it, and ${from}’s message shows that ${from} had not.`,
    }),
    'nothing-learned': ({ me, accepted }) => ({
      did:
        accepted === null
          ? `${me} did not answer.`
          : `${me} answered only with what it accepted in ballot ${accepted}.`,
      because: `${me} knows of no chosen value${accepted === null ? ', and has accepted none' : ''}.`,
    }),
    'chosen-received': ({ me, from, value }) => ({
      did: `${me} learned that ${value} is chosen.`,
      because: `${from} says that it has learned this value, and Paxos trusts its nodes.`,
    }),
    'still-undecided': ({ me }) => ({
      did: `${me} tries to finish the decision itself.`,
      because: `${me} has known of an accepted value for a while, but not whether it is chosen. The value’s proposer may have crashed.`,
    }),
    'pre-empted': ({ me, from, ballot, promised }) => ({
      did: `${me} gave up ballot ${ballot}.`,
      because: `${from === me ? `${me} itself` : from} rejected it, having promised ballot ${promised}.`,
    }),
    'late-refusal': ({ me, ballot }) => ({
      did: `${me} ignored the rejection.`,
      because: `${me} is no longer working on ballot ${ballot}.`,
    }),
    'backoff-over': ({ me, promised }) => ({
      did: `${me} tries again.`,
      because: `Its last ballot lost to ballot ${promised}, and its random wait is over.`,
    }),
    'value-taken': ({ me, from, value }) => ({
      did: `${me} will propose ${value}, unless it must adopt another value.`,
      because: `${from} is not a proposer, and ${me} had no value to propose yet.`,
    }),
    'has-value': ({ me, value }) => ({
      did: `${me} took no new value from the message.`,
      because: `${me} already has ${value} to propose.`,
    }),
  },
});
