import type { Process, ProtocolInstance } from '../core/index.js';
import { failureDetector } from './detector.js';
import type { DetectorMessage } from './messages.js';
import type { DetectorOptions } from './options.js';
import type { DetectorState } from './state.js';

/**
 * Wraps the failure detector as an instance of a protocol that uses it: `instances: { detector:
 * detectorInstance(...), server: { process, uses: { detector: suspicions } } }`.
 *
 * The protocol's message union must include `DetectorMessage`, and its `parseMessage` must pass this
 * instance's messages to `parseDetectorMessage`. `read` extracts the detector's options from the protocol's
 * options.
 */
export function createDetectorInstance<Message extends { readonly type: string }, Options>(
  read: (options: Options) => DetectorOptions,
  runsAt: 'servers' | 'all' = 'servers',
): ProtocolInstance<DetectorState, Message | DetectorMessage, Options> {
  const process: Process<DetectorState, DetectorMessage, Options> = {
    ...failureDetector,
    create: (init) => failureDetector.create({ ...init, options: read(init.options) }),
  };
  return { process, runsAt };
}
