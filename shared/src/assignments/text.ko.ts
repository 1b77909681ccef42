export { election } from './election/text.ko.js';
export { harness } from './harness/text.ko.js';
export { ping } from './ping/text.ko.js';
export { raft } from './raft/text.ko.js';
