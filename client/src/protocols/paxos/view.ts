import type { ProtocolView } from '../protocol-view.js';
import { paxosTraceRules } from './trace-rules.js';

export const paxosView: ProtocolView = {
  trace: paxosTraceRules,
};
