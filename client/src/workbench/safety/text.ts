import { defineText } from '../../ui/text/language.js';
import { joinNames } from '../../ui/text/lists.en.js';
import { formatCount, formatNumber, pluralize } from '../../ui/text/sentence.js';

const listCommands = (commands: readonly string[]): string =>
  commands.length === 0 ? 'an empty no-op' : commands.map((command) => `“${command}”`).join(', ');

const reportsOf = (who: readonly string[]): string =>
  `${joinNames(
    who.map((name) => `${name}’s`),
    'or',
  )} reports`;

/** A sentence that describes the violation of each invariant, keyed by the invariant's code. */
const violations: { readonly [code: string]: string } = {
  'fresh-reads': 'A stale read occurred.',
  agreement: 'Two nodes executed different commands.',
  'commit-monotonic': 'A node’s applied index decreased.',
  'no-duplication': 'A message was delivered twice.',
  integrity: 'A forged or altered message was delivered.',
  fifo: 'Messages were delivered out of order.',
  'fifo-order': 'Messages were delivered out of order.',
  'election-safety': 'One term has two leaders.',
  'leader-append-only': 'A leader removed an entry from its own log.',
  'log-matching': 'Two logs disagree.',
  'leader-completeness': 'A leader lacks a committed entry.',
  'at-most-once': 'A command was executed twice.',
  'one-vote-per-term': 'A node voted twice in one term.',
  'state-machine-safety': 'Two nodes applied different entries.',
  'term-monotonic': 'A node’s term decreased.',
  'one-value-per-ballot': 'One ballot has two values.',
  'one-value-chosen': 'Two different values were chosen.',
  'promise-kept': 'An acceptor broke its promise.',
  'one-leader-per-epoch': 'One epoch has two leaders.',
  'one-promise-per-epoch': 'A node promised one epoch to two leaders.',
  'epochs-monotonic': 'A node’s epoch decreased.',
  'one-prepared': 'Two requests share a sequence number.',
  'executed-in-order': 'Requests were executed out of order.',
  'one-primary-per-view': 'One view has two primaries.',
  'view-monotonic': 'A replica’s view number decreased.',
};

