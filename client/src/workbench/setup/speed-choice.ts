import { signal } from '@preact/signals';

/** The speed of the next run, where 1 is real time. The default is slow enough to read the messages' labels. */
export const chosenSpeed = signal(1 / 40);
