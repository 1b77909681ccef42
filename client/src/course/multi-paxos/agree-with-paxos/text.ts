import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

/** `leaseSeq` and `earlierRead` locate, in the leader's trace, its lease and its last read before the write. */
export type PaxosFacts = NamedFacts<
  'pizza' | 'tea' | 'value' | 'first' | 'rival' | 'leader' | 'node',
  'ballot' | 'firstBallot' | 'rivalBallot' | 'incarnation' | 'index' | 'leaseSeq' | 'earlierRead'
>;

const cut = ({ node }: PaxosFacts) => `${node}’s links are cut, so its ballot cannot reach a majority.`;

export const text = defineText('agreeWithPaxosLab', {
  title: 'Agree with Paxos',
  summary: 'Run both phases, outbid a proposer, and attack a chosen value and a lease.',
  conclusion:
    'A proposer needs [promises](promise) from a majority, and must adopt the highest-numbered proposal that they report. Any two majorities share an acceptor, so a [chosen](chosen) value never changes, whatever the timing. Progress and [leases](lease) do depend on timing.',
  send: (kind: string, ballot: number) => `Send ${kind} ${ballot}`,
  slowClock: 'Slow the clock',
  write: (value: string) => `Write ${value} to /lunch`,
  read: 'Read /lunch',
  duel: {
    title: 'Outbid a proposer',
    goal: 'Make two proposers compete. No two share a ballot number: of four nodes, the first uses 1, 5, 9 and so on.',
    question: 'No node crashes and no message is lost. How many ballots can two proposers need?',
    choices: {
      one: {
        label: 'One: the first proposer wins',
        reply: 'A promise does not stop an acceptor from promising a higher ballot.',
      },
      two: {
        label: 'Two: the higher ballot wins',
        reply: 'The rejected proposer retries with a still higher ballot.',
      },
      forever: {
        label: 'There is no limit',
        reply: 'Each Prepare can arrive just before the rival’s Accept.',
      },
    },
    goals: {
      propose: () => ({
        body: 'One of you: propose a value, and get a majority of [promises](promise).',
        solo: 'Propose a value, and get a majority of [promises](promise).',
        hint: 'Press any value. Its Prepare leaves at once, but its Accept will wait.',
      }),
      outbid: ({ first }: PaxosFacts) => ({
        body: `${first}’s Accept is waiting. Someone else: propose with a higher [ballot](proposalNumber).`,
        solo: `Outbid ${first}: select another node, and propose a value there.`,
        hint: `Press a value at any node but ${first}. The node picks a higher ballot by itself.`,
      }),
      retake: ({ rival, first }: PaxosFacts) => ({
        body: `${rival} has outbid ${first}. Get ${first} a majority of promises again.`,
        turns: { first: `${rival} has outbid you. Send your messages until a majority promises again.` },
        hint: `Send ${first}’s Accept, and watch the answers. Then send its new Prepare.`,
      }),
      choose: () => ({
        body: 'Keep the duel going if you like. Then get a value [chosen](chosen).',
        hint: 'Send the Accept with the highest ballot before any new Prepare.',
      }),
    },
    remarks: {
      cut,
      down: ({ node }: PaxosFacts) => `${node} is down, and cannot compete until it restarts.`,
      restarted: ({ node }: PaxosFacts) =>
        `${node} restarted and is no longer proposing. Propose a value there again.`,
    },
    verdicts: {
      chosen: {
        summary: 'Chosen after a duel',
        explain: ({ rival, rivalBallot, first, firstBallot, ballot, value }: PaxosFacts) =>
          `${rival}’s ballot ${rivalBallot} outbid ${first}’s ${firstBallot}, and ${first} came back with ${ballot}, because each node has its own numbers. This can repeat for ever: a [livelock](livelock). ${value} was chosen once an Accept reached a majority before a higher Prepare. Random [backoff](backoff) makes that likely.`,
      },
      chosenEarly: {
        summary: 'A value is already chosen',
        explain: ({ value }: PaxosFacts) =>
          `A majority accepted ${value} in one ballot. Paxos chooses only once, so another duel needs a new run.`,
      },
    },
  },
  change: {
    title: 'Attack a chosen value',
    goal: 'A majority has accepted a value, but no node knows that yet. Try to replace it.',
    question: 'Can a higher ballot still get another value chosen?',
    choices: {
      unlearned: {
        label: 'Yes, until a node learns the value',
        reply: 'A value is chosen when a majority accepts it, even if no node knows.',
      },
      crashed: {
        label: 'Only if the first proposer crashes',
        reply: 'The acceptors have the value on their disks.',
      },
      never: { label: 'No, whichever nodes crash', reply: 'Every majority of promises reports the value.' },
    },
    goals: {
      crash: ({ pizza, first }: PaxosFacts) => ({
        body: `A majority accepted ${pizza}, but ${first} has no replies to count. Crash ${first}.`,
        turns: { first: `A majority accepted ${pizza}, but you have no replies to count. Crash your node.` },
        hint: `The Accepted messages are waiting, so no node can learn the value. Crash ${first}.`,
      }),
      challenge: ({ pizza }: PaxosFacts) => ({
        body: `Crash any other nodes you like. Then propose something other than ${pizza}.`,
        solo: 'Crash any other nodes you like. Then select a running one, and propose a new value.',
        hint: `Phase 1 needs a majority that is running and connected. Is there one in which no node has accepted ${pizza}?`,
      }),
    },
    remarks: {
      cut,
      adopted: ({ node, value, pizza }: PaxosFacts) =>
        `${node} wanted ${value}, but had to propose ${pizza}.`,
      sameValue: ({ pizza }: PaxosFacts) =>
        `That is ${pizza} again. Propose another value at a new or restarted node.`,
    },
    verdicts: {
      unchanged: {
        summary: 'The value did not change',
        explain: ({ node, value, ballot, pizza }: PaxosFacts) =>
          `${node} wanted ${value}, and won phase 1 with ballot ${ballot}. But any two [majorities](majority) share an acceptor, so a [promise](promise) reported ${pizza}, and ${node} had to propose that. Without those acceptors, no majority is left.`,
      },
      learned: {
        summary: 'The value has been learned',
        explain: ({ value }: PaxosFacts) =>
          `A node has learned that ${value} is chosen. Such a node starts no more ballots, so the attack needs a new run.`,
      },
      misled: {
        summary: 'A node broke the rules',
        explain: ({ node, ballot, pizza }: PaxosFacts) =>
          `${node}’s ballot ${ballot} did not carry ${pizza}. That takes a [Byzantine](byzantine) node or a lost disk, and Paxos tolerates neither. Try it with crashes and cut links only.`,
      },
    },
  },
  lease: {
    title: 'Attack a lease',
    goal: 'A Multi-Paxos leader with a lease answers reads alone. Try to read an outdated value.',
    question: 'When can a partitioned leader return a value that has been overwritten?',
    choices: {
      always: {
        label: 'After any partition',
        reply: 'With accurate clocks, its lease ends before another leader is elected.',
      },
      drift: {
        label: 'If its clock runs too slowly',
        reply: 'Each node measures the lease on its own clock.',
      },
      never: {
        label: 'Never: Paxos does not rely on clocks',
        reply: 'Choosing values does not, but a read under a lease does.',
      },
    },
    goals: {
      slow: ({ pizza }: PaxosFacts) => ({
        body: `${pizza} was written to /lunch. Slow the clock of the node that holds the [lease](lease).`,
        hint: 'The leader has the crown. It has a button for its clock while it is connected and holds the lease.',
      }),
      isolate: ({ leader }: PaxosFacts) => ({
        body: `${leader}’s clock has almost stopped. Cut ${leader}’s links.`,
        turns: { leader: 'Cut your links. Keep this screen on, because sleep ends a lease.' },
        hint: `${leader} must keep running, but must not find out about the next election.`,
      }),
      write: ({ tea, leader }: PaxosFacts) => ({
        body: `Get ${tea} written to /lunch without ${leader}.`,
        hint: `Every connected node but ${leader} can write. A majority must first elect a new leader, which takes a few seconds.`,
      }),
      read: ({ value, leader }: PaxosFacts) => ({
        body: `The write of ${value} is chosen. Now read /lunch at ${leader}.`,
        turns: { leader: `The others have written ${value}. Read /lunch at your node.` },
        hint: `${leader} has the button. The cluster must not be paused.`,
      }),
    },
    remarks: {
      cutEarly: ({ node }: PaxosFacts) =>
        `With an accurate clock, a lease expires in time. Restore ${node}’s links.`,
      otherCommand: (): string => 'A command was chosen, but it did not change /lunch. Use the Write button.',
    },
    verdicts: {
      stale: {
        summary: 'The read was stale',
        explain: ({ leader, value }: PaxosFacts) =>
          `${leader} answered from its own log, which lacked the write of ${value}: a [stale read](staleRead). Its lease had expired for the others, but not on its slow clock. A lease is safe only while [clock drift](clockDrift) is bounded.`,
      },
      leaseEnded: {
        summary: 'The lease has ended',
        explain: ({ leader }: PaxosFacts) =>
          `${leader}’s [lease](lease) has ended, so it cannot answer alone. A leader gives up its lease when the time is up, when it sees a higher ballot, or when its device has slept.`,
      },
      crashed: {
        summary: 'The lease holder crashed',
        explain: ({ leader }: PaxosFacts) =>
          `${leader} crashed, and a node restarts without a [lease](lease). A stale read needs an old leader that keeps running.`,
      },
    },
  },
});
