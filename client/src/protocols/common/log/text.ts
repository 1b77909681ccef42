import {
  defineSentences,
  formatEventField,
  formatRangeFromFields,
  getNodeNameFromField,
  getNodeNamesFromField,
} from '../../../ui/text/event-sentences.js';
import { defineText } from '../../../ui/text/language.js';
import { formatEntryRange, summarizeNames } from '../../../ui/text/lists.en.js';
import type { SharedText } from '../../protocol-text.js';

/** The names and event log sentences that all replicated logs share. */
export const logFamilyText = defineText('logFamily', {
  fields: {
    durableIndex: 'on disk up to',
    snapshotIndex: 'snapshot up to',
    pendingRequests: 'pending requests',
  },
  roles: {
    client: 'client',
  },
  timers: {
    election: 'election timeout',
    heartbeat: 'heartbeat',
    retry: 'retry',
  },
  events: defineSentences({
    retried: (me, d) =>
      `${me}’s client got no result and retried “${formatEventField(d, 'value')}”, now at index ${formatEventField(d, 'index')}.`,
    deduplicated: (me, d) =>
      `${me}’s “${formatEventField(d, 'value')}” at index ${formatEventField(d, 'index')} is a duplicate, so it is not executed again.`,
    'executed-again': (me, d) =>
      `${me}’s “${formatEventField(d, 'value')}” at index ${formatEventField(d, 'index')} is a duplicate, but it is executed again.`,
    'note:submitted': (me, d) => `The client on ${me} sent “${formatEventField(d, 'value')}”.`,
    'note:committed': (me, d, name) =>
      `${me} committed ${formatRangeFromFields(d, 'first', 'last', formatEntryRange)}, stored by a quorum: ${summarizeNames(getNodeNamesFromField(d, 'holders', name))}.`,
    'note:read-held': (me, d, name) =>
      `${me} holds ${getNodeNameFromField(d, 'client', name)}’s read until a quorum confirms that ${me} still leads.`,
    'note:read-confirmed': (me, d, name) =>
      `A quorum confirmed that ${me} still leads, so it answers ${getNodeNameFromField(d, 'client', name)}’s read.`,
    'note:read-by-lease': (me, d, name) => {
      const client = getNodeNameFromField(d, 'client', name);
      return `${me} used its lease to serve a read for ${client === me ? 'its own client' : client} at entry ${formatEventField(d, 'index')}, without a quorum.`;
    },
  }),
} satisfies SharedText);
