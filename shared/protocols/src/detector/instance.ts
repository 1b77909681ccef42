import type { Process, ProtocolInstance } from '../core/index.js';
import { failureDetector } from './detector.js';
import type { DetectorMessage } from './messages.js';
import type { DetectorOptions } from './options.js';
import type { DetectorState } from './state.js';

/**
 * Wraps the failure detector so that a protocol can list it among its processes (`instances`). `read`
 * extracts the detector's options from the protocol's options.
 *
 * The protocol's message type must include `DetectorMessage`, and its `parseMessage` must pass those messages
 * to `parseDetectorMessage`.
 */
export function createFailureDetectorLayer<Message extends { readonly type: string }, Options>(
  read: (options: Options) => DetectorOptions,
  runsAt: 'servers' | 'all' = 'servers',
): ProtocolInstance<DetectorState, Message | DetectorMessage, Options> {
  const process: Process<DetectorState, DetectorMessage, Options> = {
    ...failureDetector,
    create: (init) => failureDetector.create({ ...init, options: read(init.options) }),
  };
  return { process, runsAt };
}
