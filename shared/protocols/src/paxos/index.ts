export { getBallotOwner } from '../common/log/index.js';
export { paxosManifest } from './manifest.js';
export type { PaxosOptions } from './options.js';
export { paxos } from './protocol.js';
export { assignRoles } from './roles.js';
export { decodeDecision } from './value.js';
