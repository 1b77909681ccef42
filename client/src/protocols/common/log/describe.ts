import type { NodeId } from '@quorate/shared/core';
import type { SubmittedCommand } from '../../../cluster/state/narration/command-entry.js';
import { findLatestLedEpoch } from '../../../cluster/state/narration/current-state.js';
import { quoteUserText } from '../../../ui/redaction/redact.js';
import { markUpNodeName } from '../../../ui/text/sentence.js';
import type { ExplainedSentence, NarratedRun } from '../../protocol-view.js';
import type { ConsensusText } from '../consensus.js';
import { describeLostLeader, describeSubmission } from '../describe-event.js';
import { eventText } from '../text.js';
import type { Headline } from './headline.js';
import { logText } from './text.js';

/** The text that a log-based protocol must define. `Step` is the union of its leader election steps. */
export type LogText<Step extends string> = ConsensusText & {
  /** Explains how a node became leader. `votes` counts only the votes that this tab has seen. */
  readonly electedWhy: (node: string, epoch: number, votes: number, of: number) => string;
  /** Replaces that explanation if the new leader has appended a no-op. */
  readonly noOpWhy?: (node: string, epoch: number) => string;
  /** Explains how the next leader will be found. */
  readonly noLeaderWhy: string;
  readonly leaderChanges: {
    readonly [step in Step]: {
      readonly text: (names: readonly string[]) => string;
      readonly why: (epoch: number, needed: number, of: number) => string;
    };
  };
};

/**
 * Returns the sentence and explanation to display for a `Headline`, the summary of a replicated log's state.
 */
export function describeHeadline<Step extends string>(
  run: NarratedRun,
  own: LogText<Step>,
  headline: Headline<Step>,
): ExplainedSentence {
  const [events, text, { wording }] = [eventText.value, logText.value.headline, run.text];
  const { needed } = run.quorum;
  const of = run.quorum.voters.length;
  const name = (node: string): string => markUpNodeName(run.nameOf(node));
  const quote = ({ author, text: command }: SubmittedCommand) =>
    [name(author), quoteUserText(command)] as const;
  switch (headline.kind) {
    case 'elected': {
      const leader = name(headline.node);
      const hasNoOp = [...run.state.narration.internalEntries].some(
        ([index, kinds]) => index > 1 && kinds.get(headline.epoch) === 'no-op',
      );
      return {
        text: headline.node === run.self ? events.own.elected(wording.leader) : wording.elected(leader),
        why:
          hasNoOp && own.noOpWhy
            ? own.noOpWhy(leader, headline.epoch)
            : own.electedWhy(leader, headline.epoch, headline.votes, of),
      };
    }
    case 'two-leaders':
      return describeTwoLeaders(run, headline.node, headline.stale);
    case 'leader-change': {
      const step = own.leaderChanges[headline.step];
      return { text: step.text(headline.nodes.map(name)), why: step.why(headline.epoch, needed, of) };
    }
    case 'no-quorum':
      return headline.up === 0
        ? { text: text.allDown, why: wording.allDownWhy(run.state.narration.committed.size) }
        : { text: events.noQuorum(headline.up, of, needed), why: '' };
    case 'leaderless':
      return {
        text: headline.crash === null ? wording.noLeader : describeLostLeader(run, headline.crash),
        why: own.noLeaderWhy,
      };
    case 'uncommitted': {
      const { node, entry, holders } = headline;
      const leader = node === run.self ? null : name(node);
      const isOwnEpoch = run.state.narration.members.get(node)?.epoch === entry.epoch;
      const isStale = entry.epoch < findLatestLedEpoch(run.state.narration);
      const copying =
        holders < needed ? wording.appended(leader, needed - holders) : wording.replicated(leader);
      const progress = isStale ? text.atStaleLeader(leader) : copying;
      return {
        // Copies alone do not commit an entry of an earlier epoch.
        text: isOwnEpoch
          ? `${describeSubmission(run, entry)} ${progress}`
          : wording.notCommitted(...quote(entry)),
        why: wording.notCommittedWhy(holders, of, needed),
      };
    }
    case 'voting':
      return {
        text: `${describeSubmission(run, headline.entry)} ${text.voting(needed - headline.votes)}`,
        why: '',
      };
    case 'committed': {
      const { entry, count, holders, isRetry } = headline;
      const why = count === 1 ? wording.committedWhy(holders, of, needed) : wording.committedInARow(count);
      const sentence =
        entry.author === run.self
          ? wording.ownCommitted(quoteUserText(entry.text))
          : wording.committed(...quote(entry));
      return { text: sentence, why: isRetry ? wording.committedOnRetry : why };
    }
    case 'overwritten':
      return {
        text: wording.overwritten(name(headline.node), quoteUserText(headline.entry.text)),
        why: headline.isRetried ? `${wording.overwrittenWhy} ${text.retried}` : wording.overwrittenWhy,
      };
    case 'retried':
      return { text: events.retried(...quote(headline.entry)), why: text.retriedWhy(headline.entry.index) };
    case 'deduplicated':
      return {
        text: events.deduplicated(...quote(headline.entry)),
        why: text.deduplicatedWhy(headline.original.index, headline.entry.index),
      };
  }
}

function describeTwoLeaders(run: NarratedRun, node: NodeId, stale: NodeId): ExplainedSentence {
  const { wording } = run.text;
  const [newer, older] = [markUpNodeName(run.nameOf(node)), markUpNodeName(run.nameOf(stale))];
  // A stale leader with a silent link is probably a locked phone. It is inactive and will soon be reported as
  // down.
  if (run.tabOf(stale)?.link === 'silent')
    return { text: wording.elected(newer), why: wording.previousLeaderSilent(older) };
  const epochOf = (id: NodeId): string =>
    `${wording.epoch} ${run.state.narration.members.get(id)?.epoch ?? 0}`;
  return {
    text: wording.twoLeaders(newer, older),
    why: logText.value.headline.twoLeadersWhy(older, epochOf(stale), epochOf(node)),
  };
}
