export { retryOnce, BrowserError, withTimeout } from './ask.js';
export { Database } from './database.js';
