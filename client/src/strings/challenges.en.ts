import { pluralize } from '../ui/text/sentence.js';

/**
 * The text of one challenge. `cast` holds the display-ready names of the nodes involved, in the order that
 * the challenge defines.
 */
export type ChallengeText = {
  readonly goal: (cast: readonly string[]) => string;
  /** Describes the starting situation. */
  readonly now: (cast: readonly string[]) => string;
  readonly moves: { readonly [move: string]: (cast: readonly string[]) => string };
  /**
   * Explains each possible result of an attempt at the challenge. `others` holds the names of any other nodes
   * that the explanation mentions.
   */
  readonly reasons: {
    readonly [reason: string]: (cast: readonly string[], others: readonly string[]) => string;
  };
  readonly hint: (cast: readonly string[]) => string;
};

/** English text for the challenges, in which the learner must reach a goal in a simulated cluster. */
export const challengesEn = {
  title: 'Challenges',
  goal: 'Goal',
  moves: 'Actions',
  done: 'Your actions',
  delivered: 'Commands executed by each node, in order',
  nothingDone: 'none yet',
  watch: 'Watch what happens.',
  solved: 'Solved.',
  lost: 'The goal can no longer be reached.',
  undo: 'Undo',
  again: 'Start over',
  next: 'Next',
  hint: 'Hint',
  save: 'Save offline copy',
  saveTitle: 'A single file that opens on any computer, without a network',
  problems: {
    damaged: 'This line is incomplete or damaged. Ask for it again.',
    mismatch: 'Could not be verified. The line may have been damaged in transit: ask for it again.',
    error: 'Quorate failed to replay this line. Ask for a shorter solution.',
    homework: 'This answers homework set from a live run. Check it in the homework file that you saved.',
    otherVersion: 'Another version of Quorate wrote this line. Check it with that version.',
  },
  omitted: (count: number) =>
    `Too many lines: ${count} ${pluralize(count, 'is', 'are')} not shown. Paste the text in smaller parts.`,
  line: 'Send this line to your teacher',
  tooLong: 'Too many actions. Start over.',
  isGone: 'The server is offline, so this page can’t be reloaded. Open your offline copy instead.',
  handIn: 'Hand in',
  handInFirst: 'First explain why it worked.',
  clusterOf: (name: string) => `${name}’s cluster`,
  otherName: 'Change name',
  nameFirst: 'Enter your name.',
  playAs: 'Start',
  nameHint: 'Needed to hand in answers: each name gets its own arrangement of nodes.',
  ownFirst: 'To hand it in, solve it under your own name.',
  showTurn: 'See what happened',
  why: 'Why did it work? One sentence',
  copy: 'Copy',
  answers: 'Check answers',
  answersTitle: 'For teachers: all answers in one table',
  paste: 'Paste all the lines that your students sent:',
  columns: ['Name', 'Challenge', 'Result', 'Why it worked'],
  isSolved: 'solved',
  playground: 'Playground',
  simulatedRoom: 'Simulated room',
  simulatedRoomText: 'The other tabs are simulated, and you control them all from here.',
  tabs: 'Tabs',
  tabsRange: (most: number) => `Enter a number from 1 to ${most}.`,
  toChallenges: 'Challenges',
  playgroundTitle: 'Experiment freely with a simulated cluster',
  number: (n: number, of: number) => `Challenge ${n} of ${of}`,
  titles: {
    partialBroadcast: 'Partial delivery',
    underdogElection: 'The slowest node wins',
    splitVote: 'Split vote',
    lostEntry: 'A lost entry',
    rescuedEntry: 'A rescued entry',
    adoptedValue: 'Rescue red',
    primaryRotation: 'Three view changes',
    staleRead: 'A stale read',
    figureEight: 'Stored but not committed',
    pbftDivergence: 'One Byzantine node too many',
  } as { readonly [challenge: string]: string },
  all: {
    partialBroadcast: {
      goal: ([who]) => `Make some nodes deliver ${who}’s “hello”, while the others never do.`,
      now: ([who]) => `Best-effort broadcast: ${who} sends to every node directly, and no node relays.`,
      moves: {
        cutHalf: ([who]) => `Cut ${who}’s links to half the nodes`,
        broadcast: ([who]) => `${who} broadcasts “hello”`,
        crash: ([who]) => `Crash ${who}`,
        heal: () => 'Heal network',
      },
      reasons: {
        allDelivered: ([who]) => `Every node delivered it: ${who} was up and could reach them all.`,
        willRetransmit: ([who]) => `Some nodes are missing it, but ${who} is still up and will retransmit.`,
        noneDelivered: ([who]) => `${who} crashed before reaching any node.`,
        senderCrashed: ([who]) =>
          `Only ${who} could have sent it to the rest. Best-effort broadcast guarantees delivery only if the sender is correct.`,
      },
      hint: ([who]) => `As long as ${who} is up, it retransmits to the nodes that it could not reach.`,
    },
    underdogElection: {
      goal: ([who]) => `Make ${who} win the election.`,
      now: ([who, rival]) =>
        `Raft: the leader has crashed, and ${rival} is about to become a candidate. ${who} has the longest election timeout and a slow link.`,
      moves: {
        timeOut: ([who]) => `Time out ${who} now`,
        slowRival: ([, rival]) => `Delay ${rival}’s messages`,
        resume: () => 'Resume',
      },
      reasons: {
        tookVote: (_, [winner, voter]) => `${winner} got ${voter}’s vote first and reached a quorum.`,
        requestArrivedFirst: (_, [winner, voter]) =>
          `${voter} has one vote per term and received ${winner}’s RequestVote first. That completed a quorum.`,
      },
      hint: () => 'What counts is whose RequestVote arrives first, not who sends it first.',
    },
    splitVote: {
      goal: () => 'Cause a split vote: an election with no winner.',
      now: () =>
        'Raft: the leader has crashed. The first node to time out becomes a candidate and requests votes.',
      moves: {
        firstTimesOut: ([a]) => `Time out ${a} now`,
        otherTimesOut: ([, b]) => `Time out ${b} now`,
        delayCrosswise: ([a, b, c, d]) => `Delay messages from ${a} to ${c} and from ${b} to ${d}`,
        resume: () => 'Resume',
      },
      reasons: {
        tookVote: (_, [winner, voter]) => `${winner} got ${voter}’s vote first and reached a quorum.`,
        votesSplit: () => 'Two candidates got two votes each, but the quorum is three of five.',
      },
      hint: () =>
        'Each node votes for the first candidate that reaches it. A delay does not affect messages already in flight.',
    },
    lostEntry: {
      goal: ([who]) => `Remove ${who}’s “pizza” from every log, with all five nodes up at the end.`,
      now: ([who]) =>
        `Raft: the leader, ${who}, has appended “pizza”. Its AppendEntries messages are in flight.`,
      moves: {
        isolate: ([who]) => `Isolate ${who}`,
        crash: ([who]) => `Crash ${who}`,
        heal: () => 'Heal network',
        restart: ([who]) => `Restart ${who}`,
      },
      reasons: {
        committed: () => '“pizza” is committed, and a committed entry is never lost.',
        retried: ([who]) =>
          `${who}’s client was still up and retried “pizza” with the new leader, which committed it.`,
        overwritten: ([who]) =>
          `The entry was uncommitted and only in ${who}’s log, so the new leader overwrote it.`,
      },
      hint: ([who]) => `As long as ${who} is up, its client retries “pizza”.`,
    },
    rescuedEntry: {
      goal: ([who]) => `Get ${who}’s “pizza” committed.`,
      now: ([who]) =>
        `ZAB: the leader, ${who}, logged “pizza”, was isolated before replicating it, and crashed. The others are about to start a new epoch without it.`,
      moves: {
        restart: ([who]) => `Restart ${who}`,
        isolateOne: ([, one]) => `Isolate ${one}`,
        isolateOther: ([, , other]) => `Isolate ${other}`,
        heal: () => 'Heal network',
      },
      reasons: {
        newEpoch: (_, [winner]) =>
          `${winner} reached a quorum first and started a new epoch without “pizza”.`,
        newestHistory: ([who]) =>
          `${who} restarted in time, and the node with the newest zxid wins the election.`,
      },
      hint: () => 'A new epoch needs a quorum: three of five.',
    },
    adoptedValue: {
      goal: () => 'Get “red” chosen.',
      now: ([holder, , , , asker]) =>
        `Paxos: only ${asker} and ${holder} have accepted “red”. Both are isolated and down. Even on a healed network, ${holder}’s replies arrive last.`,
      moves: {
        proposeBlue: ([, one]) => `${one} proposes “blue”`,
        restart: ([holder]) => `Restart ${holder}`,
        isolate: ([, , other]) => `Isolate ${other}`,
        heal: () => 'Heal network',
      },
      reasons: {
        noQuorum: () =>
          'No proposer has a quorum of three promises yet: too many nodes are down or isolated.',
        free: ([holder], [who]) =>
          `${who} got three promises without ${holder}’s, so it was free to propose its own value.`,
        bound: ([holder], [who]) =>
          `${who} needed ${holder}’s promise, which reported “red”. It then had to propose “red” in phase 2.`,
      },
      hint: ([holder]) => `Phase 1 needs three promises. Make sure that ${holder}’s is one of them.`,
    },
    primaryRotation: {
      goal: ([, , , last]) => `Get “tea” committed while ${last} is the primary.`,
      now: (cast) =>
        `PBFT: the primary rotates in the order ${cast.join(', ')}. Four replicas tolerate one fault.`,
      moves: {
        crashLeader: () => 'Crash the primary',
        restart: () => 'Restart crashed nodes',
        submit: () => 'Submit “tea”',
      },
      reasons: {
        noTimeoutYet: () => 'A view change starts only when a pending request times out.',
        toleratesOne: () => 'One of four is down, and the other three are exactly a quorum.',
        otherPrimary: ([, , , last]) => `“tea” is committed, but ${last} was not the primary.`,
        twoAreDown: () => 'Two of four are down, so there is no quorum to commit anything.',
        rotated: ([, , , last]) =>
          `${last} was not elected. Each view change passed the role to the next replica.`,
      },
      hint: () => 'Restart the crashed replica before you crash the next primary.',
    },
    staleRead: {
      goal: ([who]) => `Make ${who} read “pizza” for lunch after “bulgogi” is chosen.`,
      now: ([who]) =>
        `Multi-Paxos: the leader, ${who}, holds a lease. Until it expires, ${who} serves reads without contacting a quorum.`,
      moves: {
        slowClock: ([who]) => `Slow ${who}’s clock`,
        isolate: ([who]) => `Isolate ${who}`,
        write: ([, other]) => `${other} changes lunch to “bulgogi”`,
        read: ([who]) => `${who} reads lunch`,
      },
      reasons: {
        noReply: ([who]) => `No reply: ${who} knows that its lease has expired.`,
        readBeforeWrite: ([who]) => `${who} read “pizza”, but “bulgogi” was not chosen yet.`,
        freshRead: ([who]) => `${who} read “bulgogi”, the current value.`,
        leaseAssumed: ([who]) =>
          `${who} read the stale “pizza”: by its slow clock, the lease was still valid. Leases are safe only if clock skew is bounded.`,
      },
      hint: ([who]) => `${who} measures the lease with its own clock.`,
    },
    figureEight: {
      goal: () => 'Three of five nodes have stored “pizza”. Get a different entry committed at its index.',
      now: ([leader, last]) =>
        `Raft: ${leader} is the leader again and is replicating “pizza” from an old term. ${last} is down, and has an entry from a newer term.`,
      moves: {
        crash: ([leader]) => `Crash ${leader}`,
        restart: ([, last]) => `Restart ${last}`,
        lastTimesOut: ([, last]) => `Time out ${last} now`,
        otherTimesOut: ([, , other]) => `Time out ${other} now`,
      },
      reasons: {
        committed: () => '“pizza” is committed, and a committed entry is never lost.',
        hasVoted: (_, [voter]) =>
          `${voter} has already voted in this term. Another timeout starts a new term.`,
        newerTerm: ([, last]) =>
          `${last}’s last entry had a newer term, so it won the election. An entry from an old term is not committed just because a majority stores it (Raft paper, Figure 8).`,
      },
      hint: ([leader]) =>
        `“pizza” commits as soon as a quorum stores an entry from ${leader}’s new term. That entry is in flight.`,
    },
    pbftDivergence: {
      goal: ([, , one, two]) =>
        `${one} and ${two} are correct replicas. Make them commit different commands.`,
      now: ([leader, other]) =>
        `PBFT: ${leader} is the primary, and ${other} is down. Four replicas (3f + 1) tolerate f = 1 crashed or Byzantine replica.`,
      moves: {
        leaderEquivocates: ([leader]) => `Make ${leader} equivocate`,
        otherEquivocates: ([, other]) => `Make ${other} equivocate`,
        restart: ([, other]) => `Restart ${other}`,
        submitTwo: ([, , one, two]) => `${one} submits “tea”, ${two} submits “pizza”`,
      },
      reasons: {
        isDown: ([, other]) => `${other} is down and can’t send anything.`,
        noByzantine: () => 'No replica is Byzantine, so they all agree.',
        oneByzantine: () =>
          'One replica is Byzantine. Each order needs a quorum of three, and any two quorums share a correct replica.',
        twoByzantine: () => 'Two replicas are Byzantine now, but no commands have been submitted since.',
        isBehind: ([, , one, two]) =>
          `Two replicas are Byzantine now, but ${one} or ${two} is missing an earlier command and can’t execute new ones until it catches up.`,
        diverged: ([, , one, two]) =>
          `Two Byzantine replicas voted for both orders, so ${one} and ${two} each saw a quorum of three.`,
      },
      hint: () =>
        'You need f + 1 = 2 Byzantine replicas, and both must be up. A crashed replica can’t be made Byzantine.',
    },
  } as { readonly [name: string]: ChallengeText },
};
