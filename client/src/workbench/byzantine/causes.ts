import type { NodeId } from '@quorate/protocols/core';
import { getProtocolKind, toleratesByzantine } from '../../cluster/cluster.js';
import { findLatestSubmission, findLeaders } from '../../cluster/state/narration/current-state.js';
import type { ExplainedSentence, NarratedRun, Progress } from '../../protocols/protocol-view.js';
import { joinSentences } from '../../ui/text/sentence.js';
import { type Announcement, listAnnouncements } from '../announcements.js';
import { type Cause, listNames } from '../headline/causes.js';
import { describeAccusedNodes, findLatestAccusationMs } from '../safety/displayed-safety.js';
import { safetyText } from '../safety/text.js';
import type { Stores } from '../stores/index.js';
import { describeConflictingMessages } from './sent-messages.js';
import { behaviourText } from './text.js';

/** Says who has turned Byzantine, and what that does to a command. It never names a node whose behaviour is secret. */
export function listByzantineCauses(stores: Stores, run: NarratedRun): readonly Cause[] {
  const text = behaviourText.value;
  const all = listAnnouncements(stores).filter(({ node }) => run.state.narration.members.get(node)?.isUp);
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
  const explain = (progress: Progress | null): Partial<ExplainedSentence> => {
    if (
      isAlike &&
      shown.strategy === 'colluding' &&
      missing > 0 &&
      (progress?.stage === 'idle' || progress?.stage === 'decided')
    )
      return { why: text.needsColluders(run.quorum.voters.length - run.quorum.needed + 1) };
    const submittedMs = findLatestSubmission(run.state.narration)?.seenMs ?? Number.NEGATIVE_INFINITY;
    if (progress?.stage === 'idle' && submittedMs < seenMs)
      return { text: '', why: describeNextStep(stores, run, shown) };
    return progress === null
      ? {}
      : explainAttack(stores, run, progress, { ...shown, nodes, withholding, submittedMs });
  };
  const sentence = text.active[isAlike ? shown.strategy : 'manual'](listNames(run, nodes));
  return [...ended, { text: sentence, seenMs, isFault: true, withholding, explain }];
}

/** Colluders follow the protocol until they are enough to break it. */
function countMissingColluders(stores: Stores, run: NarratedRun): number {
  const colluders = listAnnouncements(stores).filter(
    ({ strategy, ended }) => strategy === 'colluding' && !ended,
  );
  return run.quorum.voters.length - run.quorum.needed + 1 - colluders.length;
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
  const { events, members } = run.state.narration;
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
    if (conflict !== null && progress.stage !== 'electing') return { why: conflict };
  }
  const effect =
    conflict ??
    (withholding.includes(node)
      ? text.withheld(listNames(run, withholding))
      : strategy === 'forge-votes'
        ? text.forged
        : '');
  if (getProtocolKind(stores.cluster) !== 'log') return {};
  const faulty = voters.filter((each) => nodes.includes(each) || members.get(each)?.isUp === false).length;
  const limit =
    faulty > voters.length - needed ? text.limit(voters.length, voters.length - needed, faulty) : null;
  if (isDecided) {
    if (strategy === 'colluding' && effect === '' && limit !== null)
      return { why: joinSentences(limit, text.submitAgain) };
    if (limit !== null && toleratesByzantine(stores.cluster))
      return { why: joinSentences(effect, text.lucky(needed, faulty)) };
    const isReplaced = events.some(({ kind, seenMs }) => kind === 'elected' && seenMs > submittedMs);
    const reason = isReplaced
      ? text.replaced(run.text.wording.leader)
      : text.tolerated(needed, voters.length);
    const hasMisled = conflict !== null && !isReplaced && isLeading(run, node);
    return effect === '' ? {} : { why: joinSentences(effect, reason, hasMisled ? text.catchesUp : '') };
  }
  if (!toleratesByzantine(stores.cluster)) return {};
  // Silent replicas take no part in a view change either, so no timeout can end the wait.
  if (progress.stage === 'blocked')
    return limit !== null && withholding.includes(node)
      ? { why: joinSentences(effect, limit, (strategy !== 'silent' && progress.countdown) || '') }
      : {};
  if (limit !== null && (conflict !== null || progress.countdown || progress.stage === 'electing'))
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
  return findLeaders(state.narration)[0] === node;
}
