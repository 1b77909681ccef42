import { broadcastTraceRules } from '../common/broadcast/trace-rules.js';
import type { ProtocolView } from '../protocol-view.js';

export const gossipView: ProtocolView = {
  trace: {
    ...broadcastTraceRules,
    // The sender's own copies are round 0, and have travelled one hop on arrival.
    identifyCopy: ({ summary: { message, round } }) =>
      typeof message === 'string' && typeof round === 'number' ? { message, hops: round + 1 } : null,
  },
};
