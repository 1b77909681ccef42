import {
  addDiskOp,
  type DiskWritingStepContext,
  type Index,
  type NodeId,
  type WriteId,
} from '../../core/index.js';
import { type Log, truncateLogFrom } from './log.js';

/** Tracks which of a server's writes are durable, and therefore what the server may acknowledge. */
export type DurabilityTracker = {
  lastWrite: WriteId;
  durableWrite: WriteId;
  /**
   * The latest write of hard state, which is the persistent state other than the log: Raft's term and vote,
   * or ZAB's epochs.
   */
  hardStateWrite: WriteId;
  /** Writes of log entries that are still in progress, oldest first. */
  readonly unstable: { readonly write: WriteId; lastIndex: Index }[];
  durableIndex: Index;
};

export function createDurabilityTracker(): DurabilityTracker {
  return { lastWrite: 0, durableWrite: 0, hardStateWrite: 0, unstable: [], durableIndex: 0 };
}

type Step<Message> = DiskWritingStepContext<{ readonly durability: DurabilityTracker }, Message>;

/**
 * Sends a message once both `write` and the latest hard state (such as Raft's term and vote) are on disk. Use
 * it for messages, such as votes, that the sender must not forget in a crash.
 */
export function sendWhenDurable<Message>(
  { state, effects }: Step<Message>,
  to: NodeId,
  message: NoInfer<Message>,
  write: WriteId = 0,
): void {
  const { hardStateWrite, durableWrite } = state.durability;
  const after = Math.max(write, hardStateWrite);
  effects.push({ type: 'send', to, message, ...(after > durableWrite ? { after } : {}) });
}

export function writeHardState<Message>(step: Step<Message>, key: string, value: unknown): WriteId {
  const write = addDiskOp(step, { kind: 'set', key, value });
  step.state.durability.hardStateWrite = write;
  return write;
}

/** Persists an entry that has been appended to the in-memory log, and returns the write's id. */
export function persistLogEntry<Message>(step: Step<Message>, index: Index, value: unknown): WriteId {
  const { unstable } = step.state.durability;
  const write = addDiskOp(step, { kind: 'append', index, value });
  const last = unstable.at(-1);
  if (last?.write === write) last.lastIndex = index;
  else unstable.push({ write, lastIndex: index });
  return write;
}

/**
 * Deletes the entries from `index` onwards, in memory and on disk. Pending writes of those entries no longer
 * advance `durableIndex`.
 */
export function truncateAndPersist<Message>(
  step: Step<Message>,
  log: Log<unknown, unknown>,
  index: Index,
): void {
  const { durability } = step.state;
  truncateLogFrom(log, index);
  addDiskOp(step, { kind: 'truncateFrom', index });
  durability.durableIndex = Math.min(durability.durableIndex, index - 1);
  for (const unstable of durability.unstable) unstable.lastIndex = Math.min(unstable.lastIndex, index - 1);
}

/** Records that `write` and all earlier writes are durable. */
export function markWritesDurable(durability: DurabilityTracker, write: WriteId): void {
  durability.durableWrite = write;
  let done = 0;
  for (const unstable of durability.unstable) {
    if (unstable.write > write) break;
    durability.durableIndex = Math.max(durability.durableIndex, unstable.lastIndex);
    done += 1;
  }
  durability.unstable.splice(0, done);
}
