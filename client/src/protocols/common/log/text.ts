import {
  defineSentences,
  formatEventField,
  formatRangeFromFields,
  getNodeNameFromField,
  getNodeNamesFromField,
} from '../../../ui/text/event-sentences.js';
import { defineText } from '../../../ui/text/language.js';
import { summarizeNames } from '../../../ui/text/names.en.js';
import { formatEntryRange } from '../../../ui/text/ranges.en.js';
import { formatCount, formatNumber } from '../../../ui/text/sentence.js';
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
    'note:committed': (me, d, name) =>
      `${me} committed ${formatRangeFromFields(d, 'first', 'last', formatEntryRange)}, stored by a quorum: ${summarizeNames(getNodeNamesFromField(d, 'holders', name))}.`,
    'note:read-by-lease': (me, d, name) => {
      const client = getNodeNameFromField(d, 'client', name);
      return `${me} used its lease to serve a read for ${client === me ? 'its own client' : client} at entry ${formatEventField(d, 'index')}, without a quorum.`;
    },
  }),
} satisfies SharedText);

/** Text for the headline and the panels of a replicated log. */
export const logText = defineText('log', {
  headline: {
    /**
     * Explains why two nodes act as leader at once. The old leader, `stale`, is still in the epoch `older`
     * (such as `term 2`) and has not learned of the epoch `newer`.
     */
    atStaleLeader: (leader: string | null) => `It is stuck at ${leader ?? 'your node'}, a stale leader.`,
    twoLeadersWhy: (stale: string, older: string, newer: string) =>
      `${stale} is still in ${older} and has not learned of ${newer}.`,
    allDown: 'All nodes are down.',
    retried: 'The client has retried the command as a new entry.',
    retriedWhy: (index: number) =>
      `It got no result, so it sent the command again. The new entry has index ${formatNumber(index)}.`,
    deduplicatedWhy: (original: number, duplicate: number) =>
      `It is in the log at indexes ${formatNumber(original)} and ${formatNumber(duplicate)}, but its session ensures that it is executed once.`,
    voting: (missing: number) =>
      missing > 0
        ? `It needs ${formatCount(missing, 'more PREPARE')}.`
        : 'It is prepared, and replicas exchange COMMITs.',
  },
});
