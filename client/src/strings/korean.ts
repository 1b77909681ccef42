/** Entry point of the Korean text bundle, which is loaded only when Korean is selected. */
export { ko } from './ko.js';
export { notesKo } from './notes.ko.js';
export { runKo } from './run.ko.js';
