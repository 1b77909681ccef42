import type { RuntimeContext } from './context.js';
import type { FaultyLinks } from './links/faulty-links.js';
import type { MessageSigner } from './messages/message-signer.js';
import type { RunTracer } from './record/run-tracer.js';
import type { RunSpec } from './run-spec.js';

/** The services that a run provides to the components that send and receive its frames. */
export type RunServices = Pick<RunTracer, 'trace' | 'lost' | 'onFaultHits'> & {
  readonly runtime: RuntimeContext;
  readonly spec: RunSpec;
  readonly links: FaultyLinks;
  readonly signing: MessageSigner;
  /**
   * Returns the artificial delay that makes a message visible in slow motion, in ms of cluster time. It is 0
   * at normal speed and approaches `fullMs` as the cluster slows down.
   */
  readonly transitMs: (fullMs: number) => number;
};
