/**
 * The protocols and the code that runs them. This module is loaded lazily, so that downloading it does not
 * delay joining a room.
 */

export { Runtime } from '@quorate/runtime';
export { findProtocol } from '@quorate/runtime/registry';
export { NodeCrypto } from './crypto.js';
export { TimeoutTuner } from './timeout-tuner.js';
export { TraceReporter } from './trace-reporter.js';
