import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

/** `command` is the one to submit next, and `tolerated` is the largest minority of the `count` nodes. */
export type RaftFacts = NamedFacts<
  'pizza' | 'tea' | 'bulgogi' | 'command' | 'leader' | 'oldLeader',
  'tries' | 'count' | 'majority' | 'tolerated' | 'term' | 'oldTerm'
> & { readonly down: readonly string[] };

export const text = defineText('crashRaftLab', {
  title: 'Crash Raft',
  summary: 'Close tabs and cut links to find out what your Raft cluster survives.',
  conclusion:
    'Raft commits a command once a [majority](majority) has stored it, and a leader needs a majority of the votes. Any two majorities share a node, so a committed command survives crashes, partitions and elections. Without a majority, Raft waits.',
  commit: {
    title: 'Commit a command',
    goal: 'Submit one command at the leader, and one at a follower.',
    question: 'What happens to a command that is submitted on a follower’s tab?',
    choices: {
      itself: {
        label: 'The follower replicates it',
        reply: 'Entries flow only from the leader to the followers.',
      },
      viaLeader: {
        label: 'It goes to the leader first',
        reply: 'Only the leader assigns positions in the log.',
      },
      election: { label: 'The follower starts an election', reply: 'Only a timeout starts an election.' },
    },
    steps: {
      atLeader: ({ pizza }: RaftFacts) => ({
        body: `The [leader](leader) has the crown. When its owner submits ${pizza}, watch the logs.`,
        turns: { submit: `You are the [leader](leader). Submit ${pizza}.` },
        hint: 'The leader sends heartbeats to all the others. Only its screen has a Submit button.',
      }),
      atFollower: ({ pizza, tea, leader }: RaftFacts) => ({
        body: `${pizza} is [committed](commit). Now a [follower](follower) submits ${tea}. Watch where it goes.`,
        turns: { submit: `You are a [follower](follower). Submit ${tea}, and watch where it goes.` },
        hint: `Everyone except ${leader} has a Submit button now.`,
      }),
    },
    verdicts: {
      committed: {
        summary: 'Both commands committed',
        explain: ({ majority, count }: RaftFacts) =>
          `Wherever it was submitted, each command went to the leader at that time, which copied it to the followers. Each was committed once a [majority](majority), ${majority} of ${count} nodes, had stored it. This is log replication.`,
      },
    },
  },
  failover: {
    title: 'Force an election',
    goal: 'Get a new leader by closing one tab.',
    question: 'Which node becomes the next leader?',
    choices: {
      deputy: {
        label: 'The one that the old leader chose',
        reply: 'A crash comes without warning, so the leader chooses nobody.',
      },
      order: {
        label: 'The next one in a fixed order',
        reply: 'PBFT takes turns. Raft uses random timeouts.',
      },
      timeout: {
        label: 'Usually the first one to time out',
        reply: 'It requests votes first, and wins if its log is up to date.',
      },
    },
    steps: {
      close: ({ oldLeader }: RaftFacts) => ({
        body: 'Whose crash forces an election? Agree on one tab, and close it.',
        hint: `Followers start an election when the heartbeats from ${oldLeader} stop.`,
      }),
      elect: ({ majority }: RaftFacts) => ({
        body: 'The [heartbeats](heartbeat) have stopped. Watch the rings: each is an [election timeout](electionTimeout).',
        hint: `An election needs ${majority} running nodes. Reopen a tab.`,
      }),
      submit: ({ leader, term, tea }: RaftFacts) => ({
        body: `${leader} has won [term](term) ${term}. Can the cluster still commit ${tea}?`,
        turns: {
          submit: `[Term](term) ${term} has a leader. Submit ${tea} to check that the cluster still works.`,
        },
      }),
    },
    verdicts: {
      elected: {
        summary: 'A new leader took over',
        explain: ({ oldLeader, leader, pizza, term, oldTerm }: RaftFacts) =>
          `Without heartbeats from ${oldLeader}, a follower timed out, became a [candidate](candidate) and won a majority of the votes.${term > oldTerm + 1 ? ` The term rose to ${term}, because every further timeout starts another election, as after a [split vote](splitVote).` : ''} The round ended with ${leader} as the leader. The committed command ${pizza} was kept. This is leader election.`,
      },
      followerClosed: {
        summary: 'A follower crashed, so no election',
        explain: ({ down }: RaftFacts) =>
          `You crashed ${down.join(', ')}, but not the leader. The leader’s [heartbeats](heartbeat) still arrived, so no follower timed out.`,
      },
    },
  },
  majority: {
    title: 'Find the limit',
    goal: 'Close as many tabs as you can while commands still commit.',
    question: 'How many nodes can be down while commands still commit?',
    choices: {
      minority: { label: 'Fewer than half', reply: 'Tolerating f crashes takes 2f + 1 nodes.' },
      half: {
        label: 'Half, rounded up',
        reply: 'The rest must be more than half, or two halves could commit different commands.',
      },
      allButOne: {
        label: 'All except the leader',
        reply: 'A leader cannot tell crashed followers from partitioned ones that have a new leader.',
      },
    },
    steps: {
      tryFirst: ({ count, command }: RaftFacts) => ({
        body: `Close as many of your ${count} tabs as you think the cluster survives. Then submit ${command} to test it.`,
        hint: 'More than half of all nodes must store a command.',
      }),
      tryMore: ({ down, count, command, majority }: RaftFacts) => ({
        body: `That committed with ${down.length} of ${count} nodes down. Close more tabs, then submit ${command}.`,
        hint: `Keep exactly ${majority} tabs open.`,
      }),
      oneMore: ({ tolerated, count, bulgogi }: RaftFacts) => ({
        body: `That committed with ${tolerated} of ${count} nodes down. Close one more tab, then submit ${bulgogi}.`,
        turns: { submit: `One more node is down. Submit ${bulgogi}.` },
        hint: `The Submit button appears when ${tolerated + 1} tabs are closed at once.`,
      }),
      stalled: ({ bulgogi, majority }: RaftFacts) => ({
        body: `${bulgogi} has no [quorum](quorum). What is the least that you can do to get it committed?`,
        hint: `Reopen tabs until ${majority} nodes are running.`,
      }),
    },
    verdicts: {
      found: {
        summary: 'A majority must be up',
        explain: ({ tolerated, count, bulgogi, majority }: RaftFacts) =>
          `Commands committed with ${tolerated} of ${count} nodes down. With more down, ${bulgogi} had to wait until a [majority](majority) of ${majority} was back. Without a [quorum](quorum), Raft stops and stays safe.`,
      },
      tooMany: {
        summary: 'Too many nodes were down',
        explain: ({ down, count }: RaftFacts) =>
          `With ${down.length} of ${count} nodes down, nothing can commit. A [quorum](quorum) is counted among all nodes, including those that have crashed.`,
      },
    },
  },
  twoLeaders: {
    title: 'Two leaders',
    goal: 'Get two leaders at once, and give each a different command.',
    question: 'Two leaders each append an entry. What happens to the older leader’s entry?',
    choices: {
      merged: {
        label: 'The two logs are merged',
        reply: 'Raft never merges logs. Followers copy the current leader’s log.',
      },
      overwritten: {
        label: 'It is overwritten',
        reply: 'It was never committed, so no client was told that it had succeeded.',
      },
      both: {
        label: 'It commits, and the logs disagree',
        reply: 'Only one of the leaders can reach a majority.',
      },
    },
    steps: {
      cut: ({ oldLeader }: RaftFacts) => ({
        body: 'Who must cut their links to get two leaders at once? Agree on one of you.',
        hint: `${oldLeader} stays a leader until it receives a higher term.`,
      }),
      elect: ({ oldLeader, majority }: RaftFacts) => ({
        body: `${oldLeader} is alone in a [partition](partition). To the others, that looks like a crash.`,
        hint: `An election needs ${majority} nodes that are running and connected.`,
      }),
      submit: ({ oldLeader, oldTerm, leader, term, tea, bulgogi }: RaftFacts) => ({
        body: `${oldLeader} leads [term](term) ${oldTerm}, and ${leader} leads term ${term}. Each side submits a command.`,
        turns: {
          [`submit ${oldLeader}`]: `You still lead [term](term) ${oldTerm}, but ${leader} leads term ${term}. Submit ${tea}.`,
          submit: `Your side has a new leader in [term](term) ${term}. Submit ${bulgogi}.`,
        },
        hint: `${oldLeader} submits ${tea}, and anyone else submits ${bulgogi}.`,
      }),
      heal: ({ tea, oldLeader }: RaftFacts) => ({
        body: `${tea} is only in ${oldLeader}’s log. Watch that entry when ${oldLeader} reconnects.`,
        turns: {
          [`reconnect ${oldLeader}`]: `${tea} is only in your log. Restore your links, and watch that entry.`,
        },
      }),
    },
    verdicts: {
      overwritten: {
        summary: 'The uncommitted entry was overwritten',
        explain: ({ oldLeader, tea }: RaftFacts) =>
          `${oldLeader} received a higher [term](term) and stepped down. Its uncommitted entry ${tea} conflicted with the new leader’s log, and was overwritten. The client has to retry ${tea} as a new entry.`,
      },
      followerCut: {
        summary: 'A lone follower cannot be elected',
        explain: ({ majority }: RaftFacts) =>
          `You cut a follower’s links. It can get only its own vote, and a leader needs ${majority}. The second leader has to come from the side with the [majority](majority).`,
      },
      steppedDown: {
        summary: 'The first leader stepped down',
        explain: ({ oldLeader, oldTerm }: RaftFacts) =>
          `${oldLeader} no longer leads [term](term) ${oldTerm}. A leader becomes a follower when it restarts or receives a higher term, which one slow tab can cause.`,
      },
      leaderCrashed: {
        summary: 'The first leader crashed',
        explain: ({ oldLeader }: RaftFacts) =>
          `${oldLeader} crashed, and a node always restarts as a [follower](follower). To get two leaders, keep the first one running.`,
      },
    },
  },
  outage: {
    title: 'Close every tab',
    goal: 'Close every tab, reopen them, and check what survived.',
    question: 'What survives if every node crashes?',
    choices: {
      log: {
        label: 'The log, but not the leader’s role',
        reply: 'The term, the vote and the log are on disk. The role is not.',
      },
      everything: {
        label: 'The log and the leader’s role',
        reply: 'Every node restarts as a follower, so even the old leader needs a new election.',
      },
      nothing: {
        label: 'Nothing',
        reply: 'A node writes each entry to disk before it acknowledges the entry.',
      },
    },
    steps: {
      closeAll: ({ pizza }: RaftFacts) => ({
        body: 'Messages are held until every node has crashed once.',
        turns: {
          crash: `${pizza} is committed. Close your tab, and then reopen it.`,
          restart: 'Your node has crashed. Restart it.',
        },
        hint: 'Whoever still sees the crash button has not crashed yet.',
      }),
      reopen: ({ pizza, majority }: RaftFacts) => ({
        body: `Every node has lost its memory. Bring them all back, and look for ${pizza}.`,
        turns: { restart: `Restart your node, and look for ${pizza}.` },
        hint: `An election needs ${majority} running nodes.`,
      }),
      stragglers: ({ leader }: RaftFacts) => ({
        body: `A majority is back, and has elected ${leader}. Bring back the other nodes too.`,
        turns: { restart: 'A majority is back. Restart your node too.' },
      }),
    },
    verdicts: {
      survived: {
        summary: 'The committed command survived',
        explain: ({ leader, term, pizza }: RaftFacts) =>
          `Each node read its [persistent state](persistentState) from its own device, and restarted as a follower. ${leader} won term ${term}, and the nodes applied ${pizza} again. This is crash recovery.`,
      },
    },
  },
});
