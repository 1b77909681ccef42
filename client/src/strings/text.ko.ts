export { ko as common } from './ko.js';
export { runScreensKo as run } from './run.ko.js';
