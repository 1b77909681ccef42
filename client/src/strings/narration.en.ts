import { summarizeNames } from '../ui/text/names.en.js';
import { formatCount, formatNumber, pluralize } from '../ui/text/sentence.js';

/** Joins up to two node names into one string. A longer list becomes a count of nodes. */
function shortNames(names: readonly string[]): string {
  return names.length > 2 ? `${formatNumber(names.length)} nodes` : names.join(', ');
}

/**
 * English sentences that narrate a run of a replicated log protocol. Callers pass node names and commands
 * already formatted for display.
 */
export const narrationEn = {
  title: 'Narration',
  time: 'Timeline',
  recap: 'What has happened so far',
  gotIt: 'Got it',
  history: 'Replicated log',
  committedSoFar: 'Committed so far',
  commandCount: (count: number) => formatCount(count, 'command'),
  nothingCommitted: 'Nothing yet.',
  /** The label for log entries that are not yet committed. */
  uncommitted: 'uncommitted',
  uncommittedCount: (count: number) => `${formatNumber(count)} uncommitted`,
  committedLabel: 'committed',
  continues: 'continues',
  at: (names: readonly string[]) => (names.length === 0 ? '' : `on ${names.join(', ')}`),
  onDisk: (names: readonly string[]) => `on disk only: ${names.join(', ')}`,
  catchingUp: (names: readonly string[]) => `catching up: ${names.join(', ')}`,
  internalEntries: (count: number) =>
    `${formatCount(count, 'internal entry', 'internal entries')}, such as for elections or sessions`,
  joinedCount: (count: number) => `${formatNumber(count)} joined`,
  emptyLog: 'The log has no commands yet.',
  noCommands: 'No commands to show. Elections and client sessions also add log entries.',
  now: 'now',
  past: 'past',
  resume: 'Resume',
  projectorShowsPast: 'The projector is showing the past.',
  earlier: (count: number) => formatCount(count, 'earlier event'),
  later: (count: number) => `${formatNumber(count)} later`,
  before: 'Back',
  nothingBefore: 'Nothing has happened yet.',
  isNow: 'You are viewing the present.',
  slowly: 'Replay slowly',
  /** Short labels for timeline events. */
  timeline: {
    elected: (node: string) => `${node} leads`,
    crashed: (names: readonly string[]) => `${shortNames(names)} crashed`,
    restarted: (node: string) => `${node} restarted`,
    commands: (count: number) => formatCount(count, 'command'),
    overwritten: (word: string) => `${word} overwritten`,
    equivocation: 'equivocation',
    partitioned: (names: readonly string[]) => `partition: ${shortNames(names)}`,
    parts: (count: number) => `${count} partitions`,
    link: (from: string, to: string, isBoth: boolean) => `${from} ${isBoth ? '↔' : '→'} ${to} cut`,
    links: 'links cut',
    connected: 'network healed',
  },
  /** Headlines for network partitions and cut links. */
  cut: {
    partitioned: (names: readonly string[]) =>
      `Network partition: ${summarizeNames(names)} ${pluralize(names.length, 'is', 'are')} isolated.`,
    partitionedWhy: 'No messages cross the partition in either direction.',
    parts: (count: number) => `The network has ${count} partitions.`,
    partsWhy: 'No messages get from one partition to another.',
    oneWay: (from: string, to: string) => `${from} can’t reach ${to}.`,
    oneWayWhy: (from: string, to: string) =>
      `${to} can still reach ${from}: the link is cut in one direction only.`,
    link: (from: string, to: string) => `The link between ${from} and ${to} is cut.`,
    linkWhy: 'All other nodes can still reach both.',
    from: (node: string, reached: number, others: number) =>
      `${node} reaches only ${reached} of ${others} other nodes.`,
    fromWhy: 'Its links to the rest are cut in one direction.',
    links: 'Some links are cut.',
    linksWhy: 'Some nodes can’t reach each other directly, but no node is isolated.',
  },
  elected: (node: string) => `${node} is the leader.`,
  /**
   * Sentences that explain how a node became leader, keyed by protocol. `votes` counts only the votes that
   * this tab has seen so far.
   */
  electedWhy: {
    raft: (node: string, epoch: number, votes: number, of: number) =>
      `${node} won term ${formatNumber(epoch)}${2 * votes > of ? ` with ${votes} of ${of} votes` : ''} and now sends heartbeats.`,
    'multi-paxos': (_: string, epoch: number) =>
      `Phase 1 is complete: a quorum promised to reject ballots below ${formatNumber(epoch)}.`,
    zab: (_: string, epoch: number) =>
      `A quorum has synchronized with it. Epoch ${formatNumber(epoch)} is in the broadcast phase.`,
    pbft: (node: string, epoch: number, _: number, of: number) =>
      epoch === 0
        ? `It is the primary of view 0. 3f + 1 replicas tolerate f Byzantine nodes; here f = ${Math.floor((of - 1) / 3)}.`
        : `A view change made ${node} the primary of view ${formatNumber(epoch)}.`,
  } as { readonly [words: string]: (node: string, epoch: number, votes: number, of: number) => string },
  twoLeaders: (node: string, stale: string) => `${node} is the leader. ${stale} is a stale leader.`,
  /**
   * Explains why two nodes act as leader at once. The old leader, `stale`, is still in the epoch `older`
   * (such as `term 2`) and has not learned of the epoch `newer`.
   */
  twoLeadersWhy: (stale: string, older: string, newer: string) =>
    `${stale} is still in ${older} and has not learned of ${newer}.`,
  steppedDown: (node: string) => `${node} lost contact with a quorum and stepped down (CheckQuorum).`,
  previousLeaderSilent: (stale: string) => `The previous leader, ${stale}, is not responding.`,
  leaderInMinority: (leader: string, up: number, of: number) =>
    `The leader, ${leader}, reaches only ${up - 1} of ${of - 1} other nodes.`,
  leaderInMinorityWhy: (needed: number, of: number) =>
    `Its partition has no quorum, which takes ${needed} of ${of}. Submit a command on each side.`,
  noQuorum: 'No quorum: the cluster is blocked.',
  noQuorumWhy: (up: number, of: number, needed: number) =>
    `${up} of ${of} nodes ${pluralize(up, 'is', 'are')} up. The quorum is ${needed}.`,
  allDown: 'All nodes are down.',
  allDownWhy: (words: number) =>
    words === 0
      ? ''
      : `${formatCount(words, 'committed command is', 'committed commands are')} safe on disk.`,
  restartAll: 'Restart all',
  noLeader: 'There is no leader.',
  candidates: (names: readonly string[]) =>
    `${summarizeNames(names)} timed out and became ${pluralize(names.length, 'a candidate', 'candidates')}.`,
  candidatesWhy: (epoch: number, needed: number, of: number) =>
    `Each node has one vote in term ${formatNumber(epoch)}. A candidate needs a quorum: ${needed} of ${of}.`,
  /** Headlines for the steps of replacing a leader, such as PreVote, Paxos phase 1 or a PBFT view change. */
  succession: {
    'pre-vote': (names: readonly string[]) => `${summarizeNames(names)} timed out and started PreVote.`,
    transfer: (names: readonly string[]) => `${summarizeNames(names)} became a candidate.`,
    'phase-1': (names: readonly string[]) => `Phase 1: ${summarizeNames(names)} sends Prepare.`,
    discovery: (names: readonly string[]) => `Discovery: ${summarizeNames(names)} is the prospective leader.`,
    synchronization: (names: readonly string[]) =>
      `Synchronization: ${summarizeNames(names)} sends its history.`,
    'view-change': (names: readonly string[]) =>
      `View change: ${formatCount(names.length, 'replica wants', 'replicas want')} a new primary.`,
  },
  successionWhy: {
    'pre-vote': (_: number, needed: number, of: number) =>
      `After its election timeout, a node needs ${needed} of ${of} pre-votes to become a candidate.`,
    transfer: (term: number) =>
      `The leader sent TimeoutNow to transfer leadership in term ${formatNumber(term)}.`,
    'phase-1': (ballot: number, needed: number, of: number) =>
      `Ballot ${formatNumber(ballot)} needs promises from a quorum: ${needed} of ${of}.`,
    discovery: (_: number, needed: number, of: number) =>
      `A quorum (${needed} of ${of}) must promise it a new epoch.`,
    synchronization: (epoch: number, needed: number, of: number) =>
      `Epoch ${formatNumber(epoch)} starts once a quorum (${needed} of ${of}) has adopted that history.`,
    'view-change': (view: number, needed: number, of: number) =>
      `View ${formatNumber(view)} needs VIEW-CHANGE from a quorum (${needed} of ${of}), then a NEW-VIEW.`,
  },
  phase: 'Phase',
  /** Display names of protocol phases, such as Paxos's prepare phase or ZAB's discovery phase. */
  phases: {
    'phase-1': 'phase 1: prepare',
    'phase-2': 'phase 2: accept',
    chosen: 'chosen',
    election: 'election',
    discovery: 'discovery',
    synchronization: 'synchronization',
    broadcast: 'broadcast',
    'pre-prepare': 'pre-prepare',
    prepare: 'prepare',
    commit: 'commit',
    'view-change': 'view change',
  } as { readonly [phase: string]: string },
  leaderCrashed: (node: string) => `The leader, ${node}, has crashed.`,
  noLeaderWhy: {
    raft: 'Without heartbeats, a node’s election timeout (its ring) expires and it starts an election.',
    'multi-paxos': 'The first node to time out starts phase 1 (prepare) with a higher ballot.',
    zab: 'In the election phase, nodes vote for the most up-to-date history.',
    pbft: 'A view change replaces the primary when a pending request times out.',
  } as { readonly [words: string]: string },
  notCommitted: (author: string, word: string) => `${author}’s “${word}” is uncommitted.`,
  notCommittedWhy: (holders: number, of: number, needed: number) =>
    holders < needed
      ? `It is in ${holders} of ${of} logs. Committing it needs a quorum of ${needed}.`
      : `It is in ${holders} of ${of} logs, but the leader has not confirmed a quorum yet.`,
  /**
   * Formats the number of PBFT replicas that have sent matching messages, compared with the quorum size: `2
   * of 3 needed`.
   */
  agree: (agree: number, needed: number) => `${agree} of ${needed} needed`,
  agreeWhy: (agree: number, needed: number) =>
    agree < needed
      ? `Prepare phase: ${agree} matching. The quorum is ${needed}, because replicas may be Byzantine.`
      : `Commit phase: a quorum of ${needed} has prepared it, and the replicas exchange COMMITs.`,
  /**
   * Headline for a node that sent conflicting commands to two nodes. The sender, `who`, is null while its
   * identity is secret. `otherWord` is null if the second node received nothing.
   */
  equivocation: (who: string | null, to: string, word: string, other: string, otherWord: string | null) =>
    otherWord === null
      ? `${who ?? 'A node'} sent “${word}” to ${to}, but not to ${other}.`
      : `${who ?? 'A node'} sent ${to} “${word}” first, but ${other} “${otherWord}” first.`,
  equivocationWhy:
    'The primary must send every replica the same order. This Byzantine fault is equivocation.',
  equivocationUnnamedWhy:
    'A Byzantine fault: two replicas accepted different requests for one sequence number.',
  committed: (author: string, word: string) => `${author}’s “${word}” is committed.`,
  committedWhy: (holders: number, of: number) =>
    `It is in ${holders} of ${of} logs. A quorum has stored it, so it survives crashes.`,
  committedByQuorum: (needed: number, of: number, tolerated: number) =>
    `A quorum (${needed} of ${of}) committed it. 3f + 1 replicas tolerate f Byzantine nodes; here f = ${tolerated}.`,
  committedOnRetry: 'Its first entry was overwritten. The client retried, and the new entry was committed.',
  retried: 'The client has retried the command as a new entry.',
  committedInARow: (count: number) => `${formatCount(count, 'command')} committed in a row.`,
  overwritten: (node: string, word: string) => `“${word}” is overwritten in ${node}’s log.`,
  overwrittenWhy: 'That entry was uncommitted, so the new leader overwrote it.',
  crashed: (names: readonly string[]) =>
    `${summarizeNames(names)} ${pluralize(names.length, 'has', 'have')} crashed.`,
  restarted: (names: readonly string[]) => `${summarizeNames(names)} restarted.`,
  upWhy: (up: number, of: number, needed: number) =>
    `${up} of ${of} nodes ${pluralize(up, 'is', 'are')} up. The quorum is ${needed}.`,
  restartedWhy: 'A node recovers its log from disk, then catches up with the others.',
};
