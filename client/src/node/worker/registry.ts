/**
 * The protocols and the code that runs them. This module is loaded lazily, so that downloading it does not
 * delay joining a room.
 */

export { findProtocol } from '@quorate/shared/registry';
export { Runtime } from '@quorate/shared/runtime';
export { NodeCrypto } from './crypto.js';
export { TimeoutTuner } from './timeout-tuner.js';
export { TraceReporter } from './trace-reporter.js';
