import { equalBytes, type Index, type NodeId } from '../../core/index.js';
import {
  type Command,
  type CommandResult,
  createStore,
  isReadCommand,
  listEntryOperations,
  type ReadCommand,
  tryDecodeOperation,
} from '../../store/index.js';
import { encodeValue } from '../../wire/index.js';

/** The result that a read returns from log index `from` onwards. */
type ReadState = { readonly from: Index; readonly result: Uint8Array };
/** Returns the reason why an answer is inconsistent, or null if it is allowed. */
type AnswerCheck = (result: CommandResult, bytes: Uint8Array) => string | null;

const emptyStore = createStore();

/**
 * Checks sequential consistency, for runs in which followers may answer reads. Each client must see the
 * store's states in commit order and never go back to an older one. After a `sync`, it must see everything
 * committed before the `sync`.
 */
export class SequentialConsistencyChecker {
  private readonly store = createStore();
  private readonly readStates = new Map<string, ReadState[]>();
  /** For each client, the earliest log index that is consistent with its answers so far. */
  private readonly seenIndex = new Map<NodeId, Index>();

  /** Records committed entries, from whichever node commits them first. */
  committed(entries: readonly { readonly index: Index; readonly command: Uint8Array | null }[]): void {
    for (const { index, command } of entries) {
      if (index !== this.store.appliedIndex + 1) continue;
      this.store.apply(index, command);
      for (const read of pathsIn(command).flatMap(readsAffectedBy))
        this.states(read).push({ from: index, result: this.query(read) });
    }
  }

  /**
   * Registers a client's request and returns a function that checks its answer. The answer may not reflect an
   * older state than the answers that the client received before this request.
   */
  onRequest(client: NodeId, command: Command): AnswerCheck {
    const seen = this.seenIndex.get(client) ?? 0;
    const committed = this.store.appliedIndex;
    return (result, bytes) => {
      const shown = isReadCommand(command)
        ? this.earliestMatchingIndex(command, bytes, seen, committed)
        : indexOf(result);
      if (shown === null) return `shows the state before entry ${seen}, which this client had already seen`;
      this.seenIndex.set(client, Math.max(this.seenIndex.get(client) ?? 0, shown));
      return null;
    };
  }

  /**
   * Returns the earliest log index at which the read would have returned `bytes`, or null if there is none.
   * The client has already seen index `seen`, so values overwritten by then do not count.
   */
  private earliestMatchingIndex(
    read: ReadCommand,
    bytes: Uint8Array,
    seen: Index,
    committed: Index,
  ): Index | null {
    if (read.op === 'sync') return committed;
    const states = this.states(read);
    const isLater = (i: number): boolean => (states[i + 1]?.from ?? Number.POSITIVE_INFINITY) > seen;
    return states.find(({ result }, i) => isLater(i) && equalBytes(result, bytes))?.from ?? null;
  }

  private query(read: ReadCommand, store = this.store): Uint8Array {
    return store.query(encodeValue(read));
  }

  private states(read: ReadCommand): ReadState[] {
    const name = `${read.op} ${read.path}`;
    const known = this.readStates.get(name) ?? [{ from: 0, result: this.query(read, emptyStore) }];
    this.readStates.set(name, known);
    return known;
  }
}

/** Returns the log index of a successful write, or 0. */
function indexOf(result: CommandResult): Index {
  return result.ok && 'index' in result ? result.index : 0;
}

/** Returns the store paths that a log entry may have changed. */
function pathsIn(entry: Uint8Array | null): readonly string[] {
  return entry === null
    ? []
    : listEntryOperations(entry).flatMap((each) => tryDecodeOperation(each)?.path ?? []);
}

/** Returns the reads that a change of this path can affect: its `get`, and the `list` of each ancestor. */
function readsAffectedBy(path: string): readonly ReadCommand[] {
  const parts = path.split('/').slice(1);
  const above = parts.map((_, i) => `/${parts.slice(0, i).join('/')}`);
  return [{ op: 'get', path }, ...above.map((parent) => ({ op: 'list', path: parent }) as const)];
}