/** Text for the safety panel, which shows whether each invariant holds. */
export const safetyText = defineText('safety', {
  title: 'Safety',
  paperInvariants: (figure: number) => `Figure ${figure} of the Raft paper`,
  otherInvariants: 'Other checks',
  details: 'Details',
  dismiss: 'Dismiss',
  holdInShort: (all: number) => formatCount(all, 'invariant holds', 'invariants hold'),
  violatedInShort: (violated: number) => `${formatCount(violated, 'invariant')} violated`,
  /** The headline for a violated invariant that `violations` does not list. */
  isViolated: (invariant: string) => `The invariant “${invariant}” is violated.`,
  violations,
  violation: {
    title: (index: number | null) =>
      `Agreement violated${index === null ? '' : ` at entry ${formatNumber(index)}`}.`,
    lasts: 'Agreement is already broken in this run, so nothing is guaranteed.',
    conflict: (one: string, value: string, other: string, otherValue: string) =>
      `${one} has ${value}, but ${other} has ${otherValue}.`,
    byzantine: (names: readonly string[], limit: string) =>
      `${joinNames(names)} ${pluralize(names.length, 'was', 'were')} Byzantine, and ${limit}`,
    lied: (names: readonly string[], limit: string) =>
      `${joinNames(names)} lied by sending different values, and ${limit}`,
    votedTwice: (names: readonly string[], quorum: number) =>
      `${joinNames(names)} voted for both, so each got ${quorum} votes.`,
    limit: (all: number, tolerated: number) =>
      `${all} replicas tolerate only ${formatCount(tolerated, 'Byzantine node')}.`,
    crashesOnly: (protocol: string) => `${protocol} tolerates only crashes.`,
  },
  /** Text about nodes that were restarted with an empty disk. */
  disk: {
    lost: (names: readonly string[]) =>
      `${joinNames(names)} lost ${pluralize(names.length, 'its disk', 'their disks')}`,
    contradicts: (names: readonly string[]) =>
      `${joinNames(names)} sent conflicting messages, before and after losing a disk`,
  },
  /**
   * Text for the agreement property of a broadcast. It is a liveness property, so no finite trace can violate
   * it.
   */
  broadcastAgreement: {
    name: 'Agreement',
    status: (pending: number) =>
      pending === 0 ? '(holds)' : `(${formatCount(pending, 'message')} not yet delivered everywhere)`,
    description: 'If one correct node delivers a message, every correct node eventually delivers it.',
    notGuaranteed: (protocol: string) => `${protocol} does not guarantee this.`,
  },
  toNow: 'Back to now',
  verdicts: { holds: '(holds)', violated: '(violated)', unchecked: '(no data yet)' },
  allHold: (all: number) =>
    all === 1 ? 'The invariant holds' : `${all === 2 ? 'Both' : `All ${all}`} invariants hold`,
  someHold: (some: number, all: number) =>
    `${some} of ${formatCount(all, 'invariant')} ${pluralize(some, 'holds', 'hold')}. No data yet for the rest`,
  someViolated: (some: number, all: number) => `${some} of ${formatCount(all, 'invariant')} violated`,
  uncheckable: 'Can’t be checked',
  incomplete: (missing: number) =>
    `No violations, but ${formatCount(missing, 'report is', 'reports are')} missing`,
  /**
   * Gives the two possible causes of a violation under a Byzantine-tolerant protocol: too many nodes are
   * Byzantine, or the nodes in `who` misreported their state.
   */
  unless: (who: readonly string[], tolerance: number, all: number) =>
    who.length === 0
      ? `more than ${tolerance} of ${all} nodes are Byzantine`
      : `either more than ${tolerance} of ${all} nodes are Byzantine, or ${reportsOf(who)} are false`,
  /** Explains a violation in a protocol that tolerates no Byzantine nodes. */
  eitherWay: (who: readonly string[]) =>
    `either a Byzantine node misled the others, or ${who.length === 0 ? 'several reports' : reportsOf(who)} are false`,
  /** Explains a stale read that was served from a lease. */
  clocks: 'leases are safe only with bounded clock drift, and one clock is too far off',
  /** Explains a violation when more nodes are known to be Byzantine than the protocol tolerates. */
  tooMany: (known: number, all: number, protocol: string, tolerance: number) =>
    `${known} of ${all} nodes ${pluralize(known, 'is', 'are')} known to be Byzantine; ${protocol} tolerates ${tolerance === 0 ? 'none' : `f = ${tolerance}`}`,
  tolerance: (byzantineNodes: number) =>
    byzantineNodes === 0
      ? 'This cluster tolerates no Byzantine nodes.'
      : `This cluster tolerates f = ${formatCount(byzantineNodes, 'Byzantine node')} (n ≥ 3f + 1).`,
  /** Says how many known Byzantine nodes the invariant checks ignore, without naming them. */
  leftOut: (count: number) => `Reports from ${formatCount(count, 'known Byzantine node')} are ignored.`,
  andMore: (more: number) => `And ${more} more.`,
  show: (who: string) => `Show on ${who}`,
  reasons: {
    leads: (one: string, other: string, epoch: string) => `${one} and ${other} are both leaders of ${epoch}.`,
    votes: (me: string, one: string, other: string, epoch: string) =>
      `${me} supported both ${one} and ${other} in ${epoch}.`,
    stale: (me: string, client: string, read: string, other: string, chosen: string) =>
      `${me} answered ${client === me ? 'a' : `${client}’s`} read as of entry ${read}, but ${other} already had entry ${chosen}.`,
    chosen: (one: readonly string[], other: readonly string[]) =>
      `${joinNames(one)} learned a different chosen value than ${joinNames(other)}.`,
    accepted: (ballot: string, one: readonly string[], other: readonly string[]) =>
      `In ballot ${ballot}, ${joinNames(one)} accepted a different value than ${joinNames(other)}.`,
    applied: (index: string, one: readonly string[], other: readonly string[]) =>
      `After entry ${index}, the store on ${joinNames(one)} differs from that on ${joinNames(other)}.`,
    prepared: (view: string, number: string, one: readonly string[], other: readonly string[]) =>
      `At sequence number ${number} in view ${view}, ${joinNames(one)} prepared a different request than ${joinNames(other)}.`,
    committed: (sequence: string, one: readonly string[], other: readonly string[]) =>
      `At sequence number ${sequence}, ${joinNames(one)} committed a different request than ${joinNames(other)}.`,
    removed: (leader: string, index: string, term: string) =>
      `${leader} removed entry ${index} while it was the leader of term ${term}.`,
    mismatch: (one: string, other: string, index: string, term: string) =>
      `${one} and ${other} both have entry ${index} from term ${term}, but their logs are not identical up to it.`,
    incomplete: (holder: string, leader: string, index: string, term: string) =>
      `${holder} reported entry ${index} as committed, but ${leader}, the leader of term ${term}, does not have it.`,
    executedTwice: (client: string, one: string, other: string) =>
      `${client}’s command was executed as entry ${one} and again as entry ${other}.`,
    inOrder: (me: string, now: string, before: string) =>
      `${me} applied entry ${now} directly after entry ${before}.`,
    epoch: (me: string, before: string, now: string) => `${me} went back from ${before} to ${now}.`,
    twice: (me: string, _what: string) => `${me} delivered the same broadcast twice.`,
    content: (one: readonly string[], other: readonly string[]) =>
      `For the same message ID, ${joinNames(one)} delivered different content than ${joinNames(other)}.`,
    fifo: (me: string, now: string, before: string) =>
      `${me} delivered message ${now} after message ${before}.`,
  },
  /** One-line summaries. `names` is null while the accused nodes must stay anonymous. */
  accused: {
    signed: (names: readonly string[] | null, count: number) =>
      `Signatures prove that ${names === null ? (count === 1 ? 'a node' : `${count} nodes`) : joinNames(names)} ${pluralize(count, 'is', 'are')} Byzantine`,
    unsigned: (names: readonly string[] | null, count: number) =>
      `${names === null ? (count === 1 ? 'A node' : `${count} nodes`) : joinNames(names)} reportedly sent conflicting messages`,
  },
  commands: listCommands,
});
