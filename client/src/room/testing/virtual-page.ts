import { VirtualClock } from '../../mesh/virtual-network.js';
import type { PageEnvironment } from '../room-options.js';
import { verify } from './fixtures.js';

/** Creates a visible page in virtual time, for tests. */
export function createVirtualPage(
  scheduler = new VirtualClock(),
): PageEnvironment & { readonly scheduler: VirtualClock } {
  return {
    scheduler,
    wallMs: () => scheduler.dateMs(),
    random: () => 0.5,
    isHidden: () => false,
    onVisibility: () => undefined,
    verify,
  };
}
