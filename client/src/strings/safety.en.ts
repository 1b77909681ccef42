import { evidenceEn } from './evidence.en.js';
import { list } from './names.en.js';
import { counted, num, plural } from './sentence.js';

/**
 * Display names of invariants. An invariant that is not listed is shown as its code, with spaces for hyphens.
 */
const names: { readonly [rule: string]: string } = {
  'one-prepared': 'One request per sequence number',
  'one-vote-a-term': 'One vote per term',
  'term-never-back': 'Terms never decrease',
  'commit-never-back': 'Applied index never decreases',
  'one-primary-a-view': 'One primary per view',
  'view-never-back': 'Views never decrease',
  'one-value-a-ballot': 'One value per ballot',
  'one-leader-an-epoch': 'One leader per epoch',
  'one-promise-an-epoch': 'One promise per epoch',
  'epoch-never-back': 'Epochs never decrease',
  fifo: 'FIFO order',
  'fifo-order': 'FIFO order',
};

const reportsOf = (who: readonly string[]): string =>
  `${list(
    who.map((name) => `${name}’s`),
    'or',
  )} reports`;

/** Replicas and the commands that they hold at one sequence number. */
type Side = { readonly nodes: readonly string[]; readonly commands: readonly string[] };

const holds = ({ nodes, commands }: Side): string =>
  `${list(nodes)} ${plural(nodes.length, 'has', 'have')} ${evidenceEn.commands(commands)}`;

/** English text for the safety panel, which shows whether each invariant holds. */
export const safetyEn = {
  title: 'Safety',
  /** Short labels for the button that opens the panel. */
  holdInShort: (all: number) => counted(all, 'invariant holds', 'invariants hold'),
  brokenInShort: (broken: number) => `${counted(broken, 'invariant')} violated`,
  liesInShort: 'Byzantine fault',
  /** The headline for a violated invariant. */
  isBroken: (rule: string) => `Invariant violated: ${rule}.`,
  violation: {
    title: 'Agreement violated.',
    conflict: (sequence: number, first: Side, second: Side) =>
      `At sequence number ${num(sequence)}, ${holds(first)} but ${holds(second)}.`,
    byzantine: (names: readonly string[], all: number, tolerated: number) =>
      `Byzantine: ${list(names)} (${names.length} of ${all}). With n ≥ 3f + 1, only f = ${tolerated} ${plural(tolerated, 'is', 'are')} tolerated.`,
  },
  liesWhy: 'A correct node never sends conflicting messages (equivocation). Which node is it?',
  toNow: 'Back to now',
  nameOf: (rule: string): string => {
    const words = names[rule] ?? rule.replaceAll('-', ' ');
    return words.charAt(0).toUpperCase() + words.slice(1);
  },
  /** Returns the invariant's description. The protocol already supplies it in English. */
  sentenceOf: (_rule: string, english: string): string => english,
  verdicts: { holds: '(holds)', broken: '(violated)', untold: '(no data yet)' },
  allHold: (all: number) => all === 1 ? 'The invariant holds' : `${all === 2 ? 'Both' : `All ${all}`} invariants hold`,
  someHold: (some: number, all: number) =>
    `${some} of ${counted(all, 'invariant')} ${plural(some, 'holds', 'hold')}. No data yet for the rest`,
  someBroken: (some: number, all: number) => `${some} of ${counted(all, 'invariant')} violated`,
  unjudged: 'Can’t be checked',
  incomplete: (missing: number) =>
    `No violations, but ${counted(missing, 'report is', 'reports are')} missing`,
  /**
   * Explains a violation in a protocol that tolerates Byzantine nodes. Colluders send normal reports, so the
   * nodes whose reports differ may be their victims.
   */
  unless: (who: readonly string[], borne: number, all: number) =>
    who.length === 0 ? `more than ${borne} of ${all} nodes are Byzantine` : `either more than ${borne} of ${all} nodes are Byzantine, or ${reportsOf(who)} are false`,
  /** Explains a violation in a protocol that tolerates no Byzantine nodes. */
  eitherWay: (who: readonly string[]) =>
    `either a Byzantine node misled the others, or ${who.length === 0 ? 'several reports' : reportsOf(who)} are false`,
  /** Explains a stale read that was served from a lease. */
  clocks: 'leases are safe only with bounded clock skew, and one clock is too far off',
  /** Explains a violation when more nodes are known to be Byzantine than the protocol tolerates. */
  tooMany: (known: number, all: number, protocol: string, borne: number) =>
    `${known} of ${all} nodes ${plural(known, 'is', 'are')} known to be Byzantine; ${protocol} tolerates ${borne === 0 ? 'none' : `f = ${borne}`}`,
  borne: (liars: number) =>
    liars === 0 ? 'This cluster tolerates no Byzantine nodes.' : `This cluster tolerates f = ${counted(liars, 'Byzantine node')} (n ≥ 3f + 1).`,
  /** Gives only a count. The evidence panel names the nodes on request. */
  leftOut: (count: number) =>
    `Reports from ${counted(count, 'known Byzantine node')} are ignored.`,
  andMore: (more: number) => `And ${more} more.`,
  show: (who: string) => `Show on ${who}`,
  reasons: {
    leads: (one: string, other: string, reign: string) => `${one} and ${other} are both leaders of ${reign}.`,
    votes: (me: string, one: string, other: string, reign: string) =>
      `${me} supported both ${one} and ${other} in ${reign}.`,
    stale: (me: string, client: string, read: string, other: string, decided: string) =>
      `Stale read: ${me} used its lease to answer ${client === me ? 'its own client' : client} at entry ${read}, but ${other} already had entry ${decided}.`,
    decided: (one: readonly string[], other: readonly string[]) =>
      `${list(one)} learned a different chosen value than ${list(other)}.`,
    accepted: (ballot: string, one: readonly string[], other: readonly string[]) =>
      `In ballot ${ballot}, ${list(one)} accepted a different value than ${list(other)}.`,
    applied: (index: string, one: readonly string[], a: string, other: readonly string[], b: string) =>
      `After entry ${index}, the store’s digest is ${a} on ${list(one)} but ${b} on ${list(other)}.`,
    prepared: (view: string, number: string, one: readonly string[], other: readonly string[]) =>
      `At sequence number ${number} in view ${view}, ${list(one)} prepared a different request than ${list(other)}.`,
    committed: (sequence: string, one: readonly string[], other: readonly string[]) =>
      `At sequence number ${sequence}, ${list(one)} committed a different request than ${list(other)}.`,
    inOrder: (me: string, now: string, before: string) => `${me} applied entry ${now} directly after entry ${before}.`,
    reign: (me: string, before: string, now: string) => `${me} went back from ${before} to ${now}.`,
    twice: (me: string, _what: string) => `${me} delivered the same broadcast twice.`,
    content: (one: readonly string[], other: readonly string[]) =>
      `For the same message ID, ${list(one)} delivered different content than ${list(other)}.`,
    fifo: (me: string, now: string, before: string) =>
      `${me} delivered message ${now} after message ${before}.`,
  },
};
