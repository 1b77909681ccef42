import type { TraceRules } from '../model/trace-rules.js';

/** Defines how one protocol is drawn and narrated. */
export type ProtocolView = {
  readonly trace: TraceRules;
};
