import { broadcastTraceRules } from '../common/broadcast/trace-rules.js';
import type { ProtocolView } from '../protocol-view.js';

export const reliableView: ProtocolView = {
  trace: {
    ...broadcastTraceRules,
    mergeRules: {
      'note:node-suspected': { kind: 'reports', keys: ['node', 'isReported'] },
      'note:node-trusted': { kind: 'reports', keys: ['node'] },
      'note:node-confirmed': { kind: 'reports', keys: ['node'] },
      'note:relays-for-suspected': { kind: 'reports', keys: ['origin'] },
    },
  },
};
