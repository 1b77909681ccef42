import type { NodeId } from '@quorate/protocols/core';
import { nullRequestDigest } from '@quorate/protocols/pbft';
import { getProtocolKind, toleratesByzantine } from '../../cluster/cluster.js';
import { findLatestSubmission } from '../../cluster/state/narration/current-state.js';
import type { AcceptedProposals } from '../../cluster/state/narration/proposals.js';
import { localToClusterTime } from '../../cluster/state/view-state/clock.js';
import { findSentContent } from '../../cluster/state/view-state/log-entries.js';
import type { TrackedMessage } from '../../cluster/state/view-state/state.js';
import type { ExplainedSentence, NarratedRun, Progress } from '../../protocols/protocol-view.js';
import { findLeader } from '../../room/observation/index.js';
import { quoteUserText } from '../../ui/redaction/redact.js';
import { joinSentences } from '../../ui/text/sentence.js';
import { type Announcement, listAnnouncements } from '../announcements.js';
import { type Cause, listNames } from '../headline/causes.js';
import { describeAccusedNodes, findLatestAccusationMs } from '../safety/displayed-safety.js';
import { safetyText } from '../safety/text.js';
import type { Stores } from '../stores/index.js';
import { behaviourText } from './text.js';

/** Says who has turned Byzantine, and what that does to a command. It never names a node whose behaviour is secret. */
export function listByzantineCauses(stores: Stores, run: NarratedRun): readonly Cause[] {
  const text = behaviourText.value;
  const all = listAnnouncements(stores).filter(
    ({ node }) => run.state.narration.nodeTable.get(node)?.kind === 'up',
  );
  const active = all.filter(({ ended }) => !ended);
  const nodes = [...new Set(active.map(({ node }) => node))];
  const ended = all
    .filter(({ node }) => !nodes.includes(node))
    .map(({ node, seenMs }) => ({ text: text.ended(listNames(run, [node])), seenMs }));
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
      return { why: text.needsColluders(run.quorum.voters.length - run.quorum.needed + 1) };
    if (progress?.stage === 'catching-up') return explainLag(stores, run, nodes, progress);
    const submittedMs = findLatestSubmission(run.state.narration)?.seenMs ?? Number.NEGATIVE_INFINITY;
    if (progress?.stage === 'idle' && submittedMs < seenMs)
      return { text: '', why: describeNextStep(stores, run, shown) };
    if (progress === null) return {};
    const attack = explainAttack(stores, run, progress, { ...shown, nodes, withholding, submittedMs });
    return { ...attack, isAboutLie: attack.why !== undefined && shown.strategy !== 'silent' };
  };
  const sentence = text.active[isAlike ? shown.strategy : 'manual'](listNames(run, nodes));
  return [...ended, { text: sentence, seenMs, isFault: true, withholding, explain }];
}

