import {
  addDiskOp,
  clientInstance,
  type DiskOp,
  type NodeId,
  type Signed,
  serverInstance,
  type WriteId,
  type WritingStepContext,
} from '../../core/index.js';
import { primaryOf } from './certificates.js';
import type { PbftMessage, ReadReplyMessage, ReplyMessage } from './messages.js';
import type { PbftState } from './state.js';

export type Step = WritingStepContext<PbftState, PbftMessage>;

/** Name of the timer that runs while the replica waits for a request to be executed or for a NEW-VIEW. */
export const viewTimer = 'view';
export const statusTimer = 'status';
export const fetchTimer = 'fetch';

/**
 * The keys under which a replica persists its state. A slot's keys are reused once the low watermark has
 * passed it.
 */
export const viewKey = 'view';
export const newViewKey = 'newView';
export const stableKey = 'stable';
export type SlotKey = 'accepted' | 'prepared' | `batch-${number}`;
export function slotKey(state: PbftState, what: SlotKey, sequence: number): string {
  return `${what}/${sequence % state.options.window}`;
}

/** Creates an unsigned statement from this replica. The runtime signs it when it is sent. */
export function createStatement<Body>(state: PbftState, statement: string, body: Body): Signed<Body> {
  return { signer: state.self, instance: serverInstance, statement, body, signature: null };
}

/** Sends a message to a replica. If `after` is given, the message is held until that write is durable. */
export function send(step: Step, to: NodeId, message: PbftMessage, after: WriteId = 0): void {
  const waits = after > step.state.durability.durableWrite;
  step.effects.push(waits ? { type: 'send', to, message, after } : { type: 'send', to, message });
}

export function sendToClient(step: Step, to: NodeId, message: ReplyMessage | ReadReplyMessage): void {
  step.effects.push({ type: 'send', to, instance: clientInstance, message });
}

/**
 * Sends a message to all other replicas. If `after` is given, the messages are held until that write is
 * durable.
 */
export function broadcast(step: Step, message: PbftMessage, after: WriteId = 0): void {
  const { self, group } = step.state;
  for (const to of group.replicas) if (to !== self) send(step, to, message, after);
}

/**
 * Persists the current or pending view and its NEW-VIEW. Returns the id of the write, which messages about
 * the view must wait for.
 */
export function persistView(step: Step): WriteId {
  const { view, isActive, newViewRecord, durability } = step.state;
  persistValue(step, newViewKey, newViewRecord);
  durability.viewWrite = persistValue(step, viewKey, { view, isActive });
  return durability.viewWrite;
}

/**
 * Adds a key and value to this step's disk write, replacing any earlier value for the key. Returns the id of
 * the write.
 */
export function persistValue(step: Step, key: string, value: unknown): WriteId {
  const op: DiskOp = { kind: 'set', key, value };
  const earlier = step.ops?.findIndex((other) => other.kind === 'set' && other.key === key) ?? -1;
  if (step.ops === null || earlier < 0) return addDiskOp(step, op);
  step.ops[earlier] = op;
  return step.state.durability.lastWrite;
}

export function isPrimary(state: PbftState): boolean {
  return primaryOf(state.group, state.view) === state.self;
}

export function isReplica(state: PbftState, node: NodeId): boolean {
  return state.group.replicas.includes(node);
}
