/**
 * The protocols and the code that runs them. This module is loaded separately, so that a tab can join its
 * room before it arrives.
 */

export { findProtocol } from '@quorate/shared/registry';
export { createRun } from '@quorate/shared/runtime';
