import type { NodeId } from '@quorate/shared/core';
import { isNodeUp } from '../../api/availability.js';
import { listReachable } from '../../cluster/state/narration/current-state.js';
import { quoteUserText } from '../../ui/redaction/redact.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import type { Episode, NarratedRun, Progress } from '../protocol-view.js';
import { quorumText } from './text.js';

/** Returns whether a voter's tab is up, but this page does not know the state of its node yet. */
export function isAwaitingReports({ quorum, state, tabOf }: NarratedRun): boolean {
  return quorum.voters.some((voter) => {
    const tab = tabOf(voter);
    return !state.narration.members.has(voter) && (tab === undefined || isNodeUp(tab));
  });
}

/** Counts the voters whose votes a node can collect, including its own. */
export function countSupporters(
  { state, quorum }: NarratedRun,
  { withholding }: Episode,
  node: NodeId,
): number {
  const voting = quorum.voters.filter((voter) => !withholding.includes(voter));
  return withholding.includes(node) ? 0 : listReachable(state.narration, node, voting).length;
}

/** Says why no node can collect a quorum, and that `command` must wait. Returns null if one can. */
export function describeMissingQuorum(
  run: NarratedRun,
  episode: Episode,
  command: string | null,
): Progress | null {
  const text = quorumText.value;
  const { voters, needed } = run.quorum;
  const isFaulty = (node: NodeId): boolean =>
    run.state.narration.members.get(node)?.isUp !== true || episode.withholding.includes(node);
  const most = Math.max(
    0,
    ...voters.map((node) => (isFaulty(node) ? 0 : countSupporters(run, episode, node))),
  );
  if (most >= needed || isAwaitingReports(run)) return null;
  const faulty = voters.filter(isFaulty);
  const waiting = command === null ? null : quoteUserText(command);
  if (voters.length - faulty.length >= needed)
    return { stage: 'blocked', text: text.noSide(waiting), why: text.noSideWhy(needed, voters.length, most) };
  const isElsewhere = (node: NodeId): boolean => (run.tabOf(node)?.holder ?? node) !== run.self;
  const isAlone = voters
    .filter(isElsewhere)
    .every((node) => isFaulty(node) && !episode.withholding.includes(node));
  // This page cannot determine whether the others have failed or its own network has.
  if (isAlone && faulty.some((node) => run.wasSilent(node)))
    return { stage: 'blocked', text: text.unreachable(null), why: text.aloneWhy };
  const names = faulty.map((node) => markUpNodeName(run.nameOf(node)));
  return {
    stage: 'blocked',
    text: text.tooMany(waiting),
    why: text.tooManyWhy(needed, voters.length, names),
  };
}

/** Says that a node cannot reach a quorum. Returns null if it can. */
export function describeMinority(run: NarratedRun, node: NodeId): Progress | null {
  const { voters, needed } = run.quorum;
  const reached = listReachable(run.state.narration, node, voters).length;
  if (reached >= needed || isAwaitingReports(run)) return null;
  return {
    stage: 'blocked',
    text: quorumText.value.unreachable(node === run.self ? null : markUpNodeName(run.nameOf(node))),
    why: quorumText.value.unreachableWhy(needed, voters.length, reached),
  };
}
