import { evidenceEn } from './evidence.en.js';
import { list } from './names.en.js';
import { num } from './sentence.js';

/** Names of rules, where a word for word reading would not do. */
const names: { readonly [rule: string]: string } = {
  'one-prepared': 'Never two requests under one number',
  'one-vote-a-term': 'One vote for each term',
  'term-never-back': 'No way back to an older term',
  'commit-never-back': 'No way back for what was applied',
  'one-primary-a-view': 'One primary for each view',
  'view-never-back': 'No way back to an older view',
  'one-value-a-ballot': 'One value for each ballot',
  'one-leader-an-epoch': 'One leader for each epoch',
  'one-promise-an-epoch': 'One promise for each epoch',
  'epoch-never-back': 'No way back to an older epoch',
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
  `${list(nodes)} ${nodes.length === 1 ? 'has' : 'have'} ${evidenceEn.commands(commands)}`;

/** The safety panel, in English. */
export const safetyEn = {
  title: 'Safety',
  /** For a button. */
  holdInShort: (all: number) => (all === 1 ? '1 rule holds' : `${all} rules hold`),
  brokenInShort: (broken: number) => (broken === 1 ? '1 rule broken' : `${broken} rules broken`),
  liesInShort: 'Somebody lies',
  /** For the headline. */
  isBroken: (rule: string) => `${rule} is broken.`,
  violation: {
    title: 'Agreement violated.',
    conflict: (sequence: number, first: Side, second: Side) =>
      `At sequence number ${num(sequence)}, ${holds(first)} but ${holds(second)}.`,
    byzantine: (names: readonly string[], all: number, tolerated: number) =>
      `Byzantine: ${list(names)} (${names.length} of ${all}; tolerated: f = ${tolerated}).`,
  },
  liesWhy: 'Two of its statements can’t both be honest. Who is it?',
  toNow: 'Back to now',
  nameOf: (rule: string): string => {
    const words = names[rule] ?? rule.replaceAll('-', ' ');
    return words.charAt(0).toUpperCase() + words.slice(1);
  },
  /** The protocol's own sentence is English. */
  sentenceOf: (_rule: string, english: string): string => english,
  verdicts: { holds: 'holds', broken: 'is broken', untold: 'can’t be said yet' },
  allHold: (all: number) => (all === 1 ? 'The rule holds' : `All ${all} rules hold`),
  someHold: (some: number, all: number) =>
    `${some} of ${all} rules hold. Nothing to check yet for the others`,
  someBroken: (some: number, all: number) => `${some} of ${all} rules broken`,
  unjudged: 'Can’t be judged',
  incomplete: (missing: number) =>
    `Nothing broken, but ${missing} ${missing === 1 ? 'report is' : 'reports are'} missing`,
  /** Liars that collude report as the honest do: who stands apart may be whom they have misled. */
  unless: (who: readonly string[], borne: number, all: number) =>
    who.length === 0
      ? `more than ${borne} of ${all} lie`
      : `more than ${borne} of ${all} lie, or ${reportsOf(who)} are false; nobody can tell yet`,
  /** Said of a protocol that trusts every node. */
  eitherWay: (who: readonly string[]) =>
    who.length === 0
      ? 'a node lied to others, or several report what is false; nobody can tell which'
      : `a node lied to others, or ${reportsOf(who)} are false; nobody can tell which`,
  /** Said of a read that was answered by a lease. */
  clocks: 'a lease is only as good as the clocks, and one of them goes wrong',
  /** Where more are known to lie than the protocol survives, that is the reason. */
  tooMany: (known: number, all: number, protocol: string, borne: number) =>
    `${known} of ${all} ${known === 1 ? 'is' : 'are'} known to lie; ${protocol} survives ${borne === 0 ? 'none' : borne}`,
  borne: (liars: number) =>
    liars === 0
      ? 'This protocol trusts every node: it survives no liar.'
      : `With so many voters this protocol survives ${liars === 1 ? '1 liar' : `${liars} liars`}.`,
  /** The evidence says who they are, to those who ask for it. */
  leftOut: (count: number) =>
    `Reports of ${count === 1 ? 'one node' : `${count} nodes`} are left out: known to lie.`,
  andMore: (more: number) => `And ${more} more.`,
  show: (who: string) => `Show at ${who}`,
  reasons: {
    leads: (one: string, other: string, reign: string) => `${one} and ${other} both lead ${reign}.`,
    votes: (me: string, one: string, other: string, reign: string) =>
      `${me} gave its word to ${one} and to ${other} in ${reign}.`,
    stale: (me: string, client: string, read: string, other: string, decided: string) =>
      `${me} answered ${client === me ? 'its own user' : client} as of entry ${read}, by its lease; ${other} had entry ${decided} by then.`,
    decided: (one: readonly string[], other: readonly string[]) =>
      `${list(one)} ${one.length > 1 ? 'take' : 'takes'} another value for chosen than ${list(other)}.`,
    accepted: (ballot: string, one: readonly string[], other: readonly string[]) =>
      `Under ballot ${ballot} ${list(one)} accepted another value than ${list(other)}.`,
    applied: (index: string, one: readonly string[], a: string, other: readonly string[], b: string) =>
      `After entry ${index} the store is ${a} at ${list(one)}, and ${b} at ${list(other)}.`,
    prepared: (view: string, number: string, one: readonly string[], other: readonly string[]) =>
      `In view ${view} another request is prepared at number ${number} at ${list(one)} than at ${list(other)}.`,
    committed: (sequence: string, one: readonly string[], other: readonly string[]) =>
      `At sequence number ${sequence}, ${list(one)} committed a different request than ${list(other)}.`,
    inOrder: (me: string, now: string, before: string) => `${me} applied entry ${now} right after ${before}.`,
    reign: (me: string, before: string, now: string) => `${me} went back from ${before} to ${now}.`,
    twice: (me: string, _what: string) => `${me} delivered the same broadcast twice.`,
    content: (one: readonly string[], other: readonly string[]) =>
      `${list(one)} delivered another content under the same name than ${list(other)}.`,
    fifo: (me: string, now: string, before: string) =>
      `${me} delivered number ${now} after number ${before}.`,
  },
};
