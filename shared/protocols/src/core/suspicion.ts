import type { SuspicionChange } from './instances.js';
import { assert } from './util/assert.js';

/** Converts a failure detector's output to a `suspect` or `trust` event. */
export function toSuspicionEvent(output: unknown): SuspicionChange {
  assert(isSuspicion(output), 'a failure detector outputs only suspect or trust indications');
  return { type: output.type, node: output.node };
}

function isSuspicion(output: unknown): output is SuspicionChange {
  if (typeof output !== 'object' || output === null || !('type' in output && 'node' in output)) return false;
  return (output.type === 'suspect' || output.type === 'trust') && typeof output.node === 'string';
}
