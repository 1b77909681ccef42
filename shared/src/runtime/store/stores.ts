import { type ApplyResult, assert, type Index } from '../../core/index.js';
import { createStore, type Store } from '../../store/index.js';

/** A log entry as it appears in a `commit` effect. */
export type StoreLogEntry = { readonly index: Index; readonly command: Uint8Array | null };

/**
 * Holds two copies of a server's key-value store: one with only committed entries, and one that also includes
 * entries executed tentatively, before their commit. The second is created on first use and then kept up to
 * date. A rollback discards it.
 */
export class StoreWithTentativeCopy {
  /** Creates an empty store configured for this run. */
  readonly create: () => Store;
  private committedStore: Store;
  private tentative: Store | null = null;

  constructor(deduplicates = true) {
    this.create = () => createStore(deduplicates);
    this.committedStore = this.create();
  }

  get committed(): Store {
    return this.committedStore;
  }

  /** Applies committed entries. They must match any tentatively executed entries at the same indices. */
  commit(entries: readonly StoreLogEntry[]): ApplyResult[] {
    const outcomes = applyAll(this.committedStore, entries);
    const tentative = this.tentative;
    if (tentative === null) return outcomes;
    applyAll(
      tentative,
      entries.filter(({ index }) => index > tentative.appliedIndex),
    );
    const isCaughtUp = tentative.appliedIndex === this.committedStore.appliedIndex;
    assert(
      !isCaughtUp || tentative.digest() === this.committedStore.digest(),
      'committed entries match the tentative ones unless those were rolled back',
    );
    return outcomes;
  }

  /**
   * Executes uncommitted entries on the tentative store, leaving the committed store unchanged. Returns their
   * results and the resulting digest.
   */
  execute(entries: readonly StoreLogEntry[]): { readonly outcomes: ApplyResult[]; readonly digest: string } {
    if (this.tentative === null) {
      this.tentative = this.create();
      if (this.committedStore.appliedIndex > 0) this.tentative.restore(this.committedStore.snapshot());
    }
    const outcomes = applyAll(this.tentative, entries);
    return { outcomes, digest: this.tentative.digest() };
  }

  /** Undoes all tentative execution. */
  rollback(): void {
    this.tentative = null;
  }

  /** Replaces the committed store and undoes all tentative execution. */
  replace(store: Store): void {
    this.committedStore = store;
    this.tentative = null;
  }
}

function applyAll(store: Store, entries: readonly StoreLogEntry[]): ApplyResult[] {
  return entries.map(({ index, command }) => ({ index, result: store.apply(index, command) }));
}
