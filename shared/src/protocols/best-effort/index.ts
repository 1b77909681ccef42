export { bestEffortManifest } from './manifest.js';
export type { BestEffortMessage } from './messages.js';
export type { BestEffortOptions } from './options.js';
export { bestEffortProtocol } from './protocol.js';
export type { BestEffortState } from './state.js';
