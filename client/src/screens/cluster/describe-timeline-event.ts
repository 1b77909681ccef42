import { describeEquivocation } from '../../features/byzantine/describe-equivocation.js';
import type { TimelineEvent } from '../../model/narration/index.js';
import { markUpNodeName } from '../../strings/index.js';
import { quoteUserText } from '../../ui/redaction/redact.js';
import { getProtocolStrings } from '../parts/protocol-terms.js';
import type { Screen } from '../screen.js';
import { describePartition } from './describe-partition.js';

/** Describes a timeline event in one sentence, in the same words as its headline. */
export function describeTimelineEvent(screen: Screen, timelineEvent: TimelineEvent): string {
  const { narration: text, paxosNarration, broadcastNarration } = getProtocolStrings(screen.profile);
  const name = (node: string): string => markUpNodeName(screen.nameOf(node));
  switch (timelineEvent.kind) {
    case 'elected':
      return text.elected(name(timelineEvent.node));
    case 'crashed':
      return text.crashed(timelineEvent.nodes.map(name));
    case 'restarted':
      return text.restarted([name(timelineEvent.node)]);
    case 'cut':
      return describePartition(screen, timelineEvent.links)?.text ?? text.timeline.connected;
    case 'committed':
      return text.committed(name(timelineEvent.entry.author), quoteUserText(timelineEvent.entry.text));
    case 'overwritten':
      return text.overwritten(name(timelineEvent.node), quoteUserText(timelineEvent.entry.text));
    case 'equivocation':
      return describeEquivocation(screen, timelineEvent).text;
    case 'prepare':
      return paxosNarration.prepares(name(timelineEvent.node));
    case 'proposes':
      return paxosNarration[timelineEvent.isBound ? 'bound' : 'proposes'](
        name(timelineEvent.node),
        quoteUserText(timelineEvent.value),
      );
    case 'chosen':
      return paxosNarration.chosen(quoteUserText(timelineEvent.value));
    case 'broadcast':
    case 'delivered-by-all':
      return broadcastNarration.broadcast(name(timelineEvent.node), quoteUserText(timelineEvent.text));
  }
}
