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
    twoLeadersWhy: (stale: string, older: string, newer: string) =>
      `${stale} is still in ${older} and has not learned of ${newer}.`,
    allDown: 'All nodes are down.',
    retried: 'The client has retried the command as a new entry.',
    retriedWhy: (index: number) =>
      `It got no result, so it sent the command again. The new entry has index ${formatNumber(index)}.`,
    deduplicatedWhy: (original: number, duplicate: number) =>
      `It is in the log at indexes ${formatNumber(original)} and ${formatNumber(duplicate)}, but its session ensures that it is executed once.`,
    voting: (word: string, missing: number) =>
      missing > 0
        ? `“${word}” is proposed, and needs ${formatCount(missing, 'more PREPARE')}.`
        : `“${word}” is prepared, and the replicas exchange COMMITs.`,
  },
  /** Labels for the entries that hold no command to execute. */
  contents: {
    'no-op': 'no-op',
    session: 'session',
    configuration: 'config',
    internal: 'other',
    duplicate: 'duplicate',
  },
  contentDescriptions: {
    'no-op': 'An entry without a command. A new leader uses it so that pending commands can be applied.',
    session: 'Opens a client’s session, which detects duplicates of its commands.',
    configuration: 'Changes the cluster’s configuration: which nodes are voters.',
    internal: 'Watches, locks, session renewals, or commands that arrived too fast to show.',
    duplicate: 'A retry of a command that is already in the log. It is not executed again.',
  },
  merged: {
    continues: 'continues',
    at: (names: readonly string[]) => (names.length === 0 ? '' : `on ${names.join(', ')}`),
    onDisk: (names: readonly string[]) => `on disk only: ${names.join(', ')}`,
    catchingUp: (names: readonly string[]) => `catching up: ${names.join(', ')}`,
    indexes: (first: number, last: number) =>
      `index ${formatNumber(first)}${last === first ? '' : `–${formatNumber(last)}`}`,
    noCommands: 'No commands to show.',
    history: 'Replicated log',
  },
  table: {
    promised: (ballot: number) => `≥ ${formatNumber(ballot)}`,
    promisedLong: (ballot: number) => `promised to reject ballots below ${formatNumber(ballot)}`,
    promises: '≥ promised ballot',
    applied: 'applied',
    own: 'your command',
    entry: (index: number, epoch: string) => `Entry ${formatNumber(index)}, ${epoch}`,
    held: (n: number, of: number) => `in ${formatNumber(n)} of ${formatNumber(of)} logs`,
    command: (command: string) => `${command} (your command)`,
    /** Lists the different entries that the logs have at one index. */
    conflict: (index: number, entries: readonly string[]) =>
      `Conflict at index ${formatNumber(index)}: ${entries.join('; ')}`,
    conflictingEntry: (content: string, epoch: string, state: string, logs: number) =>
      `${content} (${epoch}, ${state}) in ${formatCount(logs, 'log')}`,
    missing: 'missing',
    /** The ballot of an entry, short enough for a cell. */
    ballot: (ballot: number) => `ballot ${formatNumber(ballot)}`,
    choose: 'Click an index to follow that entry.',
    follow: (index: number) => `Follow entry ${formatNumber(index)}`,
    empty: 'No entries yet.',
    fold: (first: number, last: number) => `${formatEntryRange(first, last)} collapsed`,
    compacted: 'in the snapshot',
    cell: (index: number, epoch: string, state: string) => `entry ${index}, ${epoch}, ${state}`,
    /** Reports the log index at which the replicas' states first differ. */
    storeDiffers: (index: number, who: readonly string[]) =>
      `After entry ${formatNumber(index)}, the store differs on ${summarizeNames(who)}.`,
    storeDiffersHere: 'the store differs from the majority’s after this entry',
  },
});
