import type { NodeId } from '@quorate/protocols/core';
import { slowMotionTransitMs } from '@quorate/runtime';
import { findLatestSubmission } from '../../cluster/state/narration/current-state.js';
import type { AcceptedProposals } from '../../cluster/state/narration/proposals.js';
import { localToClusterTime } from '../../cluster/state/view-state/clock.js';
import { findSentContent } from '../../cluster/state/view-state/log-entries.js';
import type { TrackedMessage } from '../../cluster/state/view-state/state.js';
import type { NarratedRun } from '../../protocols/protocol-view.js';
import { quoteUserText } from '../../ui/redaction/redact.js';
import { safetyText } from '../safety/text.js';
import { behaviourText } from './text.js';

/** Maximum number of messages to compare. Later ones are retransmissions. */
const maxCompared = 32;

/** Says which conflicting values a node has sent to whom since the latest submission. Returns null if it has sent none. */
export function describeConflictingMessages(run: NarratedRun, node: NodeId): string | null {
  const { narration, clock, completed, flights } = run.state;
  const submission = findLatestSubmission(narration);
  if (submission === undefined) return null;
  // A node may send a value just before it reports the submission.
  const sinceMs = localToClusterTime(clock, submission.seenMs) - slowMotionTransitMs / 2;
  const sent = [...completed, ...flights.values()]
    .filter(({ from, sentMs }) => from === node && sentMs >= sinceMs)
    .sort((a, b) => a.sentMs - b.sentMs || a.to.localeCompare(b.to))
    .flatMap((message) => {
      const value = describeContent(narration.proposals, message);
      return value === null ? [] : { ...message, value };
    })
    .slice(0, maxCompared);
  const name = (id: NodeId): string | null => (id === run.self ? null : run.name(id));
  const identifyStep = ({ info }: TrackedMessage): string =>
    [info.kind, info.epoch, info.summary['sequence'], info.summary['prevLogIndex']].join();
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
  const proposal = [...proposals.values()].find((each) => digest.startsWith(each.digest));
  const commands = proposal?.commands.map(({ text }) => quoteUserText(text));
  return commands === undefined ? null : safetyText.value.commands(commands);
}
