import { DetectorChecker } from '@quorate/checkers/detector/checker.js';
import type { AnyProtocol, Protocol } from '@quorate/protocols/core';
import {
  type DetectorMessage,
  type DetectorOptions,
  type DetectorState,
  describeDetectorMessage,
  failureDetector,
  parseDetectorMessage,
  parseDetectorOptions,
} from '@quorate/protocols/detector';
import { sampleDetectorOptions } from '../samplers/detector.js';
import type { SimulatedProtocol } from '../verification.js';

const standalone: Protocol<DetectorState, object, DetectorMessage, DetectorOptions> = {
  name: 'detector',
  // It takes no requests and has no store.
  kind: 'broadcast',
  instances: { server: { process: failureDetector, runsAt: 'all' } },
  voters: {
    min: 1,
    max: 256,
    canChange: false,
  },
  parseOptions: parseDetectorOptions,
  freeClusterOptions: () => ({}),
  parseMessage: parseDetectorMessage,
  senderOf: () => 'participant',
  describe: describeDetectorMessage,
  faultModel: {},
  invariants: {},
};

/** The failure detector alone, wrapped as a protocol so that it can be simulated. */
export const standaloneDetector: SimulatedProtocol = {
  ...standalone,
  createChecker: () => new DetectorChecker(),
  sampleOptions: sampleDetectorOptions,
};

/** Returns whether a protocol is `standaloneDetector` or a variant of it. */
export function isStandaloneDetector({ parseMessage }: AnyProtocol): boolean {
  return parseMessage === parseDetectorMessage;
}
