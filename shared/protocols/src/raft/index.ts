export { raftManifest } from './manifest.js';
export { raft } from './protocol.js';
