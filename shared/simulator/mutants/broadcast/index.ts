export { bestEffortMutants } from './best-effort.js';
export { gossipMutants } from './gossip.js';
export { reliableMutants } from './reliable.js';
