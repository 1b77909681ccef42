import type { PageEnvironment } from '../../src/room/room-options.js';
import { VirtualClock } from '../net/virtual-network.js';
import { verifyFakeSignature } from './fixtures.js';

/**
 * Creates a fake browser page environment for tests. It has a simulated clock and never reports the tab as
 * hidden.
 */
export function createFakePageEnvironment(
  scheduler = new VirtualClock(),
): PageEnvironment & { readonly scheduler: VirtualClock } {
  return {
    scheduler,
    wallMs: () => scheduler.dateMs(),
    random: () => 0.5,
    isHidden: () => false,
    onVisibility: () => undefined,
    verify: verifyFakeSignature,
  };
}
