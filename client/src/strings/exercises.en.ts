/** The texts of one exercise. `cast`: the names that it is about, marked already, in the order of the exercise. */
export type ExerciseWords = {
  readonly goal: (cast: readonly string[]) => string;
  /** How things stand at the beginning. */
  readonly now: (cast: readonly string[]) => string;
  readonly moves: { readonly [move: string]: (cast: readonly string[]) => string };
  /** `turn`: whom else it names, as what has decided it was their doing. */
  readonly because: {
    readonly [why: string]: (cast: readonly string[], turn: readonly string[]) => string;
  };
  readonly hint: (cast: readonly string[]) => string;
};

/** Exercises for a class of one, in English. */
export const exercisesEn = {
  title: 'Alone in the lab',
  goal: 'Bring this about',
  moves: 'What you can do',
  done: 'What you did',
  heard: 'What each believes was said, in order',
  nothingDone: 'nothing yet',
  plays: 'Watch what comes of it.',
  solved: 'Solved.',
  lost: 'The goal is out of reach now.',
  undo: 'Take back',
  again: 'Begin again',
  next: 'Next',
  hint: 'Hint',
  save: 'Save offline copy',
  saveTitle: 'One file, which opens on any computer, without a network',
  problems: {
    damaged: 'This line is incomplete or damaged. Ask for it again.',
    mismatch: 'Could not be verified. The line may have been damaged in transit: ask for it again.',
    error: 'Quorate failed to replay this line. Ask for a shorter solution.',
    homework: 'This answers homework set from a live run. Check it in the homework file that you saved.',
    otherVersion: 'Another version of Quorate wrote this line. Check it with that version.',
  },
  omitted: (count: number) =>
    `Too many lines: ${count} ${count === 1 ? 'is' : 'are'} not shown. Paste the text in smaller parts.`,
  line: 'The line to send to your teacher',
  tooLong: 'That is enough. Begin again.',
  isGone: 'The page can’t be loaded any more: the laptop that it came from has left. Open your offline copy.',
  handIn: 'For your teacher',
  handInFirst: 'Write why it worked.',
  classOf: (name: string) => `${name}’s class`,
  otherName: 'Another name',
  nameFirst: 'Write your name.',
  playAs: 'Begin',
  ownBeginning: 'You need it to hand in your answers: each name has a class of its own.',
  ownFirst: 'Solve it in the class of your own name. That you can hand in.',
  showTurn: 'See what happened',
  why: 'Why did it work? One sentence',
  copy: 'Copy',
  answers: 'What your class has solved',
  answersTitle: 'For teachers: all answers in one table',
  paste: 'Paste what they have sent you, all of it at once:',
  columns: ['Name', 'Exercise', 'Result', 'Why it worked'],
  isSolved: 'solved',
  freePlay: 'Free play',
  ownClass: 'A class of your own',
  ownClassText: 'Nobody else is needed: all other tabs do what you press here.',
  tabs: 'Tabs',
  tabsRange: (most: number) => `Give a number from 1 to ${most}.`,
  toExercises: 'To the exercises',
  freePlayTitle: 'The whole lab, with a class that does what you want',
  number: (n: number, of: number) => `Exercise ${n} of ${of}`,
  titles: {
    halfTheClass: 'Half the class',
    adaWins: 'The last one wins',
    nobodyWins: 'Nobody wins',
    lostWord: 'A lost word',
    savePizza: 'A saved word',
    rescueRed: 'Rescue red',
    lastInTurn: 'The last one’s turn',
    oldNews: 'Yesterday’s lunch',
    threeHadIt: 'Three of five had it',
    twoTruths: 'Two truths',
  } as { readonly [exercise: string]: string },
  all: {
    halfTheClass: {
      goal: ([who]) => `Some hear ${who} say “hello”. The others never will.`,
      now: ([who]) => `Best-effort broadcast: ${who} tells everybody, and nobody passes it on.`,
      moves: {
        cutHalf: ([who]) => `Cut ${who} off from half of them`,
        saysHello: ([who]) => `${who} says “hello”`,
        crash: ([who]) => `Crash ${who}`,
        repair: () => 'Repair the links',
      },
      because: {
        allHave: ([who]) => `Everybody has it: ${who} was up, and could reach them all.`,
        repeats: ([who]) => `Some lack it. But ${who} is still there, and tells them as soon as it can.`,
        nobodyHas: ([who]) => `${who} has crashed, and had told nobody.`,
        isGone: ([who]) => `Only ${who} could have told the others. That is all that “best effort” promises.`,
      },
      hint: ([who]) => `Whoever is cut off hears it later, as long as ${who} is there.`,
    },
    adaWins: {
      goal: ([who]) => `Make ${who} win the election.`,
      now: ([who, rival]) =>
        `Raft: the leader has crashed, and ${rival} is about to ask for votes. ${who} waits longest, and sits far from the router.`,
      moves: {
        stands: ([who]) => `${who} loses patience now`,
        slowRival: ([, rival]) => `Slow down ${rival}’s messages`,
        goOn: () => 'Go on',
      },
      because: {
        tookVote: (_, [winner, voter]) => `${winner} got ${voter}’s vote first, and that made a majority.`,
        heardFirst: (_, [winner, voter]) =>
          `${voter} heard ${winner} first, and has only one vote. That made a majority.`,
      },
      hint: () => 'What counts is who is heard first, not who asks first.',
    },
    nobodyWins: {
      goal: () => 'Have an election that nobody wins.',
      now: () =>
        'Raft: the leader has crashed. Whoever loses patience first asks the others for their votes.',
      moves: {
        oneStands: ([a]) => `${a} loses patience now`,
        otherStands: ([, b]) => `${b} loses patience now`,
        crossed: ([a, b, c, d]) => `Slow down messages from ${a} to ${c}, and from ${b} to ${d}`,
        goOn: () => 'Go on',
      },
      because: {
        tookVote: (_, [winner, voter]) => `${winner} got ${voter}’s vote first, and that made a majority.`,
        votesSplit: () => 'Two asked at once, and each got two votes. It takes three of five.',
      },
      hint: () =>
        'Each has one vote, and gives it to whoever is heard first. What has left is slowed down no more.',
    },
    lostWord: {
      goal: ([who]) => `Make ${who}’s “pizza” vanish from every log, with all five up.`,
      now: ([who]) => `Raft: ${who} leads, and has written “pizza”. The copies are on their way.`,
      moves: {
        cutOff: ([who]) => `Cut ${who} off`,
        crash: ([who]) => `Crash ${who}`,
        repair: () => 'Repair the links',
        openAgain: ([who]) => `Restart ${who}`,
      },
      because: {
        decided: () => '“Pizza” is decided, and what is decided stays.',
        askedAgain: ([who]) =>
          `${who}’s tab was up, and asked the new leader for “pizza” again. So it is decided, and stays.`,
        struck: ([who]) =>
          `Only ${who} had it written down, and a new leader’s log counts. So it was struck out.`,
      },
      hint: ([who]) => `As long as ${who} is up, it asks for “pizza” again.`,
    },
    savePizza: {
      goal: ([who]) => `Save ${who}’s “pizza”: have it decided.`,
      now: ([who]) =>
        `ZAB: ${who} led, wrote “pizza”, was cut off before anybody had a copy, and crashed. The others are about to begin anew without it.`,
      moves: {
        openAgain: ([who]) => `Restart ${who}`,
        cutOne: ([, one]) => `Cut ${one} off`,
        cutOther: ([, , other]) => `Cut ${other} off`,
        repair: () => 'Repair the links',
      },
      because: {
        newEpoch: (_, [winner]) =>
          `${winner} had a majority first. So a new epoch has begun, and “pizza” is no part of it.`,
        knewMost: ([who]) => `${who} was back in time, and whoever knows most is elected.`,
      },
      hint: () => 'Nothing begins anew without three of five.',
    },
    rescueRed: {
      goal: () => 'Have “red” chosen.',
      now: ([holder, , , , asker]) =>
        `Paxos: only ${asker} and ${holder} have accepted “red”. Both are cut off, and down. Even with good links ${holder}’s answers come last.`,
      moves: {
        asksBlue: ([, one]) => `${one} proposes “blue”`,
        openAgain: ([holder]) => `Restart ${holder}`,
        cutOff: ([, , other]) => `Cut ${other} off`,
        repair: () => 'Repair the links',
      },
      because: {
        tooFew: () => 'Nobody has three promises of five yet: too many are down or cut off.',
        free: ([holder], [who]) => `${who} had three promises without ${holder}’s, and was free to choose.`,
        bound: ([holder], [who]) =>
          `${who} needed ${holder}’s promise, and heard of “red” with it. Then nothing else may be proposed.`,
      },
      hint: ([holder]) => `Three promises are enough. ${holder}’s must be one of them.`,
    },
    lastInTurn: {
      goal: ([, , , last]) => `Have “tea” decided while ${last} leads.`,
      now: (cast) => `PBFT: they lead by turns, ${cast.join(', ')}. One of the four may be down.`,
      moves: {
        crashLeader: () => 'Crash the leader',
        bringBack: () => 'Restart who has crashed',
        sayTea: () => 'Say “tea”',
      },
      because: {
        nobodyMisses: () => 'Nobody misses the leader before somebody wants something.',
        bearsOne: () => 'One of four is down: the others go on. They could not spare a second.',
        otherLed: ([, , , last]) => `“Tea” is decided, but ${last} did not lead.`,
        twoAreDown: () => 'Two of four are down: nothing can be decided.',
        byTurns: ([, , , last]) =>
          `Nobody voted for ${last}. Each time the leader was missed, the next had its turn.`,
      },
      hint: () => 'Restart who has crashed before you crash the next one.',
    },
    oldNews: {
      goal: ([who]) => `${who} reads “pizza” for lunch, though “bulgogi” is decided.`,
      now: ([who]) =>
        `Multi-Paxos: ${who} leads. The others have promised to follow for a while, so ${who} reads without asking them.`,
      moves: {
        slowClock: ([who]) => `Slow ${who}’s clock down`,
        cutOff: ([who]) => `Cut ${who} off`,
        changes: ([, other]) => `${other} changes lunch to “bulgogi”`,
        reads: ([who]) => `${who} reads what is for lunch`,
      },
      because: {
        noAnswer: ([who]) => `No answer: ${who} knows that the promise is over.`,
        stillTrue: ([who]) => `${who} has read “pizza”, and “bulgogi” was not decided yet.`,
        isTrue: ([who]) => `${who} has read “bulgogi”, which is true.`,
        believed: ([who]) =>
          `${who} has read “pizza”: by its slow clock the promise still held. So leases need clocks that are nearly right.`,
      },
      hint: ([who]) => `${who} knows by a clock when the promise ends.`,
    },
    threeHadIt: {
      goal: () => 'Three of five have “pizza” on disk. Have something else decided in its place.',
      now: ([leader, last]) =>
        `Raft: ${leader} leads again, and goes on copying “pizza”, from an old term. ${last} is down, with an entry from a newer term.`,
      moves: {
        crash: ([leader]) => `Crash ${leader}`,
        openAgain: ([, last]) => `Restart ${last}`,
        lastStands: ([, last]) => `${last} asks for votes`,
        otherStands: ([, , other]) => `${other} asks for votes`,
      },
      because: {
        decided: () => '“Pizza” is decided, and what is decided stays.',
        hasVoted: (_, [voter]) =>
          `${voter} has voted in this term already. Whoever asks again begins a new one.`,
        newerTerm: ([, last]) =>
          `${last}’s last entry was from a newer term, so a majority voted for ${last}. Three copies decide nothing while they are from an old term.`,
      },
      hint: ([leader]) =>
        `“Pizza” is decided with the first entry of ${leader}’s new term that a majority has. It is on its way.`,
    },
    twoTruths: {
      goal: ([, , one, two]) => `${one} and ${two} never lie. Have them believe different things.`,
      now: ([leader, other]) =>
        `PBFT: ${leader} leads, ${other} is down. One of four may be down, or lie, and nothing goes wrong.`,
      moves: {
        leaderLies: ([leader]) => `${leader} tells two stories`,
        otherLies: ([, other]) => `${other} tells two stories`,
        openAgain: ([, other]) => `Restart ${other}`,
        twoWords: ([, , one, two]) => `${one} says “tea”, ${two} says “pizza”`,
      },
      because: {
        isDown: ([, other]) => `${other} is down, and can’t tell anything.`,
        nobodyLies: () => 'Nobody lies, so all have heard the same.',
        oneLies: () => 'One lies. For two stories it would take three of four to agree with each.',
        twoLie: () => 'Two lie now, but nobody has said anything since.',
        isBehind: ([, , one, two]) =>
          `Two lie now. But ${one} or ${two} lacks something that was said before, and believes nothing new until it has that.`,
        twoLied: ([, , one, two]) =>
          `Two lied, and agreed with both stories. So ${one} and ${two} each saw three of four agree.`,
      },
      hint: () => 'One liar too many, and both must be up. Who is down can’t be made to lie.',
    },
  } as { readonly [name: string]: ExerciseWords },
};
