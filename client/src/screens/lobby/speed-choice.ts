import { signal } from '@preact/signals';

/** The speed of the next run, where 1 is real time. The default is slow enough to watch an election. */
export const chosenSpeed = signal(1 / 20);
