import { and } from './names.en.js';
import { num } from './sentence.js';

/** Two at most by their names. */
function few(names: readonly string[]): string {
  return names.length > 2 ? num(names.length) : names.join(', ');
}

/** The one sentence above the Stage, and why it is so, in English. Names and words come marked already. */
export const storyEn = {
  title: 'The story',
  time: 'Time',
  soFar: 'What has happened so far',
  gotIt: 'Got it',
  history: 'History',
  decidedSoFar: 'Decided so far',
  allWillRead: (count: number) => `${num(count)} ${count === 1 ? 'command' : 'commands'}`,
  nothingDecided: 'Nothing yet.',
  /** What has become of a branch of the history, and who has it. */
  stillWaits: 'waits',
  waitHere: (count: number) => (count === 1 ? '1 entry waits' : `${num(count)} entries wait`),
  isDecided: 'decided',
  goesOn: 'goes on',
  at: (names: readonly string[]) => (names.length === 0 ? '' : `at ${names.join(', ')}`),
  onDisk: (names: readonly string[]) => `on disk at ${names.join(', ')}`,
  soon: (names: readonly string[]) => `${names.join(', ')}: soon`,
  wordless: (count: number) =>
    count === 1 ? '1 entry without words' : `${num(count)} entries without words`,
  areHere: (count: number) => (count === 1 ? '1 is here' : `${num(count)} are here`),
  nothingWritten: 'Nobody has written anything yet.',
  noCommands: 'No commands to show. Elections and client sessions also add log entries.',
  now: 'now',
  past: 'before',
  goOn: 'Go on',
  wallPast: 'The wall shows what was before.',
  earlier: (count: number) => `${num(count)} earlier ${count === 1 ? 'moment' : 'moments'}`,
  later: (count: number) => `${num(count)} later`,
  before: 'Back',
  nothingBefore: 'Nothing has happened yet.',
  isNow: 'This is now.',
  slowly: 'Replay slowly',
  /** On the line of moments, as short as it goes. */
  moments: {
    leads: (node: string) => `${node} leads`,
    crashed: (names: readonly string[]) => `${few(names)} crashed`,
    back: (node: string) => `${node} is back`,
    words: (count: number) => `${num(count)} words`,
    struck: (word: string) => `${word} struck`,
    twoStories: 'two stories',
    away: (names: readonly string[]) => `${few(names)} cut off`,
    parts: (count: number) => `cut into ${count} parts`,
    link: (from: string, to: string, isBoth: boolean) => `${from} ${isBoth ? '↔' : '→'} ${to} cut`,
    links: 'some links cut',
    connected: 'all connected again',
  },
  /** What cuts have made of the nodes. */
  cut: {
    away: (names: readonly string[]) => `${and(names)} ${names.length === 1 ? 'is' : 'are'} cut off.`,
    awayWhy: 'Nothing gets through to the others, nor back.',
    parts: (count: number) => `The nodes are cut into ${count} parts.`,
    partsWhy: 'Nothing gets through from one part to another.',
    oneWay: (from: string, to: string) => `${to} can’t hear ${from}.`,
    oneWayWhy: (from: string, to: string) => `${from} still hears ${to}: the link is cut one way only.`,
    link: (from: string, to: string) => `${from} and ${to} can’t hear each other.`,
    linkWhy: 'All others still reach both.',
    links: 'Some links are cut.',
    linksWhy: 'Nobody is cut off from everybody.',
  },
  leads: (node: string) => `${node} leads.`,
  /** By the protocol's table of words; `votes` counts only the votes that have been reported so far. */
  leadsWhy: {
    raft: (node: string, reign: number, votes: number, of: number) =>
      2 * votes > of
        ? `${votes} of ${of} voted for ${node}. This is term ${num(reign)}.`
        : `${node} won the election for term ${num(reign)}.`,
    'multi-paxos': (_: string, reign: number) =>
      `A majority has promised to heed no older ballot than ${num(reign)}.`,
    zab: (_: string, reign: number) => `Nobody knew more. This is epoch ${num(reign)}.`,
    pbft: (node: string, reign: number) => `It is ${node}’s turn: primary of view ${num(reign)}.`,
  } as { readonly [words: string]: (node: string, reign: number, votes: number, of: number) => string },
  twoLead: (node: string, stale: string) => `${node} leads. ${stale} still acts as leader.`,
  twoLeadWhy: (stale: string) => `${stale} has not learned of the new leader yet.`,
  ledBefore: (stale: string) => `Nothing is heard of ${stale}, who led before.`,
  leaderCut: (leader: string, up: number, of: number) =>
    `${leader} leads, but reaches only ${up - 1} of the ${of - 1} others.`,
  leaderCutWhy: (needed: number, of: number) =>
    `It takes ${needed} of ${of} to decide. Say a word on each side.`,
  tooFew: 'Nobody can decide anything.',
  tooFewWhy: (up: number, of: number, needed: number) => `${up} of ${of} are up, and it takes ${needed}.`,
  nobodyUp: 'Nobody is up.',
  nobodyUpWhy: (words: number) =>
    words === 0 ? '' : `${words === 1 ? 'One word is' : `${num(words)} words are`} safe on disk.`,
  bringAllBack: 'Bring all back',
  nobodyLeads: 'Nobody leads.',
  asks: (names: readonly string[]) => `${and(names)} ${names.length === 1 ? 'asks' : 'ask'} for votes.`,
  asksWhy: (reign: number, needed: number, of: number) =>
    `Each node votes once in term ${num(reign)}. It takes ${needed} of ${of}.`,
  leaderCrashed: (node: string) => `${node} has crashed, and nobody leads.`,
  nobodyLeadsWhy: {
    raft: 'The first whose ring runs out asks the others for their votes.',
    'multi-paxos': 'The first whose ring runs out asks for promises, with a higher ballot.',
    zab: 'The others look for whoever knows most.',
    pbft: 'A view change replaces the primary when a pending request times out.',
  } as { readonly [words: string]: string },
  waits: (author: string, word: string) => `${author}’s “${word}” waits.`,
  waitsWhy: (holders: number, of: number, needed: number) =>
    holders < needed
      ? `${holders} of ${of} ${holders === 1 ? 'has' : 'have'} it, and it takes ${needed}.`
      : `${holders} of ${of} have it. The leader has yet to hear so.`,
  /** Of so many who are needed. */
  agree: (agree: number, needed: number) => `${agree} of ${needed} needed`,
  agreeWhy: (agree: number, needed: number) =>
    agree < needed
      ? `${agree} matching so far. The quorum is ${needed}, because some replicas may be Byzantine.`
      : `A quorum of ${needed} has prepared it. The replicas now exchange COMMIT messages.`,
  /** `who`: its name, once everybody may know; null: somebody. A word is null where that node was told nothing. */
  twoStories: (who: string | null, to: string, word: string, other: string, otherWord: string | null) =>
    otherWord === null
      ? `${who ?? 'Somebody'} told ${to} “${word}”, and did not tell ${other}.`
      : `${who ?? 'Somebody'} told ${to} “${word}” first, and ${other} “${otherWord}” first.`,
  twoStoriesWhy: 'The primary must send every replica the same order. This is equivocation.',
  twoStoriesUnnamedWhy: 'Two replicas have accepted different requests for one sequence number.',
  decided: (author: string, word: string) => `${author}’s “${word}” is decided.`,
  decidedWhy: (holders: number, of: number) =>
    `${holders} of ${of} have stored it. That is a majority, so it survives crashes.`,
  committedByQuorum: (needed: number, of: number, tolerated: number) =>
    `A quorum (${needed} of ${of}) committed it. That is final if at most ${tolerated} ${tolerated === 1 ? 'replica is' : 'replicas are'} Byzantine.`,
  committedOnRetry: 'Its first entry was overwritten. The client retried, and the new entry was committed.',
  retried: 'The client has retried the command as a new entry.',
  decidedInARow: (count: number) => `That makes ${num(count)} in a row.`,
  struck: (node: string, word: string) => `“${word}” is struck from ${node}’s log.`,
  struckWhy: 'That entry was uncommitted, so the new leader overwrote it.',
  crashed: (names: readonly string[]) => `${and(names)} ${names.length === 1 ? 'has' : 'have'} crashed.`,
  back: (names: readonly string[]) => `${and(names)} ${names.length === 1 ? 'is' : 'are'} back.`,
  upWhy: (up: number, of: number, needed: number) => `${up} of ${of} are up. The quorum is ${needed}.`,
  backWhy: 'What was on disk is still there; the rest comes from the others.',
};
