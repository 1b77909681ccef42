import { effect, untracked } from '@preact/signals';

/** Calls `then` whenever a different run starts. Stopping a run does not call it. */
export function onRunChange(getRun: () => string | null, then: () => void): void {
  let last: string | null = null;
  effect(() => {
    const run = getRun();
    if (run === null || run === last) return;
    last = run;
    untracked(then);
  });
}
