import { defineText } from '../../ui/text/language.js';

/** Text for single-stepping and breakpoints. */
export const stepText = defineText('step', {
  pauseWhen: 'Pause when…',
  invariantViolated: 'an invariant is violated',
  stopped: (what: string) => `Paused: ${what}`,
  deliver: 'Deliver now',
  duplicate: 'Deliver twice',
  delay: (by: string) => `Delay by ${by}`,
  lose: 'Drop',
  fire: 'Fire now',
  fireTitle: (timer: string) => `Fire the ${timer} now`,
});
