import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

type Facts = NamedFacts<'crashed' | 'slow' | 'late' | 'observer', 'timeoutMs' | 'longMs' | 'shortMs'>;
export type Detection = {
  readonly isViolation: boolean;
  /** Number of running nodes that were suspected. */
  readonly mistakes: number;
  /** Cluster time from the crash to its detection. */
  readonly detectionMs: number;
};

export const text = defineText('failureDetectionLesson', {
  title: 'Failure detection',
  summary: 'Heartbeats, timeouts and suspicion: how a failure detector treats a crashed node and a slow one.',
  source: 'Chandra and Toueg (1996), sections 1 and 2; SWIM (2002), section 4.2',
  keyTerms: {
    heartbeats: ['Failure detector'],
    mistaken: ['False suspicion'],
  },
  steps: {
    heartbeats: ({ crashed, observer, timeoutMs }: Facts) => ({
      headline: 'The nodes exchange heartbeats.',
      body: `Regular pings and their replies serve as [heartbeats](heartbeat). The ticks mark their arrivals at ${observer}, whose [failure detector](failureDetector) suspects a node after a timeout: about ${timeoutMs} ms of silence. Next, ${crashed} crashes.`,
    }),
    predict: ({ crashed, slow, late, observer, longMs, shortMs }: Facts) => ({
      headline: `${crashed} has crashed, and the network slows down for ${slow} and ${late}.`,
      body: `From now on, ${slow}’s messages take ${longMs} ms longer, and ${late}’s ${shortMs} ms longer. Both keep sending heartbeats, and none is lost.`,
      question: `How many of the three will ${observer} suspect, even briefly?`,
      choices: {
        none: { label: '0', reply: 'A detector needs no proof of a crash. Silence is enough.' },
        one: {
          label: '1',
          reply: `${slow} is running, but a detector cannot see heartbeats that are still on their way.`,
        },
        two: { label: '2', reply: `Nothing arrives from ${crashed} or ${slow} before the timeout.` },
        three: { label: '3', reply: `${late}’s heartbeat is late, but arrives before the timeout.` },
      },
    }),
    mistaken: ({ crashed, slow, late, observer }: Facts) => ({
      headline: `${observer} suspects ${crashed}, and also ${slow}, which is only slow.`,
      body: `Compare the first two rows: ${observer} sees the same silence. A timeout cannot distinguish a slow node from a crashed one. ${late}’s heartbeat arrived in time, and restarted its timeout.`,
    }),
    explore: () => ({
      headline: 'Which timeout avoids false suspicions, and at what price?',
      body: 'Repeat the crash with another timeout. A red bar is a false suspicion. This detector notifies the suspect and waits for its answer, so heartbeats sent before that answer do not end the bar.',
    }),
    conclusion: ({ crashed, slow }: Facts) => ({
      headline: `${slow} answers the suspicion and is trusted again. ${crashed} never answers.`,
      body: 'A fixed timeout can be wrong repeatedly. If delays are eventually bounded, growing timeouts make a detector [eventually perfect](eventuallyPerfect): it ends up suspecting every crashed node and no [correct node](correctNode). Protocols must be safe even before then.',
    }),
  },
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
