import { assert } from '@quorate/protocols/core';
import { anyNodeWildcard } from '@quorate/runtime/faults';
import { defineLesson } from '../../../activities/lesson/lesson.js';
import type { Nodes } from '../../../activities/stage/nodes.js';
import type { Stage } from '../../../activities/stage/stage.js';
import { startRun } from '../../../activities/stage/start.js';
import { textbookReliableBroadcast, untilStarted, untilSuspected } from '../set-up.js';
import prose from './en.md';
import { drawDetector } from './figures.js';
import { type Detection, text } from './text.js';

const heartbeatMs = 50;
const timeoutMs = 200;
const delays = { longMs: 300, shortMs: 100 };
/** The timeouts are too short for real tabs at full speed. */
const speeds = { lesson: 1 / 25, trial: 1 / 12 };
/** Cluster time from the crash to the end of a trial, which exceeds the longest timeout. */
const trialMs = 580;

/** Options that reduce the detector to a nearly constant timeout, without indirect probes. */
const plainDetector = {
  heartbeatMs,
  intervalMaxMs: 2 * heartbeatMs,
  deviationMinMs: heartbeatMs,
  probePhiTenths: 5,
  suspectPhiTenths: 5,
  helpers: 0,
  probesClosedLinks: false,
};
/** The silence at which φ reaches 0.5, about half a deviation above the mean interval. */
const phiTimeoutMs = 1.5 * heartbeatMs;

const commonFacts = {
  crashed: String,
  slow: String,
  late: String,
  observer: String,
  timeoutMs: Number,
  longMs: Number,
  shortMs: Number,
};

/** A failure detector suspects a slow node like a crashed one (Chandra and Toueg, sections 1 and 2). */
export const failureDetection = defineLesson({
  prose,
  text,
  nodeCount: 4,
  code: {
    path: 'shared/protocols/src/detector/suspicion.ts',
    functionName: 'shouldSuspect',
    load: () => import('../../../../../shared/protocols/src/detector/suspicion.ts?raw'),
  },
  steps: {
    heartbeats: { figure: (run) => drawDetector(run, timeoutMs) },
    predict: { figure: (run) => drawDetector(run, timeoutMs), answer: 'two' },
    mistaken: { figure: (run) => drawDetector(run, timeoutMs) },
    conclusion: { figure: (run) => drawDetector(run, timeoutMs) },
    explore: {},
  },
  facts: {
    heartbeats: commonFacts,
    predict: commonFacts,
    mistaken: commonFacts,
    conclusion: commonFacts,
  },
  async *play(stage) {
    const voters = await startDetectors(stage, timeoutMs, speeds.lesson);
    const [crashed, slow, late, observer] = voters;
    const facts = { crashed, slow, late, observer, timeoutMs, ...delays };
    yield { step: 'heartbeats', facts, task: { action: 'closeTab', nodes: [crashed] } };

    await congestLinks(stage, voters);
    yield { step: 'predict', facts };

    await stage.resume();
    await untilSuspected(stage, slow);
    await untilSuspected(stage, crashed);
    // A suspicion needs some duration to be visible on the time axis.
    await stage.runFor(heartbeatMs);
    yield { step: 'mistaken', facts };

    await stage.resume();
    await untilSuspected(stage, slow, false);
    await stage.runFor(heartbeatMs);
    yield { step: 'conclusion', facts };
    yield { step: 'explore', facts: {} };
  },
  experiment: {
    control: 'slider',
    values: [100, 200, 300, 400, 500],
    nodeCount: 4,
    figure: drawDetector,
    async *run(stage, chosenMs) {
      const voters = await startDetectors(stage, chosenMs, speeds.trial);
      await stage.crash(voters[0]);
      await congestLinks(stage, voters);
      yield;

      await stage.resume();
      const startMs = stage.cluster.nowMs();
      await stage.runFor(trialMs);
      return measureDetection(stage, voters, startMs);
    },
  },
});

function createDetectorOptions(silenceMs: number) {
  return { ...plainDetector, acceptablePauseMs: silenceMs - phiTimeoutMs };
}

/** Starts four nodes that suspect a peer after `silenceMs`, and pauses after three heartbeats. */
async function startDetectors(stage: Stage, silenceMs: number, speed: number): Promise<Nodes<4>> {
  const detector = createDetectorOptions(silenceMs);
  const voters = await startRun(stage, 'reliable', 4, { ...textbookReliableBroadcast, detector }, speed);
  await untilStarted(stage);
  await stage.runFor(2.8 * heartbeatMs);
  return voters;
}

function congestLinks(stage: Stage, [, slow, late]: Nodes<4>): Promise<void> {
  return stage.setFaults([
    { kind: 'delay', from: slow, to: anyNodeWildcard, ms: delays.longMs },
    { kind: 'delay', from: late, to: anyNodeWildcard, ms: delays.shortMs },
  ]);
}

function measureDetection(
  stage: Stage,
  [crashed, slow, late, observer]: Nodes<4>,
  startMs: number,
): Detection {
  const [detection, ...others] = [crashed, slow, late].map((suspect) =>
    stage
      .events()
      .find(
        (event) =>
          event.type === 'note' &&
          event.node === observer &&
          event.code === 'node-suspected' &&
          event.data['node'] === suspect,
      ),
  );
  assert(detection !== undefined, 'a trial outlasts its timeout');
  const mistakes = others.filter((suspicion) => suspicion !== undefined).length;
  return {
    isViolation: mistakes > 0,
    mistakes,
    detectionMs: Math.round((detection.wallMs - startMs) * speeds.trial),
  };
}
