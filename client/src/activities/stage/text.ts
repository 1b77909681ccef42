import { defineText } from '../../ui/text/language.js';

/** What lessons, labs and scenarios say about a delay. `names` is empty if no node is known to be awaited. */
export const waitText = defineText('stageWait', {
  waitingFor: (names: string) => `Waiting for ${names}.`,
  overdue: (names: string): string =>
    names === '' ? 'This is taking longer than usual.' : `Still waiting for ${names}.`,
  continueWithout: (names: string) => `Continue without ${names}`,
});