/** Colluders follow the protocol until they are enough to break it. */
function countMissingColluders(stores: Stores, run: NarratedRun): number {
  return run.quorum.voters.length - run.quorum.needed + 1 - countColluders(stores);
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
function describeNextStep({ cluster }: Stores, run: NarratedRun, { node, strategy }: Announcement): string {
  const text = behaviourText.value;
  if (isHarmlessFollower({ cluster }, run, { node, strategy })) return text.needsLeader;
  return getProtocolKind(cluster) === 'log' || strategy === 'silent' ? text.submit : text.submitThere;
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

/** Counts the voters that are down or Byzantine. `limit` says that they are too many, or is null. */
function countFaults({ state, quorum: { voters, needed } }: NarratedRun, byzantine: readonly NodeId[]) {
  const isFaulty = (node: NodeId) =>
    byzantine.includes(node) || state.narration.nodeTable.get(node)?.kind !== 'up';
  const [faulty, tolerated] = [voters.filter(isFaulty).length, voters.length - needed];
  return {
    faulty,
    limit: faulty > tolerated ? behaviourText.value.limit(voters.length, tolerated, faulty) : null,
  };
}

/** A replica catches up from f + 1 matching replies, which too many Byzantine ones can prevent. */
function explainLag(
  { cluster }: Stores,
  run: NarratedRun,
  byzantine: readonly NodeId[],
  { why }: Progress,
): Partial<ExplainedSentence> {
  const { limit } = countFaults(run, byzantine);
  return limit !== null && toleratesByzantine(cluster)
    ? { text: behaviourText.value.tooMany, why: joinSentences(limit, why) }
    : {};
}

/** One node's behaviour, with all Byzantine `nodes` and the time of the latest command. */
type Attack = Announcement & {
  readonly nodes: readonly NodeId[];
  readonly withholding: readonly NodeId[];
  readonly submittedMs: number;
};

/** Says what the Byzantine nodes did to the latest command, and why that has or has not stopped it. */
function explainAttack(
  stores: Stores,
  run: NarratedRun,
  progress: Progress,
  attack: Attack,
): Partial<ExplainedSentence> {
  const text = behaviourText.value;
  const { node, nodes, strategy, withholding, submittedMs } = attack;
  const { voters, needed } = run.quorum;
  // The messages so far concern the previous command if the user's own has not reached a node yet.
  const own = stores.commands.visibleLastMessage;
  const isPrevious = own?.outcome.type === 'waiting' && own.changedMs > submittedMs;
  const conflict =
    strategy === 'silent' || submittedMs < attack.seenMs || isPrevious
      ? null
      : describeConflictingMessages(run, node);
  const isDecided = progress.stage === 'decided';
  if (!toleratesByzantine(stores.cluster)) {
    if (isDecided && isHarmlessFollower(stores, run, attack)) return { why: text.needsLeader };
    // The protocol's own reason says better why a value is held up by an election or by a silent node.
    const isHeldUp = progress.stage === 'electing' || (withholding.length > 0 && !isDecided);
    if (conflict !== null && !isHeldUp) return { why: conflict };
  }
  const effect =
    conflict ??
    (withholding.includes(node)
      ? text.withheld(listNames(run, withholding))
      : strategy === 'forge-votes'
        ? text.forged
        : '');
  if (getProtocolKind(stores.cluster) !== 'log') return {};
  const { faulty, limit } = countFaults(run, nodes);
  if (isDecided) {
    // Two quorums must overlap only in colluders.
    const canBreak = countColluders(stores) >= 2 * needed - voters.length;
    if (strategy === 'colluding' && effect === '' && canBreak && limit !== null)
      return { why: joinSentences(limit, text.mayBreak) };
    const { awaitedLeader } = progress;
    if (limit !== null && toleratesByzantine(stores.cluster))
      return {
        why: joinSentences(effect, awaitedLeader ? text.rescued(faulty) : text.lucky(needed, faulty)),
      };
    if (effect === '') return {};
    if (awaitedLeader === undefined) {
      const hasMisled = conflict !== null && isLeading(run, node);
      return {
        why: joinSentences(effect, hasMisled ? text.onlyOne(needed) : text.tolerated(needed, voters.length)),
      };
    }
    return {
      why: joinSentences(
        effect,
        toleratesByzantine(stores.cluster) ? text.stalled(run.name(awaitedLeader)) : text.replaced,
      ),
    };
  }
  if (!toleratesByzantine(stores.cluster)) return {};
  // Silent replicas take no part in a view change either, so no timeout can end the wait.
  if (progress.stage === 'blocked')
    return limit !== null && withholding.includes(node)
      ? { why: joinSentences(effect, limit, (strategy !== 'silent' && progress.countdown) || '') }
      : {};
  // A command may then wait for ever, even without a timeout: the correct backups may never have received it.
  if (limit !== null && (conflict !== null || progress.stage === 'working' || progress.stage === 'electing'))
    return {
      text: text.tooMany,
      why: joinSentences(
        limit,
        progress.countdown || (progress.stage === 'working' && conflict) || progress.text,
      ),
    };
  return progress.stage === 'working' && conflict !== null ? { why: conflict } : {};
}

/** Says that there is evidence against a node whose behaviour is secret. */
function listAccusations(stores: Stores): readonly Cause[] {
  const seenMs = findLatestAccusationMs(stores);
  const { description, isRevealed } = describeAccusedNodes(stores);
  if (seenMs === null || isRevealed) return [];
  const explain: Cause['explain'] = (progress) => ({
    text: '',
    why: joinSentences(
      progress?.stage === 'idle' ? '' : (progress?.text ?? ''),
      safetyText.value.byzantineWhy,
    ),
  });
  return [{ text: `${description}.`, seenMs, explain }];
}

function isLeading({ state }: NarratedRun, node: NodeId): boolean {
  return findLeader(state.narration.nodeTable) === node;
}

/** Maximum number of messages to compare. Later ones are retransmissions. */
const maxCompared = 32;
/** Real time within which a report usually arrives, in ms. At the default speed, a message takes twice as long. */
const reportDelayMs = 300;

/** Says which conflicting values a node has sent to whom since the latest submission. Returns null if it has sent none. */
function describeConflictingMessages(run: NarratedRun, node: NodeId): string | null {
  const { narration, clock, completed, flights } = run.state;
  const submission = findLatestSubmission(narration);
  if (submission === undefined) return null;
  // A node may send a value before this page receives its report of the submission.
  const sinceMs = localToClusterTime(clock, submission.seenMs - reportDelayMs);
  const sent = [...completed, ...flights.values()]
    .filter(({ from, sentMs }) => from === node && sentMs >= sinceMs)
    .sort((a, b) => a.sentMs - b.sentMs || a.to.localeCompare(b.to))
    .flatMap((message) => {
      const value = describeContent(narration.proposals, message);
      return value === null ? [] : { ...message, value };
    })
    .slice(0, maxCompared);
  const name = (id: NodeId): string | null => (id === run.self ? null : run.name(id));
  // Raft's batches may start at the same index and differ in length.
  const identifyStep = ({ info: { kind, epoch, summary, entries } }: TrackedMessage): string =>
    [kind, epoch, summary['sequence'], summary['prevLogIndex'], 'prevLogIndex' in summary && entries].join();
  const first = sent.find((one) =>
    sent.some((other) => identifyStep(other) === identifyStep(one) && other.value !== one.value),
  );
  if (first === undefined) return null;
  const copies = sent.filter((each) => identifyStep(each) === identifyStep(first));
  const firstCopies = copies.filter((each) => each === copies.find(({ to }) => to === each.to));
  const parts = [...new Set(firstCopies.map(({ value }) => value))].map((value) => ({
    value,
    to: firstCopies.flatMap((each) => (each.value === value ? [name(each.to)] : [])),
  }));
  return parts.length < 2
    ? null
    : behaviourText.value[first.info.kind === 'Prepare' ? 'voted' : 'sent'](name(node), parts);
}

/** Names the value that a proposal or a PBFT vote stands for. Returns null for any other message. */
function describeContent(proposals: AcceptedProposals, message: TrackedMessage): string | null {
  const { kind, entries, summary } = message.info;
  const { commands } = safetyText.value;
  if (kind === 'PrePrepare' || (kind === 'Prepare' && 'digest' in summary))
    return summary['isNull'] === true ? commands([]) : describeDigest(proposals, String(summary['digest']));
  const content = entries > 0 && proposals.size === 0 ? findSentContent(message) : undefined;
  return content === undefined
    ? null
    : commands(content.text === undefined ? [] : [quoteUserText(content.text)]);
}

/** Names the commands that a digest stands for. Returns null if no replica has reported them. */
export function describeDigest(proposals: AcceptedProposals, digest: string): string | null {
  if (digest === nullRequestDigest) return safetyText.value.commands([]);
  const proposal = [...proposals.values()].find((each) => digest.startsWith(each.digest));
  const commands = proposal?.commands.map(({ text }) => quoteUserText(text));
  return commands === undefined ? null : safetyText.value.commands(commands);
}
