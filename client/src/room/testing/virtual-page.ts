import { VirtualClock } from '../../mesh/virtual-network.js';
import type { PagePort } from '../room-options.js';
import { verify } from './fixtures.js';

/** Creates a visible page in virtual time, for tests. */
export function createVirtualPage(
  scheduler = new VirtualClock(),
): PagePort & { readonly scheduler: VirtualClock } {
  return {
    scheduler,
    wallMs: () => scheduler.dateMs(),
    random: () => 0.5,
    isHidden: () => false,
    onVisibility: () => undefined,
    verify,
  };
}
