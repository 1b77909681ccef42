export { harness } from './harness/text.js';
export { ping } from './ping/text.js';
