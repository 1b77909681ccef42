export { election } from './election/text.js';
export { harness } from './harness/text.js';
export { ping } from './ping/text.js';
export { raft } from './raft/text.js';
