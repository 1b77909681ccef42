/** Entry point of the Korean text bundle, which is loaded only when Korean is selected. */
export { ko } from './ko.js';
export { protocolNotesKo } from './notes.ko.js';
export { runScreensKo } from './run.ko.js';
