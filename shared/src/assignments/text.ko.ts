export { harness } from './harness/text.ko.js';
export { ping } from './ping/text.ko.js';
