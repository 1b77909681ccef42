import type { NodeId, StepContext, WriteId } from '../../core/index.js';
import type { PaxosMessage } from './messages.js';
import type { PaxosState } from './state.js';

export type Step = StepContext<PaxosState, PaxosMessage>;

/**
 * Sends a message to a connected peer or to this node, once the write `after` is durable. Messages to other
 * nodes are dropped.
 */
export function send({ state, effects }: Step, to: NodeId, message: PaxosMessage, after: WriteId = 0): void {
  if (to !== state.self && !state.peers.includes(to)) return;
  effects.push({ type: 'send', to, message, ...(after > state.durableWrite ? { after } : {}) });
}

/** Persists one named value and returns the write's id. */
export function write({ state, effects }: Step, key: string, value: unknown): WriteId {
  state.lastWrite += 1;
  effects.push({ type: 'persist', write: state.lastWrite, ops: [{ kind: 'set', key, value }] });
  return state.lastWrite;
}
