export { manifest as paxosFacts } from './manifest.js';
export type { PaxosMessage, Value } from './messages.js';
export type { PaxosOptions } from './options.js';
export { paxos } from './protocol.js';
export type { PaxosState } from './state.js';
export { decodeDecision } from './value.js';
