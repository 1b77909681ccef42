import { broadcastTraceRules } from '../common/broadcast/trace-rules.js';
import type { ProtocolView } from '../protocol-view.js';

export const bestEffortView: ProtocolView = {
  trace: broadcastTraceRules,
};
