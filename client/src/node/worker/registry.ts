/**
 * The protocols and the code that runs them. This module is loaded separately, so that a tab can join its
 * room before it arrives.
 */
export { createRun } from '@quorate/shared/host';
export { findProtocol } from '@quorate/shared/registry';
