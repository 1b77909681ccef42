import { byzantineQuorumSize, type NodeId } from '@quorate/protocols/core';
import { nullRequestDigest } from '@quorate/protocols/pbft';
import { getProtocolKind, toleratesByzantine } from '../../cluster/cluster.js';
import { findLatestSubmission } from '../../cluster/state/narration/current-state.js';
import type { AcceptedProposals } from '../../cluster/state/narration/proposals.js';
import { localToClusterTime } from '../../cluster/state/view-state/clock.js';
import { findSentContent } from '../../cluster/state/view-state/log-entries.js';
import type { TrackedMessage } from '../../cluster/state/view-state/state.js';
import type { Claim } from '../../protocols/claim.js';
import type { NarratedRun, Progress } from '../../protocols/protocol-view.js';
import { findLeader } from '../../room/observation/index.js';
import { type Announcement, listAnnouncements } from '../announcements.js';
import type { Cause, Explanation } from '../headline/causes.js';
import {
  describeAccusedNodes,
  findLatestAccusationMs,
  getAccusedNodesAtDisplayedTime,
} from '../safety/displayed-safety.js';
import type { Stores } from '../stores/index.js';

/** Says who has turned Byzantine, and what that does to a command. It never names a node whose behaviour is secret. */
export function listByzantineCauses(stores: Stores, run: NarratedRun): readonly Cause[] {
  const all = listAnnouncements(stores).filter(
    ({ node }) => run.state.narration.nodeTable.get(node)?.kind === 'up',
  );
  const active = all.filter(({ ended }) => !ended);
  const nodes = [...new Set(active.map(({ node }) => node))];
  const ended = all
    .filter(({ node }) => !nodes.includes(node))
    .map(({ node, seenMs }): Cause => ({ text: { kind: 'correct-again', node }, seenMs }));
  // Each Byzantine student reads what their own node has sent.
  const shown =
    active.find(({ node }) => node === run.self) ??
    active.find(({ node }) => isLeading(run, node)) ??
    active.find(({ strategy }) => strategy !== 'silent') ??
    active[0];
  if (shown === undefined) return [...ended, ...listAccusations(stores)];
  const isAlike = active.every(({ strategy }) => strategy === shown.strategy);
  const seenMs = Math.max(...active.map((each) => each.seenMs));
  const missing = countMissingColluders(stores, run);
  const withholding = listWithholding(run, active, missing <= 0);
  const explain: Cause['explain'] = (progress) => {
    if (
      isAlike &&
      shown.strategy === 'colluding' &&
      missing > 0 &&
      (progress?.stage === 'idle' || progress?.stage === 'decided')
    )
      return { why: [{ kind: 'needs-colluders', count: countNeededColluders(run) }] };
    if (progress?.stage === 'catching-up') return explainLag(stores, run, nodes, progress);
    const submittedMs = findLatestSubmission(run.state.narration)?.seenMs ?? Number.NEGATIVE_INFINITY;
    if (progress?.stage === 'idle' && submittedMs < seenMs)
      return { text: null, why: [describeNextStep(stores, run, shown)] };
    if (progress === null) return {};
    const attack = explainAttack(stores, run, progress, { ...shown, nodes, withholding, submittedMs });
    return { ...attack, isAboutLie: attack.why !== undefined && shown.strategy !== 'silent' };
  };
  const text: Claim = { kind: 'byzantine', nodes, strategy: isAlike ? shown.strategy : 'manual' };
  return [...ended, { text, seenMs, isFault: true, withholding, explain }];
}

/** Colluders follow the protocol until they are enough to break it. */
function countMissingColluders(stores: Stores, run: NarratedRun): number {
  return countNeededColluders(run) - countColluders(stores);
}

/** Colluders plan for the standard quorum, whatever size the run sets. */
function countNeededColluders({ quorum: { voters } }: NarratedRun): number {
  return voters.length - byzantineQuorumSize(voters.length) + 1;
}

function countColluders(stores: Stores): number {
  return listAnnouncements(stores).filter(({ strategy, ended }) => strategy === 'colluding' && !ended).length;
}

/** Returns the silent nodes and, unless one of them is the primary, the colluding ones. */
function listWithholding(
  run: NarratedRun,
  active: readonly Announcement[],
  hasCollusionBegun: boolean,
): readonly NodeId[] {
  const using = (name: string): NodeId[] =>
    active.flatMap(({ node, strategy }) => (strategy === name ? node : []));
  const isBoycott = hasCollusionBegun && !using('colluding').some((node) => isLeading(run, node));
  return [...using('silent'), ...(isBoycott ? using('colluding') : [])];
}

/** Says what must happen for a behaviour to have an effect. */
function describeNextStep({ cluster }: Stores, run: NarratedRun, { node, strategy }: Announcement): Claim {
  if (isHarmlessFollower({ cluster }, run, { node, strategy })) return { kind: 'harmless-follower' };
  return {
    kind:
      getProtocolKind(cluster) === 'log' || strategy === 'silent' ? 'next-command-shows' : 'next-value-shows',
  };
}

