import { defineText } from '../../../ui/text/language.js';

/** Text for single-stepping and breakpoints. */
export const stepText = defineText('step', {
  title: 'Single step',
  pauseWhen: 'Pause when…',
  invariantViolated: 'an invariant is violated',
  stops: (what: string) => `Pauses when ${what}`,
  stopped: (what: string) => `Paused: ${what}`,
  reasons: {
    poll: 'Paused for a poll',
    commands: 'Paused: submit a command on each side',
  },
  choose: 'Select a pending timer or message below to run only that step.',
  deliver: (kind: string) => `Deliver this ${kind} now`,
  drop: (kind: string) => `Drop this ${kind}`,
  fire: (timer: string) => `Fire the ${timer} now`,
});
