import type { AnyProtocol, Protocol } from '../../core/index.js';
import {
  DetectorChecker,
  type DetectorMessage,
  type DetectorOptions,
  type DetectorState,
  describeDetectorMessage,
  failureDetector,
  parseDetectorMessage,
  parseDetectorOptions,
  sampleDetectorOptions,
} from '../../detector/index.js';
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
  freeClusterOptions: {},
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
