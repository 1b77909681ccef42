import { findLeaders } from '../../cluster/state/narration/current-state.js';
import type { ReceivedProposal } from '../../cluster/state/narration/proposals.js';
import type { TimelineEvent } from '../../cluster/state/timeline/timeline-events.js';
import { quoteUserText, redact } from '../../ui/redaction/redact.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import type { ExplainedSentence, NarratedRun } from '../protocol-view.js';
import { eventText } from './text.js';

/** Any timeline event except a network cut. The UI describes cuts in the same way for every protocol. */
export type NodeEvent = Exclude<TimelineEvent, { readonly kind: 'cut' }>;

/** Returns a label of two or three words for a timeline event. */
export function getEventLabel(
  { text: { wording }, nameOf, wasSilent }: NarratedRun,
  event: NodeEvent,
): string {
  const text = eventText.value.labels;
  switch (event.kind) {
    case 'elected':
      return wording.electedLabel(nameOf(event.node));
    case 'crashed':
      return text[event.nodes.some((node) => wasSilent(node, event.atMs)) ? 'silent' : 'crashed'](
        event.nodes.map(nameOf),
      );
    case 'restarted':
      return text[event.isReconnection ? 'reconnected' : 'restarted'](nameOf(event.node));
    case 'committed':
      return event.count === 1 ? redact(event.entry.text) : text.commands(event.count);
    case 'overwritten':
      return wording.overwrittenLabel(redact(event.entry.text));
    case 'retried':
    case 'deduplicated':
      return text[event.kind](redact(event.entry.text));
    case 'equivocation':
      return text.equivocation;
    case 'prepare':
      return text.prepares(nameOf(event.node));
    case 'proposes':
      return text[event.isBound ? 'bound' : 'proposes'](redact(event.value));
    case 'chosen':
      return text.chosen(redact(event.value));
    case 'broadcast':
      return event.count === 1 ? redact(event.text) : text.broadcasts(event.count);
    case 'delivered-by-all':
      return text.deliveredByAll(redact(event.text));
  }
}

/** Describes a timeline event in one sentence, in the same words as its headline. */
export function describeEvent(run: NarratedRun, event: NodeEvent): string {
  const text = eventText.value;
  const { wording } = run.text;
  const name = (node: string): string => markUpNodeName(run.nameOf(node));
  switch (event.kind) {
    case 'elected':
      return wording.elected(name(event.node));
    case 'crashed':
      return describeOutage(run, event);
    case 'restarted':
      if (event.node === run.self) return text.own.restarted;
      return event.isReconnection || run.state.narration.members.get(event.node)?.isReturning
        ? text.reconnected(name(event.node))
        : text.restarted([name(event.node)]);
    case 'committed':
      return wording.committed(name(event.entry.author), quoteUserText(event.entry.text));
    case 'overwritten':
      return wording.overwritten(name(event.node), quoteUserText(event.entry.text));
    case 'retried':
    case 'deduplicated':
      return text[event.kind](name(event.entry.author), quoteUserText(event.entry.text));
    case 'equivocation':
      return describeEquivocation(run, event).text;
    case 'prepare':
      return text.prepares(name(event.node));
    case 'proposes':
      return text[event.isBound ? 'bound' : 'proposes'](name(event.node), quoteUserText(event.value));
    case 'chosen':
      return text.chosen(name(event.node), quoteUserText(event.value));
    case 'broadcast':
    case 'delivered-by-all':
      return text.broadcast(name(event.node), quoteUserText(event.text));
  }
}

/** Says who has submitted a command. */
export function describeSubmission(
  run: NarratedRun,
  { author, text }: { readonly author: string; readonly text: string },
): string {
  return eventText.value.submitted(
    author === run.self ? null : markUpNodeName(run.nameOf(author)),
    quoteUserText(text),
  );
}

function describeOutage(
  run: NarratedRun,
  { nodes, leader, atMs }: Extract<NodeEvent, { readonly kind: 'crashed' }>,
): string {
  const text = eventText.value;
  const only = nodes.length === 1 ? nodes[0] : undefined;
  if (only === leader && findLeaders(run.state.narration).length === 0)
    return describeLostLeader(run, { node: only, atMs });
  if (only === run.self) return text.own.crashed;
  const names = nodes.map((node) => markUpNodeName(run.nameOf(node)));
  return nodes.some((node) => run.wasSilent(node, atMs)) ? text.silent(names) : text.crashed(names);
}

/** Says that the leader, which went down at `atMs`, has crashed or is not responding. */
export function describeLostLeader(
  run: NarratedRun,
  { node, atMs }: { readonly node: string; readonly atMs: number },
): string {
  const { leaderSilent, leaderCrashed } = run.text.wording;
  return (run.wasSilent(node, atMs) ? leaderSilent : leaderCrashed)(markUpNodeName(run.nameOf(node)));
}

/**
 * Returns a headline that describes the conflicting proposals that a leader sent to two nodes. It names the
 * leader only if it is publicly known to be Byzantine.
 */
export function describeEquivocation(
  run: NarratedRun,
  {
    node,
    proposals,
  }: { readonly node: string; readonly proposals: readonly [ReceivedProposal, ReceivedProposal] },
): ExplainedSentence {
  const text = eventText.value;
  const [first, second] = proposals;
  const name = (id: string): string => markUpNodeName(run.nameOf(id));
  const quoteCommand = ({ command }: ReceivedProposal): string | null =>
    command === null ? null : quoteUserText(command.text);
  const byzantineName = run.isKnownByzantine(node) ? name(node) : null;
  return {
    text: text.equivocation(
      byzantineName,
      name(first.to),
      quoteCommand(first) ?? '',
      name(second.to),
      quoteCommand(second),
    ),
    // Naming the leader's duty would identify the Byzantine node.
    why: byzantineName === null ? text.equivocationUnnamedWhy : text.equivocationWhy,
  };
}
