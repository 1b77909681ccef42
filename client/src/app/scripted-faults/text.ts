import { defineText } from '../../ui/text/language.js';

export const text = defineText('manualPlayPanel', {
  label: 'Play by hand',
  introduction:
    'Choose every message of a Byzantine replica, and try to make two correct replicas execute different requests. This starts a new run with four replicas.',
  open: 'Play a Byzantine node…',
  again: 'Start a new run:',
  roles: { primary: 'Play the primary', backup: 'Play a backup', both: 'Play both' },
  needsFour: 'This needs at least four nodes.',
  send: (phase: string) => `Send all ${phase}s`,
  releaseTimers: 'Let the timers run',
});
