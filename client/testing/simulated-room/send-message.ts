import { encodeFrame } from '@quorate/shared/wire';
import type { VirtualTab } from './virtual-tab.js';

let messages = 1_000_000;

/**
 * Sends a protocol message in which a tab poses as one of the protocol's servers, as a modified page could.
 */
export function sendForgedMessage(
  from: VirtualTab,
  to: VirtualTab,
  run: string,
  body: unknown,
  instance = 'server',
): void {
  messages += 1;
  const header = { run, from: 'server', to: instance, message: messages, incarnation: 1, clock: 0 };
  from.mesh.send(to.id, 'protocol', encodeFrame({ kind: 'message', ...header, body }));
}