function isHarmlessFollower(
  { cluster }: Stores<'cluster'>,
  run: NarratedRun,
  { node, strategy }: Pick<Announcement, 'node' | 'strategy'>,
): boolean {
  return (
    strategy === 'equivocating' &&
    getProtocolKind(cluster) === 'log' &&
    !toleratesByzantine(cluster) &&
    !isLeading(run, node)
  );
}

/** Says that too many voters are down or Byzantine. Returns null if the protocol tolerates them. */
function findExcess(
  { state, quorum: { voters, needed } }: NarratedRun,
  byzantine: readonly NodeId[],
): Claim<'over-limit'> | null {
  const isFaulty = (node: NodeId) =>
    byzantine.includes(node) || state.narration.nodeTable.get(node)?.kind !== 'up';
  const [count, of] = [voters.filter(isFaulty).length, voters.length];
  return count > of - needed ? { kind: 'over-limit', count, needed, of } : null;
}

/** A replica catches up from f + 1 matching replies, which too many Byzantine ones can prevent. */
function explainLag(
  { cluster }: Stores,
  run: NarratedRun,
  byzantine: readonly NodeId[],
  { why }: Progress,
): Explanation {
  const limit = findExcess(run, byzantine);
  return limit !== null && toleratesByzantine(cluster)
    ? { text: { kind: 'unguaranteed' }, why: [limit, ...why] }
    : {};
}

/** One node's behaviour, with all Byzantine `nodes` and the time of the latest command. */
type Attack = Announcement & {
  readonly nodes: readonly NodeId[];
  readonly withholding: readonly NodeId[];
  readonly submittedMs: number;
};

/** Says what the Byzantine nodes did to the latest command, and why that has or has not stopped it. */
function explainAttack(stores: Stores, run: NarratedRun, progress: Progress, attack: Attack): Explanation {
  const { node, nodes, strategy, withholding, submittedMs } = attack;
  // The messages so far concern the previous command if the user's own has not reached a node yet.
  const own = stores.commands.visibleLastMessage;
  const isPrevious = own?.outcome.type === 'waiting' && own.changedMs > submittedMs;
  const conflict =
    strategy === 'silent' || submittedMs < attack.seenMs || isPrevious
      ? null
      : describeConflictingMessages(run, node);
  const isDecided = progress.stage === 'decided';
  if (!toleratesByzantine(stores.cluster)) {
    if (isDecided && isHarmlessFollower(stores, run, attack)) return { why: [{ kind: 'harmless-follower' }] };
    // The protocol's own reason says better why a value is held up by an election or by a silent node.
    const isHeldUp = progress.stage === 'electing' || (withholding.length > 0 && !isDecided);
    if (conflict !== null && !isHeldUp) return { why: [conflict] };
  }
  if (getProtocolKind(stores.cluster) !== 'log') return {};
  const effect: Claim | null =
    conflict ??
    (withholding.includes(node)
      ? { kind: 'sends-no-votes', nodes: withholding }
      : strategy === 'forge-votes'
        ? { kind: 'forgery-fails' }
        : null);
  if (isDecided) return explainCommit(stores, run, progress, attack, effect);
  if (!toleratesByzantine(stores.cluster)) return {};
  const limit = findExcess(run, nodes);
  // Silent replicas take no part in a view change either, so no timeout can end the wait.
  if (progress.stage === 'blocked')
    return limit !== null && withholding.includes(node)
      ? because(effect, limit, strategy === 'silent' ? null : progress.countdown)
      : {};
  const lie = progress.stage === 'working' ? conflict : null;
  // A command may then wait for ever, even without a timeout: the correct backups may never have received it.
  if (limit !== null && (conflict !== null || progress.stage === 'working' || progress.stage === 'electing'))
    return { text: { kind: 'unguaranteed' }, ...because(limit, progress.countdown ?? lie ?? progress.text) };
  return lie === null ? {} : because(lie);
}

/** Says why a command has committed despite an attack, whose `effect` may be unknown. */
function explainCommit(
  stores: Stores,
  run: NarratedRun,
  { text, awaitedLeader }: Progress,
  { node, nodes, strategy }: Attack,
  effect: Claim | null,
): Explanation {
  if (text.kind !== 'committed') return {};
  const [{ value }, { voters, needed }] = [text, run.quorum];
  const [limit, isTolerant] = [findExcess(run, nodes), toleratesByzantine(stores.cluster)];
  // Two quorums must overlap only in colluders.
  const canBreak = countColluders(stores) >= 2 * needed - voters.length;
  if (strategy === 'colluding' && effect === null && canBreak && limit !== null)
    return because(limit, { kind: 'may-break' });
  if (limit !== null && isTolerant) {
    const { count } = limit;
    return because(
      effect,
      awaitedLeader ? { kind: 'stalled-at-risk', value, count } : { kind: 'lucky', value, needed, count },
    );
  }
  if (effect === null) return {};
  if (awaitedLeader !== undefined)
    return because(
      effect,
      isTolerant ? { kind: 'stalled', value, node: awaitedLeader } : { kind: 'leader-replaced', value },
    );
  return 'shares' in effect && isLeading(run, node)
    ? because(effect, { kind: 'only-one', value, needed }, describeMisled(run, node, value))
    : because(effect, { kind: 'tolerated', value, needed, of: voters.length });
}

