export { Database } from './database.js';
export { BrowserError, retryOnce, withTimeout } from './request.js';
