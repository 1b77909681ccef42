/** All that a run takes, protocols and what carries them out: loaded apart, so that a tab stands in its room before it has them. */
export { createRun } from '@quorate/shared/host';
export { findProtocol } from '@quorate/shared/registry';
