import type { PaxosStop, RaftStop, WordStop } from '../be-node/index.js';

/** Why Raft has answered so. `who`: the sender of the message; `votedFor`: who has your vote. */
type RaftBecause = { readonly [scene in RaftStop['scene']]: (who: string, votedFor: string) => string };
/** The same for Paxos; `word`: what you have accepted. */
type PaxosBecause = { readonly [scene in PaxosStop['scene']]: (who: string, word: string) => string };

/** Somebody answers in a node's place, in English. */
export const beNodeEn = {
  title: 'Be the node',
  buttonTitle: 'Messages come, and you answer instead of your node',
  plays: 'One moment …',
  toExercises: 'Exercises',
  stop: (n: number, of: number) => `${n} of ${of}`,
  you: 'You',
  yourself: 'yourself',
  answered: 'You have answered.',
  accept: 'Accept',
  refuse: 'Refuse',
  right: {
    yes: (protocol: string) => `Right. ${protocol} says yes, too.`,
    no: (protocol: string) => `Right. ${protocol} says no, too.`,
    word: (protocol: string, word: string) => `Right. ${protocol} proposes “${word}”, too.`,
  },
  wrong: {
    yes: (protocol: string) => `Not quite. ${protocol} says yes.`,
    no: (protocol: string) => `Not quite. ${protocol} says no.`,
    word: (protocol: string, word: string) => `Not quite. ${protocol} proposes “${word}”.`,
  },
  next: 'Next',
  result: (right: number, of: number, protocol: string) =>
    `${right} of ${of} right, as ${protocol} would answer`,
  readAgain: 'These rules are worth another look:',
  again: 'Another run',
  raft: {
    words: 'What is a term, a log, a leader?',
    task: 'Five nodes run Raft, and you are one of them. Answer as Raft would.',
    asksForVote: (who: string, term: number) => `${who} asks for your vote in term ${term}.`,
    leads: (who: string, term: number) => `${who} says that it leads term ${term}.`,
    sends: (who: string, term: number, words: string) =>
      `${who} says that it leads term ${term}, and sends you ${words}.`,
    voted: (term: number, who: string) => `You are in term ${term}, and have voted for ${who}.`,
    notVoted: (term: number) => `You are in term ${term}, and have not voted yet.`,
    youLead: (term: number) => `You lead term ${term}.`,
    logs: 'What was written down',
    entry: 'Entry',
    term: (term: number) => `term ${term}`,
    newLeader: 'new leader',
    end: 'end',
    vote: (who: string) => `Vote for ${who}`,
    noVote: 'Don’t vote',
    glossary: [
      'All five keep the same list of words: the log.',
      'One of them leads. It writes new words down first, and sends them to the others.',
      'When the leader is silent, another one asks for votes. That begins a new term: 1, 2, 3 and so on.',
    ],
    rules: {
      terms: 'The newer term counts (Raft paper, §5.1)',
      'one-vote': 'One vote in each term (Raft paper, §5.2)',
      'log-matching': 'Log matching (Raft paper, §5.3)',
      'election-restriction': 'Election restriction (Raft paper, §5.4.1)',
    } satisfies { readonly [rule in RaftStop['rule']]: string },
    because: {
      newTerm: (who) => `A new term gives you a new vote, and ${who} knows as much as you do.`,
      askedTwice: (who) =>
        `It is the same message once more. ${who} has your vote, and you say so again: it counts once.`,
      votedAlready: (who, votedFor) =>
        `You have one vote in a term, and ${votedFor} has it. Else ${who} could win the same term, too.`,
      otherWon: (who) => `You wanted to lead this term, too. ${who} has won it, so you follow.`,
      youLead: (who) => `${who}’s term is newer, so yours is over. Whoever has led votes like all others.`,
      lateRequest: (who) => `The message took so long that ${who}’s term is over.`,
      oldLeader: (who) => `${who} does not know yet that another term has begun. Your answer tells it.`,
      longerLog: (who) => `${who} knows more than you do. That is what a leader should.`,
      newerLog: (who) =>
        `Your log is longer, but ${who}’s ends in a newer term. That counts first: the end of yours was never decided.`,
      shorterLog: (who) =>
        `${who}’s log ends before yours. What it lacks may be decided, and a leader must know all that is.`,
      olderLog: (who) =>
        `${who}’s log is longer, but it ends in an older term than yours. That counts first: a leader must know all that is decided.`,
      nextEntry: () => 'The entry before it is the same in both logs. Then all before that are, too.',
      missedOne: (who) => `You lack the entry before it, and a log has no gaps. Now ${who} sends you both.`,
      otherBefore: (who) =>
        `The entry before it is another one in your log. Now ${who} looks for the last one that you both have.`,
      otherWord: () =>
        'The leader’s log counts. What you have in that place was never decided, and is struck out.',
    } satisfies RaftBecause as RaftBecause,
  },
  paxos: {
    words: 'What is a number, a promise?',
    task: 'Five nodes agree on a word, each time on another one, and you are one of them. Answer as Paxos would.',
    asksPromise: (who: string, number: number) => `${who} wants to propose something, with number ${number}.`,
    proposes: (who: string, number: number, word: string) =>
      `${who} proposes “${word}”, with number ${number}.`,
    promised: (number: number) =>
      number === 0
        ? 'You have promised nothing yet.'
        : `You have promised to accept nothing with a number below ${number}.`,
    accepted: (number: number, word: string) => `You have accepted “${word}”, with number ${number}.`,
    promise: 'Promise',
    whichWord: (wanted: string, number: number) =>
      `You want “${wanted}”, and have three promises for number ${number}. What do you propose?`,
    told: (who: string, number: number, word: string) =>
      `${who} has accepted “${word}”, with number ${number}.`,
    propose: (word: string) => `Propose “${word}”`,
    highestWord: (word: string) =>
      `Of all that you were told, “${word}” has the highest number. It may be chosen already, so you may not propose your own.`,
    glossary: [
      'Somebody proposes a word. If three of the five accept it, it is chosen, once and for all.',
      'Two may want to propose at once. So each takes a number first, higher than all that it has heard of.',
      'Then it asks for promises: “Accept nothing with a lower number.” With three promises it proposes.',
    ],
    rules: {
      promise: 'Promise, unless a higher number has your promise (Paxos Made Simple, phase 1)',
      accept: 'Accept, unless a higher number has your promise (Paxos Made Simple, phase 2)',
      propose: 'Propose the accepted word with the highest number (Paxos Made Simple, phase 2)',
    } satisfies { readonly [rule in (PaxosStop | WordStop)['rule']]: string },
    because: {
      newerNumber: () => 'Your promise keeps lower numbers out. A higher one gets a promise, too.',
      tellsWord: (who, word) =>
        `The number is higher. You also tell ${who} that you have accepted “${word}”: it may be chosen already, so ${who} has to propose it, unless another promise tells of a newer word.`,
      notAsked: () =>
        'Nobody asked for your promise: that message got lost. The number is high enough, and nothing else counts.',
      otherWord: (who, word) =>
        `You may accept another word. If “${word}” had been chosen, ${who} would have heard of it, and would propose it.`,
      lateNumber: (who) => `A higher number has your promise. ${who} can try again with one above that.`,
      brokenPromise: (who) =>
        `${who} had your promise, too, but then a higher number got it. What you promise last counts.`,
      newerAccepted: () =>
        'The message comes late: meanwhile you have accepted something with a higher number.',
      sameWord: () =>
        'It is the very word that you have accepted. But a higher number has your promise, and only numbers count.',
    } satisfies PaxosBecause as PaxosBecause,
  },
};
