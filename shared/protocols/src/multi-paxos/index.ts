export { multiPaxosManifest } from './manifest.js';
export type { MultiPaxosOptions } from './options.js';
export { multiPaxos } from './protocol.js';
