import { encodeBroadcast, encodeProposal } from '../../src/api/node-client.js';
import { requireProtocol } from '../../src/api/require-protocol.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';

/** What a modified tab can do to its own node, whatever the rules. Call one repeatedly to affect every run. */
export const pranks = {
  silence: ({ room: { run, nodeHandle, self } }) => {
    if (run?.servers.includes(self))
      nodeHandle?.settings.setByzantine(run.id, { strategies: ['silent'], plan: 0, colluders: [] });
  },
  crash: ({ room }) => room.nodeHandle?.crash('crashed by button'),
  pause: ({ room }) => room.nodeHandle?.settings.setSpeed(1, true),
  disobey: ({ room: { nodeHandle } }) => {
    if (nodeHandle !== null) Object.assign(nodeHandle, { sync: () => undefined, crash: () => undefined });
  },
  submit: ({ room: { run, nodeHandle, self } }) => {
    if (run === null) return;
    const { kind } = requireProtocol(run.protocol);
    const request =
      kind === 'decision' ? encodeProposal(kind, 'durian') : encodeBroadcast(kind, self, 'durian');
    nodeHandle?.request(run.id, request.kind, request.operation, () => undefined);
  },
} satisfies Record<string, (tab: VirtualTab) => void>;

export type Prank = keyof typeof pranks;

/** Discards the protocol messages that reach a tab in the next `ms`, without closing any link. */
export function loseMessages({ room: { nodeHandle, page } }: VirtualTab, ms: number): void {
  if (nodeHandle === null) return;
  nodeHandle.receive = () => undefined;
  page.scheduler.after(ms, () => Reflect.deleteProperty(nodeHandle, 'receive'));
}
