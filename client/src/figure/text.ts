import { defineText } from '../ui/text/language.js';

export const figureText = defineText('figure', {
  failed: 'This figure cannot be drawn from what the nodes have reported.',
  client: 'Client',
  crashed: 'crashed',
  byzantine: 'Byzantine',
  you: 'you',
  others: (count: number) => `${count} more`,
  /** Precedes the legend of matchIndex and nextIndex. */
  recordsOf: (leader: string) => `Leader ${leader}’s`,
  healed: 'partition healed',
  partition: 'partition',
  count: (count: number, total: number) => `${count} of ${total}`,
  index: 'index',
  knownCommitted: 'filled: known committed',
  /** Replaces `knownCommitted` while a crashed node has filled cells, because the commit index is volatile. */
  wasKnownCommitted: 'filled: was known committed',
  overwrittenEntry: (entry: string) => `${entry} was overwritten`,
  skipped: 'skipped',
  omitted: '⋯ earlier events omitted ⋯',
  now: 'now',
  tree: {
    round: 'round',
    first: (count: number) => `first copies: ${count}`,
    duplicate: (count: number) => `duplicates, dropped: ${count}`,
    waiting: (count: number) => `not reached yet: ${count}`,
    missed: (count: number) => `missed by every copy: ${count}`,
    repaired: (count: number, total: number) => `repaired by anti-entropy: ${count} of ${total}`,
  },
  internalEntries: { 'no-op': 'no-op', configuration: 'config', corrupt: 'corrupt' },
  notSentYet: '(not sent yet)',
  fates: { held: 'delayed', lost: 'lost', unsent: 'never sent' },
});
