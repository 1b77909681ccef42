import { defineText } from '../../ui/text/language.js';

export const figureText = defineText('figure', {
  client: 'Client',
  crashed: 'crashed',
  byzantine: 'Byzantine',
  partition: 'partition',
  count: (count: number, total: number) => `${count} of ${total}`,
  index: 'index',
  knownCommitted: 'filled: known committed',
  skipped: 'skipped',
  now: 'now',
  internalEntries: { 'no-op': 'no-op', session: 'session', configuration: 'config' },
  fates: { held: 'delayed', lost: 'lost', unsent: 'never sent' },
});
