export { bestEffortManifest } from './manifest.js';
export { sampleBestEffortOptions } from './options.js';
export { bestEffortProtocol } from './protocol.js';
export { BestEffortChecker } from './verification/invariants.js';
export { bestEffortMutator } from './verification/mutator.js';
