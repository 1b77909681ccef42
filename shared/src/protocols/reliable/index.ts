export { reliableBroadcastManifest as reliableManifest } from './manifest.js';
export { reliableBroadcastProtocol } from './protocol.js';
export { ReliableChecker } from './verification/invariants.js';
export { reliableMutator } from './verification/mutator.js';
export { sampleReliableOptions } from './verification/sample-options.js';
