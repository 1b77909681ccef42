import type { TimelineEvent } from '../../cluster/state/timeline/timeline-events.js';
import { quoteUserText, redact } from '../../ui/redaction/redact.js';
import type { NarratedRun } from '../protocol-view.js';
import { eventText } from './text.js';

/** Any timeline event except a network cut. The UI describes cuts in the same way for every protocol. */
type NodeEvent = Exclude<TimelineEvent, { readonly kind: 'cut' }>;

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

/** Says who has submitted a command. */
export function describeSubmission(
  run: NarratedRun,
  { author, text }: { readonly author: string; readonly text: string },
): string {
  return eventText.value.submitted(author === run.self ? null : run.name(author), quoteUserText(text));
}
