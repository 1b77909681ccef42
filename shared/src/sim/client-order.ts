import { equalBytes, type Index, type NodeId } from '../core/index.js';
import {
  type Command,
  type CommandResult,
  createStore,
  decodeLogCommand,
  isLook,
  type Look,
  readOperation,
} from '../store/index.js';
import { encodeValue } from '../wire/index.js';

/** The result that a read returns from log index `from` onwards. */
type Found = { readonly from: Index; readonly result: Uint8Array };
/** Returns the reason why an answer is inconsistent, or null if it is allowed. */
type Judge = (result: CommandResult, bytes: Uint8Array) => string | null;

const emptyStore = createStore();

/**
 * Checks sequential consistency in runs where any server answers reads. Each client's answers must match the
 * commit order and never go backwards in it. A client therefore sees its own writes and, after a `sync`,
 * everything committed before the `sync`.
 */
export class ClientOrder {
  readonly #store = createStore();
  readonly #found = new Map<string, Found[]>();
  /** For each client, the earliest log index that is consistent with its answers so far. */
  readonly #seen = new Map<NodeId, Index>();

  /** Records committed entries, from whichever node commits them first. */
  committed(entries: readonly { readonly index: Index; readonly command: Uint8Array | null }[]): void {
    for (const { index, command } of entries) {
      if (index !== this.#store.appliedIndex + 1) continue;
      this.#store.apply(index, command);
      const path = pathIn(command);
      if (path === null) continue;
      for (const look of looksAt(path)) this.#states(look).push({ from: index, result: this.#look(look) });
    }
  }

  /**
   * Registers a request and returns the check for its answer. Only answers that the client received before
   * this request constrain it.
   */
  asks(client: NodeId, command: Command): Judge {
    const seen = this.#seen.get(client) ?? 0;
    const committed = this.#store.appliedIndex;
    return (result, bytes) => {
      const shown = isLook(command) ? this.#shownBy(command, bytes, seen, committed) : indexOf(result);
      if (shown === null) return `shows the state before entry ${seen}, which this client had already seen`;
      this.#seen.set(client, Math.max(this.#seen.get(client) ?? 0, shown));
      return null;
    };
  }

  /**
   * Returns the index from which the read gives this result, considering only states still current at or
   * after `seen`. Returns null if there is none.
   */
  #shownBy(look: Look, bytes: Uint8Array, seen: Index, committed: Index): Index | null {
    if (look.op === 'sync') return committed;
    const states = this.#states(look);
    const isLater = (i: number): boolean => (states[i + 1]?.from ?? Number.POSITIVE_INFINITY) > seen;
    return states.find(({ result }, i) => isLater(i) && equalBytes(result, bytes))?.from ?? null;
  }

  #look(look: Look, store = this.#store): Uint8Array {
    return store.query(encodeValue(look));
  }

  #states(look: Look): Found[] {
    const name = `${look.op} ${look.path}`;
    const known = this.#found.get(name) ?? [{ from: 0, result: this.#look(look, emptyStore) }];
    this.#found.set(name, known);
    return known;
  }
}

/** Returns the log index of a successful write, or 0. */
function indexOf(result: CommandResult): Index {
  return result.ok && 'index' in result ? result.index : 0;
}

/** Returns the path that an entry may have changed. */
function pathIn(entry: Uint8Array | null): string | null {
  const command = entry === null ? null : decodeLogCommand(entry);
  return command?.kind === 'command' ? (readOperation(command.operation)?.path ?? null) : null;
}

/** Returns the reads that a change of this path can affect: its `get`, and the `list` of each ancestor. */
function looksAt(path: string): readonly Look[] {
  const parts = path.split('/').slice(1);
  const above = parts.map((_, i) => `/${parts.slice(0, i).join('/')}`);
  return [{ op: 'get', path }, ...above.map((parent) => ({ op: 'list', path: parent }) as const)];
}
