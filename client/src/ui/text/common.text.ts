import { defineText } from './language.js';

/** Words and short phrases that many screens use. */
export const commonText = defineText('common', {
  you: 'this tab',
  replacedNode: (name: string) => `ex-${name}`,
  watcher: 'Projector',
  host: 'host',
  close: 'Close',
  dismiss: 'Dismiss',
  all: 'all',
  remove: 'Clear',
  onlyHost: (host: string) => `Only ${host}, the host, can do this.`,
  theHost: 'The host',
  notRunning: 'No protocol is running.',
  notWatching: 'A watch-only page can’t send commands.',
  isPast: 'You are viewing the past. Go back to now first.',
  crashed: 'This tab’s node has crashed.',
  ms: (ms: number) => (ms >= 1000 ? `${(ms / 1000).toFixed(1)} s` : `${Math.round(ms)} ms`),
  copied: 'Copied',
  notCopied: 'The browser blocked copying. Select the text above and copy it yourself.',
  /**
   * The default discussion topic of a new room, and the preset commands that students can submit about it.
   */
  defaultPresets: {
    topic: 'What is for lunch?',
    values: ['pizza', 'tea', 'soup'],
    allowFreeText: false,
  },
  working: 'One moment…',
});
