export { ko as common } from './ko.js';
export { protocolNotesKo as notes } from './notes.ko.js';
export { runScreensKo as run } from './run.ko.js';
