import type { TimelineEvent } from '../../model/narration/index.js';
import type { Stores } from '../../stores/index.js';
import { markUpNodeName } from '../../strings/index.js';
import { quoteUserText } from '../../ui/redaction/redact.js';
import { getProtocolStrings } from '../parts/protocol-terms.js';
import { getRunProfile } from '../protocol-profiles.js';
import { describeEquivocation } from './describe-equivocation.js';
import { describePartition } from './describe-partition.js';

/** Describes a timeline event in one sentence, in the same words as its headline. */
export function describeTimelineEvent(
  stores: Stores<'cluster' | 'room' | 'roster'>,
  timelineEvent: TimelineEvent,
): string {
  const { cluster, roster } = stores;
  const { narration: text, paxosNarration, broadcastNarration } = getProtocolStrings(getRunProfile(cluster));
  const name = (node: string): string => markUpNodeName(roster.nameOf(node));
  switch (timelineEvent.kind) {
    case 'elected':
      return text.elected(name(timelineEvent.node));
    case 'crashed':
      return text.crashed(timelineEvent.nodes.map(name));
    case 'restarted':
      return text.restarted([name(timelineEvent.node)]);
    case 'cut':
      return describePartition(stores, timelineEvent.links)?.text ?? text.timeline.connected;
    case 'committed':
      return text.committed(name(timelineEvent.entry.author), quoteUserText(timelineEvent.entry.text));
    case 'overwritten':
      return text.overwritten(name(timelineEvent.node), quoteUserText(timelineEvent.entry.text));
    case 'equivocation':
      return describeEquivocation(stores, timelineEvent).text;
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
