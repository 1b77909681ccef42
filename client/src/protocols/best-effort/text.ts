import { defineSentences, formatEventField, getNodeNameFromField } from '../../ui/text/event-sentences.js';
import { defineText } from '../../ui/text/language.js';
import type { BroadcastText } from '../common/broadcast/text.js';

/** Text for best-effort broadcast. */
export const bestEffortText = defineText('bestEffort', {
  name: 'Best-effort broadcast',
  description: 'all nodes deliver, unless the sender crashes',
  survives: 'Survives any crash but the sender’s',
  spreadsWhy: (by: string) =>
    `${by} sends a copy to each node in turn. A crash now would lose the unsent copies.`,
  senderCrashedWhy: 'Best-effort broadcast has no relays. Only copies from the sender can still arrive.',
  partitionedWhy: 'No node relays it. The sender resends it once the links are restored.',
  catchUpWhy: 'The sender resends it to a node that reconnects, unless the sender crashes first.',
  timers: {
    retransmit: 'retransmission',
    'release-links': 'close unused links',
  },
  fields: {
    pending: 'unacknowledged',
    givenUp: 'no longer resent',
  },
  events: defineSentences({
    'note:broadcast-dropped': (me, d, name) =>
      `${me} stopped resending broadcast ${formatEventField(d, 'sequence')} to ${getNodeNameFromField(d, 'to', name)}: too many are unacknowledged.`,
  }),
} satisfies BroadcastText);
