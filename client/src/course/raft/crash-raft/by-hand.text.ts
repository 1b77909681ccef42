import { defineText } from '../../../ui/text/language.js';

export const text = defineText('raftByHand', {
  round: {
    title: 'Run Raft by hand',
    goal: 'The cluster has lost its leader. Make your node’s decisions until a new leader commits a command.',
    question: 'A voter compares the candidate’s log with its own. What does it compare first?',
    choices: {
      length: {
        label: 'The number of entries',
        reply: 'The length only matters if the last entries have the same term.',
      },
      term: { label: 'The term of the last entry', reply: 'A later last term beats a longer log.' },
      committed: {
        label: 'The number of committed entries',
        reply: 'A node may not know which of its entries are committed.',
      },
    },
    goals: {},
    verdicts: {
      committed: {
        summary: 'Elected and committed by hand',
        explain: (): string =>
          'A node grants its vote only if (1) the candidate’s [term](term) is not older than its own, (2) it has voted for nobody else in that term, and (3) the candidate’s log is at least as up to date: its last entry has a later term, or the same term and at least the same index.',
      },
    },
  },
  roles: {
    follower: (term: number) => `follower, term ${term}`,
    candidate: (term: number) => `candidate, term ${term}`,
    leader: (term: number) => `leader, term ${term}`,
  },
  votedFor: (name: string, term: number) => `vote in term ${term}: ${name}`,
  notVoted: 'has not voted',
  messages: {
    requestVote: (term: number, index: number, lastTerm: number) =>
      `RequestVote, term ${term}\nlast entry: index ${index}, term ${lastTerm}`,
    vote: { yes: 'granted', no: 'refused' },
    append: (commands: string, index: number, term: number) =>
      `AppendEntries: ${commands}\nafter index ${index}, term ${term}`,
    appended: { yes: 'accepted', no: 'rejected' },
  },
  stories: {
    rivals: (first: string, second: string) =>
      `${first} and ${second} have timed out, and are both candidates in term 3.`,
    request: (name: string, term: number) => `${name} is waiting for votes in [term](term) ${term}.`,
    count: (name: string) => `${name} counts the votes of term 4.`,
    append: 'A client submits rice. The leader appends it, and sends it to the [followers](follower).',
    repair: 'Two followers rejected rice, so the leader sends them the entry before it too.',
  },
  vote: {
    sentence: (name: string, term: number) => `${name} asks for your vote in [term](term) ${term}.`,
    question:
      'Check the term, your vote and your last entry (t1 means term 1). What does a correct node answer?',
    choices: { grant: 'Grant my vote', refuse: 'Refuse' },
    rule: 'Refuse only an older term, a second candidate in one term, or a log behind yours. Compare the last entries’ terms, then their indexes.',
    reasons: {
      stale:
        'This request was delayed, and its term is older than yours. A node refuses every request from an older term.',
      voted:
        'You have already voted in this term. With one vote per node and term, at most one candidate can win.',
      behind:
        'Your last entry has a later term, so the candidate’s log is behind yours, although it is longer.',
      sameTerm: (term: number) =>
        `You had not voted in term ${term}. The last entries have the same term, and the candidate’s log is at least as long.`,
      laterTerm: (term: number) =>
        `You had not voted in term ${term}. The candidate’s last entry has a later term than yours, so the lengths do not matter.`,
    },
  },
  count: {
    sentence: 'You are a [candidate](candidate), and these answers have arrived.',
    question: 'Have you won the election?',
    choices: { lead: 'Become leader', wait: 'Remain a candidate' },
    rule: 'A candidate needs the votes of a majority: three of four, counting its own.',
    reasons: {
      lead: 'You have a majority, so nobody else can win this term.',
      wait: 'Even with your own vote, you have fewer than three of four.',
    },
  },
  timeout: {
    story: (name: string) => `No leader sends heartbeats, so ${name} times out.`,
    sentence: 'No heartbeat has arrived, and your election timeout expires.',
    question: 'In which term do you ask for votes?',
    choices: { same: 'Term 3', next: 'Term 4' },
    rule: 'Every election starts a new term, because the votes of the current one may be used up.',
    reason: 'You vote for yourself in a new term, in which every node has a vote again.',
  },
  append: {
    sentence: (leader: string, index: number, term: number) =>
      `${leader} is the [leader](leader), and sends what follows its entry at index ${index}, term ${term}.`,
    question: 'What does a correct follower answer?',
    choices: { accept: 'Accept', reject: 'Reject' },
    rule: 'A follower accepts if, and only if, it has the preceding entry: the same term at the same index.',
    reasons: {
      matching: 'You have the preceding entry, so your log matches the leader’s up to there.',
      overwritten:
        'You have the preceding entry. The leader’s entries overwrite your conflicting ones, which were never committed.',
      missing: 'You have no entry at that index, and a log cannot have a gap.',
      conflicting: 'Your entry at that index has another term, so your log differs from the leader’s.',
    },
  },
  commit: {
    story: (leader: string) => `${leader} counts the copies of rice.`,
    first: 'You have sent rice to the followers, and they have answered.',
    second: (name: string) => `${name} already has rice, and two more answers arrive.`,
    question: 'What does a correct leader do?',
    choices: { commit: 'Commit rice', retry: 'Send earlier entries' },
    rule: 'A leader commits an entry of its own term once a majority stores it: three of four, counting itself.',
    reasons: {
      retry: 'Two copies are no majority. You go back until each follower’s log matches yours.',
      commit:
        'A majority stores rice, which also commits the entries before it. The next heartbeat informs the followers.',
    },
  },
});
