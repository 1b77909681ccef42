import { ln, type NodeId, nextInt } from '../core/index.js';
import type { BroadcastMessage, PlumtreeGossipMessage } from './messages.js';
import { receiveBroadcast } from './receipt/receive.js';
import type { FanOutNodeState } from './state.js';
import { type FanOutStepContext, removeFirstOccurrence, send } from './step.js';

/**
 * Forwards a message to a few random peers the first time it is received, and never again ("infect and die").
 */
export function spreadToRandomPeers(step: FanOutStepContext, message: BroadcastMessage, round: number): void {
  if (!receiveBroadcast(step, message, round)) return;
  const gossip: PlumtreeGossipMessage = { type: 'gossip', message, round, isRepair: false };
  for (const node of samplePeers(step.state)) send(step, node, gossip);
}

export function onFanOutGossip(step: FanOutStepContext, { message, round }: PlumtreeGossipMessage): void {
  spreadToRandomPeers(step, message, round + 1);
}

export function onFanOutPeerChange({ state }: FanOutStepContext, peer: NodeId, up: boolean): void {
  removeFirstOccurrence(state.linked, peer);
  removeFirstOccurrence(state.down, peer);
  if (up) state.linked.push(peer);
  else if (state.contacts.includes(peer)) state.down.push(peer);
}

/**
 * Picks ln N + c distinct random peers, where N is the number of nodes and c is the `fanOutExtra` option.
 * With this fan-out, a broadcast reaches all nodes with probability e^(-e^(-c)).
 */
function samplePeers(state: FanOutNodeState): readonly NodeId[] {
  const { self, options, contacts, linked, down, random } = state;
  const among = options.fanOutAmong === 'links' ? linked : contacts;
  const gone = options.fanOutAmong === 'links' ? [] : down;
  const others = among.length - (among.includes(self) ? 1 : 0) - gone.length;
  const count = Math.min(
    others,
    options.fanOutMax || others,
    Math.ceil(ln(others + 1) + options.fanOutExtra),
  );
  const sampled: NodeId[] = [];
  // Only a few peers are picked from thousands, so rejection sampling is cheap.
  while (sampled.length < count) {
    const node = among[nextInt(random, 0, among.length - 1)];
    if (node === undefined || node === self || sampled.includes(node) || gone.includes(node)) continue;
    sampled.push(node);
  }
  return sampled;
}
