// The room's fuzzer and mutants are among the client's tests. Those are not compiled for Node, so they run from bundles.

import type { BaseMutant } from '../mutants/index.js';
import { bundleForNode } from './bundle.js';

export const roomFuzzerEntry = 'client/testing/room-fuzzer/run-seed.ts';

/** Default number of random actions in a fuzzed room. */
export const defaultRoomSteps = 40;

export async function loadRoomMutants(): Promise<readonly BaseMutant[]> {
  const { moduleUrl, remove } = await bundleForNode('client/testing/room-fuzzer/mutants.ts');
  try {
    const module: { roomMutants: readonly BaseMutant[] } = await import(moduleUrl);
    return module.roomMutants;
  } finally {
    remove();
  }
}
