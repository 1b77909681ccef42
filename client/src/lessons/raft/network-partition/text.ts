import { defineText } from '../../../ui/text/language.js';
import type { NamedFacts } from '../../lesson.js';

export const text = defineText('networkPartitionLesson', {
  title: 'Network partition',
  summary: 'Two leaders in different terms, a minority and a majority, and logs that conflict.',
  source: 'Raft paper, sections 5.1 and 5.3',
  keyTerms: {
    twoLeaders: ['Network partition'],
    overwritten: ['Overwritten entry'],
  },
  steps: {
    partition: ({ oldLeader, follower }: NamedFacts<'oldLeader' | 'follower'>) => ({
      body: `A [network partition](partition) separates the [leader](leader), ${oldLeader}, and ${follower} from the other three nodes. No node has crashed, but no message crosses between the two groups, not even a [heartbeat](heartbeat).`,
    }),
    twoLeaders: ({
      oldLeader,
      newLeader,
      oldTerm,
      newTerm,
    }: NamedFacts<'oldLeader' | 'newLeader', 'oldTerm' | 'newTerm'>) => ({
      body: `${newLeader} timed out and won [term](term) ${newTerm}, because three nodes are a [majority](majority). ${oldLeader} has received nothing from that term, and still acts as the leader of term ${oldTerm}. Raft allows two leaders at once, provided that their terms differ.`,
    }),
    minority: ({
      oldLeader,
      follower,
      tea,
      index,
    }: NamedFacts<'oldLeader' | 'follower' | 'tea', 'index'>) => ({
      body: `A client submitted ${tea} to ${oldLeader}, which appended it at index ${index} and replicated it to ${follower}. Two copies are not a majority, so ${oldLeader} cannot [commit](commit) the entry, and the client gets no answer.`,
    }),
    predict: ({ newLeader, tea, bulgogi, index }: NamedFacts<'newLeader' | 'tea' | 'bulgogi', 'index'>) => ({
      body: `${newLeader} committed an empty [no-op](noOp) when elected, and then ${bulgogi}. The logs differ from index ${index} on. Next, the network heals.`,
      question: `What happens to the entry ${tea} at index ${index}?`,
      choices: {
        committed: {
          label: 'The other three store it at that index and commit it.',
          reply: 'The other three reject AppendEntries from an older term.',
        },
        overwritten: {
          label: `It is deleted and replaced by ${newLeader}’s entry.`,
          reply: 'Where a follower’s log conflicts with the leader’s, the leader’s log wins.',
        },
        merged: {
          label: `${newLeader} fetches it and merges the two logs.`,
          reply: 'Raft never merges logs. Entries flow only from the leader to its followers.',
        },
      },
    }),
    overwritten: ({
      oldLeader,
      newLeader,
      follower,
      tea,
      newTerm,
      index,
    }: NamedFacts<'oldLeader' | 'newLeader' | 'follower' | 'tea', 'newTerm' | 'index'>) => ({
      body: `${oldLeader} received a message from term ${newTerm} and stepped down. In ${newLeader}’s [AppendEntries](appendEntries), the entry at index ${index} had a different term, so ${follower} and ${oldLeader} deleted ${tea} and stored ${newLeader}’s entries. That is safe: ${tea} was never committed, and no client was told that it was.`,
    }),
    retry: ({ newLeader, tea, index }: NamedFacts<'newLeader' | 'tea', 'index'>) => ({
      headline: 'The client’s retry is committed.',
      body: `The client still had no result, so it retried: it sent ${tea} again, this time to ${newLeader}. That created a new entry at index ${index}, which is now committed. Raft did not restore the old entry. Without the retry, the command would be gone.`,
    }),
    conclusion: () => ({
      headline: 'Only the majority could commit.',
      body: 'There were two leaders, but never in the same term, and no two nodes applied different entries at the same index. During a partition, only a group with a majority can commit. The minority becomes unavailable instead of inconsistent.',
    }),
  },
});