/** Names the backups that accepted the primary's other proposal, and have since executed the committed one. */
function describeMisled({ state: { narration } }: NarratedRun, primary: NodeId, value: string): Claim | null {
  const proposals = [...narration.proposals.values()];
  const won = proposals.findLast(({ commands }) => commands.some(({ text }) => text === value));
  const nodes = proposals
    .filter(
      ({ epoch, sequence, digest }) =>
        epoch === won?.epoch && sequence === won.sequence && digest !== won.digest,
    )
    .flatMap(({ acceptedBy, sequence }) =>
      [...acceptedBy].filter(
        (node) =>
          node !== primary && (narration.nodeTable.get(node)?.observation?.slots?.executed ?? 0) >= sequence,
      ),
    );
  return nodes.length === 0 ? null : { kind: 'misled', value, nodes };
}

function because(...claims: readonly (Claim | null | undefined)[]): Explanation {
  return { why: claims.flatMap((claim) => claim ?? []) };
}

/** Says that there is evidence against a node whose behaviour is secret. */
function listAccusations(stores: Stores): readonly Cause[] {
  const seenMs = findLatestAccusationMs(stores);
  if (seenMs === null || describeAccusedNodes(stores).isRevealed) return [];
  const { kind, nodes } = getAccusedNodesAtDisplayedTime(stores);
  const explain: Cause['explain'] = (progress) => ({
    text: null,
    ...because(progress?.stage === 'idle' ? null : progress?.text, { kind: 'which-node' }),
  });
  return [
    {
      text: { kind: 'accused', count: nodes.length, isSigned: kind === 'signed' },
      seenMs,
      isOngoing: true,
      explain,
    },
  ];
}

function isLeading({ state }: NarratedRun, node: NodeId): boolean {
  return findLeader(state.narration.nodeTable) === node;
}

/** Maximum number of messages to compare. Later ones are retransmissions. */
const maxCompared = 32;
/** Real time within which a report usually arrives, in ms. At the default speed, a message takes twice as long. */
const reportDelayMs = 300;

/** Says which conflicting values a node has sent to whom since the latest submission. Returns null if it has sent none. */
function describeConflictingMessages(run: NarratedRun, node: NodeId): Claim | null {
  const { narration, clock, completed, flights } = run.state;
  const submission = findLatestSubmission(narration);
  if (submission === undefined) return null;
  // A node may send a value before this page receives its report of the submission.
  const sinceMs = localToClusterTime(clock, submission.seenMs - reportDelayMs);
  const sent = [...completed, ...flights.values()]
    .filter(({ from, sentMs }) => from === node && sentMs >= sinceMs)
    .sort((a, b) => a.sentMs - b.sentMs || a.to.localeCompare(b.to))
    .flatMap((message) => {
      const values = findValues(narration.proposals, message);
      return values === null ? [] : { ...message, values, content: JSON.stringify(values) };
    })
    .slice(0, maxCompared);
  // Raft's batches may start at the same index and differ in length.
  const identifyStep = ({ info: { kind, epoch, summary, entries } }: TrackedMessage): string =>
    [kind, epoch, summary['sequence'], summary['prevLogIndex'], 'prevLogIndex' in summary && entries].join();
  const first = sent.find((one) =>
    sent.some((other) => identifyStep(other) === identifyStep(one) && other.content !== one.content),
  );
  if (first === undefined) return null;
  const copies = sent.filter((each) => identifyStep(each) === identifyStep(first));
  const firstCopies = copies.filter((each) => each === copies.find(({ to }) => to === each.to));
  const shares = [...new Map(firstCopies.map(({ content, values }) => [content, values]))].map(
    ([content, values]) => ({
      values,
      nodes: firstCopies.flatMap((each) => (each.content === content ? each.to : [])),
    }),
  );
  return shares.length < 2
    ? null
    : { kind: first.info.kind === 'Prepare' ? 'voted-conflicting' : 'sent-conflicting', node, shares };
}

/** Returns the values that a proposal or a PBFT vote stands for. Returns null for any other message. */
function findValues(proposals: AcceptedProposals, message: TrackedMessage): readonly string[] | null {
  const { kind, entries, summary } = message.info;
  if (kind === 'PrePrepare' || (kind === 'Prepare' && 'digest' in summary))
    return summary['isNull'] === true ? [] : findBatchValues(proposals, String(summary['digest']));
  const content = entries > 0 && proposals.size === 0 ? findSentContent(message) : undefined;
  return content === undefined ? null : content.text === undefined ? [] : [content.text];
}

/** Returns the commands that a digest stands for. Returns null if no replica has reported them. */
export function findBatchValues(proposals: AcceptedProposals, digest: string): readonly string[] | null {
  if (digest === nullRequestDigest) return [];
  const proposal = [...proposals.values()].find((each) => digest.startsWith(each.digest));
  return proposal?.commands.map(({ text }) => text) ?? null;
}
