import { defineText } from '../../../ui/text/language.js';

export type Detection = {
  readonly isViolation: boolean;
  /** Number of running nodes that were suspected. */
  readonly mistakes: number;
  /** Cluster time from the crash to its detection. */
  readonly detectionMs: number;
};

export const text = defineText('failureDetectionLesson', {
  experiment: () => ({
    label: 'Timeout',
    formatValue: (ms: number) => `${ms} ms`,
    describe: ({ mistakes, detectionMs }: Detection) => ({
      summary: `${mistakes} false, detected in ${detectionMs} ms`,
      headline: `The crash is detected after ${detectionMs} ms, with ${mistakes} false ${mistakes === 1 ? 'suspicion' : 'suspicions'}.`,
    }),
  }),
  figure: {
    running: 'running',
    detector: 'detector',
    heartbeat: 'heartbeat',
    delay: (ms: number) => `delay\n+${ms} ms`,
    timeout: (ms: number) => `timeout: ${ms} ms`,
    heartbeatsOf: (name: string) => `${name}’s heartbeats`,
    trusted: 'trusted',
    trustedAgain: 'trusted again',
    suspected: 'suspected',
    falselySuspected: 'falsely suspected',
  },
});
