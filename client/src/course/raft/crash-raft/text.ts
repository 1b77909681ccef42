import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

/** `tolerated` is the largest minority of the `count` nodes. `pizza` is committed during the set-up. */
export type RaftFacts = NamedFacts<
  'pizza' | 'command' | 'node' | 'leader' | 'oldLeader',
  'count' | 'majority' | 'tolerated' | 'reached' | 'index' | 'term' | 'oldTerm'
> & { readonly down: readonly string[] };

const followerRemarks = {
  followerDown: ({ node, leader }: RaftFacts) =>
    `${node} is down, but ${leader} still sends heartbeats to the rest.`,
  followerCut: ({ node, majority }: RaftFacts) =>
    `${node} is cut off and can get only its own vote. A leader needs ${majority}.`,
};

export const text = defineText('crashRaftLab', {
  title: 'Crash Raft',
  summary: 'Close tabs and cut links to find out what your Raft cluster survives.',
  conclusion:
    'A leader commits an entry of its own term once a [majority](majority) has stored it, and an election needs a majority of the votes. Any two majorities share a node, so a committed command survives crashes, partitions and elections. Without a majority, Raft waits.',
  failover: {
    title: 'Force an election',
    goal: 'Get a new leader elected.',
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
    goals: {
      elect: ({ oldLeader, majority }: RaftFacts) => ({
        body: 'Get a new [leader](leader) elected. Whose tab has to close?',
        solo: 'Get a new [leader](leader) elected. Which node has to crash?',
        hint: `A follower starts an election when its ring runs out, and each heartbeat resets the ring. Crash ${oldLeader}, and keep ${majority} nodes running.`,
      }),
      commit: ({ leader, term, majority }: RaftFacts) => ({
        body: `${leader} won [term](term) ${term}. Now get another command committed.`,
        hint: `Submit any value. It needs ${majority} nodes that are running and connected.`,
      }),
    },
    remarks: followerRemarks,
    verdicts: {
      elected: {
        summary: 'A new leader took over',
        explain: ({ leader, term, pizza, command }: RaftFacts) =>
          `${leader} became a [candidate](candidate) and won a majority of the votes in term ${term}. The log kept ${pizza}, and ${command} committed after it.`,
      },
    },
  },
  majority: {
    title: 'Find the limit',
    goal: 'Find out how many nodes the cluster can lose.',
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
    goals: {
      survive: ({ majority }: RaftFacts) => ({
        body: 'Commit a command with as many tabs closed as possible.',
        solo: 'Commit a command with as many nodes down as possible.',
        hint: `Keep exactly ${majority} nodes running, and submit a value.`,
      }),
      stall: ({ tolerated, count, down }: RaftFacts) => ({
        body: `That committed without ${tolerated} of the ${count} nodes. Crash one more, and submit again.`,
        hint: `Leave ${down.join(', ')} down, crash another node, and submit at one that is left.`,
      }),
      recover: ({ node, majority }: RaftFacts) => ({
        body: `${node} could reach no [quorum](quorum). Do the least that gets a command committed.`,
        hint: `Restart nodes until ${majority} are running. If nothing commits, submit again.`,
      }),
    },
    remarks: {
      tooFew: ({ command }: RaftFacts) =>
        `${command} committed, and the cluster can lose more nodes than this.`,
    },
    verdicts: {
      reconfigured: {
        summary: 'The voters have changed',
        explain: ({ count }: RaftFacts) =>
          `Removing a voter changes what counts as a [majority](majority), and a crash does not. In the new run, keep all ${count} voters.`,
      },
      found: {
        summary: 'A majority must be up',
        explain: ({ leader, command, down, reached, count, node, majority }: RaftFacts) =>
          `${leader} committed ${command} while it could not reach ${down.join(', ')}. With ${reached} of ${count} nodes on its side, ${node} had to wait: a [majority](majority) is ${majority}, however many are down.`,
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
    goals: {
      split: () => ({
        body: 'Get two leaders at once. Whose links have to be cut?',
        hint: 'A leader stays one until it receives a higher term. Cut its links, and keep the others connected.',
      }),
      conflict: () => ({
        body: 'Submit a different command on each side of the [partition](partition).',
        hint: 'Submit one value at the leader that is cut off, and another at any other node.',
      }),
      heal: ({ index, node }: RaftFacts) => ({
        body: `Index ${index} has two different entries. Restore the links, and watch ${node}’s log.`,
        hint: 'Restart every node that is down, and restore every link.',
      }),
    },
    remarks: {
      ...followerRemarks,
      crashed: ({ node }: RaftFacts) =>
        `${node} is down and will restart as a follower. Two leaders must both run.`,
      healed: (): string => 'Without a partition, the older leader steps down. Cut off the leader again.',
    },
    verdicts: {
      overwritten: {
        summary: 'The uncommitted entry was overwritten',
        explain: ({ node, command, index, oldTerm }: RaftFacts) =>
          `${node} stored ${command} at index ${index} in [term](term) ${oldTerm}, but it never committed there. A later leader overwrote it. If ${command} reappears, its client has retried.`,
      },
    },
  },
  outage: {
    title: 'Crash every node',
    goal: 'Crash every node, restart them, and check what survived.',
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
    goals: {
      closeAll: ({ pizza }: RaftFacts) => ({
        body: `${pizza} is committed. Everyone: close your tab and reopen it, or press Crash.`,
        solo: `${pizza} is committed. Crash every node.`,
        hint: 'Every node has to crash once, in any order. Select a node to crash it.',
      }),
      recover: ({ pizza, majority }: RaftFacts) => ({
        body: `Every node has lost its memory. Bring them back, and look for ${pizza}.`,
        hint: `An election needs ${majority} nodes that are running and connected.`,
      }),
    },
    remarks: {
      held: ({ down, count }: RaftFacts) =>
        `Messages are held until every node has crashed: ${down.length} of ${count} so far.`,
    },
    verdicts: {
      survived: {
        summary: 'The committed command survived',
        explain: ({ leader, term, pizza }: RaftFacts) =>
          `A restarted node reads its [persistent state](persistentState) from its own disk, and begins as a follower. ${leader} won term ${term}, and ${pizza} was applied again.`,
      },
    },
  },
});
