import {
  defineSentences,
  formatEventField,
  formatRangeFromFields,
  getNodeNameFromField,
  getReportingNodeNames,
} from '../../ui/text/event-sentences.js';
import { defineText } from '../../ui/text/language.js';
import { formatBroadcastRange, summarizeNames } from '../../ui/text/lists.en.js';
import type { ProtocolSpecificText } from '../protocol-text.js';

/** Text for reliable broadcast and its failure detector. */
export const reliableText = defineText('reliable', {
  name: 'Reliable broadcast',
  description: 'all correct nodes deliver, or none does',
  survives: 'Survives the sender’s crash too',
  timers: {
    sync: 'anti-entropy',
    retransmit: 'retransmission',
  },
  fields: {
    undelivered: 'waiting for a majority',
    dropped: 'removed from the log',
    missed: 'never to be delivered',
    logged: 'in the log',
    suspects: 'suspects',
  },
  events: defineSentences({
    'note:relays-for-suspected': (me, d, name) =>
      `${getNodeNameFromField(d, 'origin', name)} may have crashed, so its broadcasts are relayed by ${summarizeNames(getReportingNodeNames(me, d, name))}.`,
    'note:broadcast-missed': (me, d, name) =>
      `${me} will never deliver ${getNodeNameFromField(d, 'origin', name)}’s ${formatRangeFromFields(d, 'first', 'last', formatBroadcastRange)}: the other nodes ran out of buffer space or lost their disks.`,
    'note:node-suspected': (me, d, name) =>
      d['isReported'] === true
        ? `${getNodeNameFromField(d, 'node', name)} is suspected by ${summarizeNames(getReportingNodeNames(me, d, name))}, based on another node’s failure detector.`
        : `${getNodeNameFromField(d, 'node', name)} is suspected by ${summarizeNames(getReportingNodeNames(me, d, name))}: the failure detector got no response.`,
    'note:node-trusted': (me, d, name) =>
      `${getNodeNameFromField(d, 'node', name)} is no longer suspected by ${summarizeNames(getReportingNodeNames(me, d, name))}.`,
    'note:node-confirmed': (me, d, name) =>
      `${summarizeNames(getReportingNodeNames(me, d, name))} declared ${getNodeNameFromField(d, 'node', name)} failed: the suspicion was not refuted in time.`,
    'note:suspicion-refuted': (me, d) =>
      `${me} refuted a suspicion by announcing incarnation ${formatEventField(d, 'incarnation')}.`,
  }),
} satisfies ProtocolSpecificText);
