import { defineText } from '../../../ui/text/language.js';

type Suspects = { crashed: string; slow: string };

export const text = defineText('failureDetectionLesson', {
  title: 'Failure detection',
  summary: 'Heartbeats, timeouts and suspicion: how a failure detector treats a crashed node and a slow one.',
  source: 'Chandra and Toueg (1996), sections 1 and 2',
  keyTerms: {
    detected: ['Failure detector'],
    mistaken: ['False suspicion'],
  },
  steps: {
    heartbeats: ({ crashed, heartbeatMs }: { crashed: string; heartbeatMs: number }) => ({
      headline: 'The nodes exchange heartbeats.',
      body: `To react to a crash, a node first has to notice it. Each node’s [failure detector](failureDetector) pings other nodes every ${heartbeatMs} ms, and their answers serve as [heartbeats](heartbeat). If a node’s heartbeats stop for longer than a timeout, the detector suspects that it has crashed. Now ${crashed} crashes.`,
    }),
    detected: ({ crashed }: { crashed: string }) => ({
      body: `${crashed} no longer answers pings, and every other node now suspects ${crashed}. This crash was noticed without waiting for the timeout, because it also closed ${crashed}’s connections. A machine that freezes or loses power closes nothing, and only the timeout reveals it.`,
    }),
    predict: ({
      crashed,
      slow,
      delayMs,
      heartbeatMs,
    }: Suspects & { delayMs: number; heartbeatMs: number }) => ({
      body: `${slow} is running and answers every ping. But its links are now congested (the red waves), so its messages take ${delayMs} ms to arrive. None is lost. So far, a heartbeat has arrived every ${heartbeatMs} ms, and the timeout is a few times that.`,
      question: `What will the other detectors report about ${slow} next?`,
      choices: {
        trusted: {
          label: `Nothing, because ${slow} answers every ping.`,
          reply: 'A detector sees only the answers that have arrived, and not those on their way.',
        },
        slow: {
          label: `That ${slow} is slow, but has not crashed.`,
          reply: 'Until a message arrives, a detector has no evidence that the node is still running.',
        },
        suspected: {
          label: `That ${slow} may have crashed, like ${crashed}.`,
          reply: 'The timeout expires long before the next heartbeat arrives.',
        },
      },
    }),
    mistaken: ({ crashed, slow }: Suspects) => ({
      body: `The others now suspect both ${crashed} and ${slow}, although ${slow} is running. A timeout cannot distinguish a slow node from a crashed one. A longer timeout would make such mistakes rarer, but it would also detect real crashes later.`,
    }),
    withdrawn: ({ crashed, slow }: Suspects) => ({
      body: `${slow}’s messages are still slow, but they are now arriving, and one of them has refuted the suspicion. Every detector has withdrawn its suspicion of ${slow}. ${crashed} sends nothing, and remains suspected.`,
    }),
    conclusion: () => ({
      body: 'If message delays have no known limit, a suspicion can be wrong. This detector is only [eventually perfect](eventuallyPerfect): it eventually suspects every crashed node, and stops suspecting [correct nodes](correctNode) once the network is stable. A protocol that uses it must stay safe when it is wrong.',
    }),
  },
});
