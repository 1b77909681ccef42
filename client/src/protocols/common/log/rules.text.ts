import type { clientRules } from '@quorate/protocols/common/client/rules.js';
import { defineText } from '../../../ui/text/language.js';
import { formatCount, pluralize } from '../../../ui/text/sentence.js';
import type { RulesText } from '../../rule-book.js';

/** The rules for clients' requests under Raft, Multi-Paxos and ZAB. */
export const clientRulesText = defineText<RulesText<typeof clientRules>>('clientRules', {
  groups: { clients: 'Clients', safeguards: 'Quorate’s safeguards' },
  rules: {
    'find-leader': {
      name: 'Only the leader takes requests',
      statement:
        'Another node passes a request on to the leader that it knows. If it cannot, the client tries again.',
      prevents: 'Two nodes could otherwise put commands in different orders.',
    },
    'answer-when-applied': {
      name: 'Answer after committing',
      statement: 'The leader answers a command only after it has been committed and applied.',
      prevents: 'A client could otherwise rely on a command that is later overwritten.',
    },
    deduplication: {
      name: 'Execute each command once',
      statement:
        'A client numbers its commands. A command with a number that has been executed gets the earlier result, and is not executed again.',
      prevents: 'A retry after a lost answer would otherwise take effect twice.',
    },
    'confirm-reads': {
      name: 'Confirm before reading',
      statement:
        'A new leader first learns all that earlier leaders committed (in Raft, by committing an entry of its term). For each read, it notes its commit index, has a majority confirm afresh that it leads, and answers once it has applied that much.',
      prevents: 'A leader that has been replaced without knowing would otherwise return an old value.',
    },
    'limit-requests': {
      name: 'Limit the backlog',
      statement:
        'A leader that has too many unanswered requests, or is handing over its leadership, asks the client to try again later.',
      prevents: 'One client could otherwise fill the leader’s memory.',
    },
    'check-messages': {
      name: 'Ignore impossible messages',
      statement:
        'A node ignores a message that its sender may not send, or whose number is billions ahead of its own.',
      prevents: 'One modified tab could otherwise pose as another, or use up all the numbers.',
    },
  },
  reasons: {
    'request-forwarded': ({ me, leader }) => ({
      did: `${me} passed the request on to ${leader}.`,
      because: `${me} is not the leader, and follows ${leader}.`,
    }),
    'request-returned': ({ me, leader }) => ({
      did: `${me} asked the client to try again.`,
      because:
        leader === null
          ? `${me} knows of no leader that can take the request.`
          : `${me} is not the leader, and may not pass this request on to ${leader}.`,
    }),
    'retry-advised': ({ me, from, leader }) => ({
      did: `${me}’s client will send its request again.`,
      because: `${from} could not complete it, and ${leader === null ? 'knows of no leader' : `names ${leader} as the leader`}.`,
    }),
    'servers-received': ({ me, from }) => ({
      did: `${me}’s client received a list of the servers.`,
      because: `${from} knows of a change of members that the client’s request did not mention.`,
    }),
    'commands-accepted': ({ me, count }) => ({
      did: `${me} proposed ${count === 1 ? 'the command' : `${count} commands`} to the others.`,
      because: `${me} is the leader. The client gets no answer until ${pluralize(count, 'it is', 'they are')} committed.`,
    }),
    'results-received': ({ me, from, count }) => ({
      did: `${me}’s client has ${count === 1 ? 'its answer' : `${count} answers`}.`,
      because: `${from} has finished with the ${pluralize(count, 'request')}, so the client stops retrying.`,
    }),
    'late-response': ({ me }) => ({
      did: `${me}’s client ignored the response.`,
      because: 'It is not waiting for any request that the response names.',
    }),
    'request-repeated': ({ me, client }) => ({
      did: `${me} did not propose the command again.`,
      because: `${me} already has ${client}’s request with this number.`,
    }),
    'read-held': ({ me, client, confirmed, needed }) => ({
      did: `${me} holds ${client}’s read.`,
      because:
        needed === null
          ? `The old and the new majority must both confirm that ${me} still leads. So far, ${confirmed} ${pluralize(confirmed, 'node has', 'nodes have')}.`
          : `A quorum must confirm that ${me} still leads: ${confirmed} of the ${needed} needed, counting itself.`,
    }),
    'read-awaits-commit': ({ me, client }) => ({
      did: `${me} holds ${client}’s read.`,
      because: `${me} is a new leader, and does not know yet how much its predecessors committed.`,
    }),
    'read-confirmed': ({ me, client, confirmed }) => ({
      did: `${me} can answer ${client}’s read.`,
      because: `A quorum has confirmed that ${me} still leads: ${formatCount(confirmed, 'node')}, counting itself.`,
    }),
    'requests-postponed': ({ me, count }) => ({
      did: `${me} asked the client to send ${formatCount(count, 'request')} again later.`,
      because: `${me} can’t take more right now.`,
    }),
    'not-permitted': ({ me, from }) => ({
      did: `${me} ignored ${from}’s message.`,
      because: `${from} may not send it to ${me}.`,
    }),
    'counter-too-high': ({ me, from, counter, own }) => ({
      did: `${me} ignored ${from}’s message.`,
      because: `Its number ${counter} is implausibly far ahead of ${me}’s ${own}.`,
    }),
  },
});
