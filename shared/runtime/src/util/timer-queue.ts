type Entry = {
  readonly dueMs: number;
  readonly order: number;
  readonly callback: () => void;
  index: number;
};

/**
 * A priority queue of callbacks, ordered by due time and then by insertion. It is implemented as a binary
 * heap.
 */
export class TimerQueue {
  private readonly heap: Entry[] = [];
  private order = 0;

  /** The earliest due time, or undefined if the queue is empty. */
  get firstDueMs(): number | undefined {
    return this.heap[0]?.dueMs;
  }

  get size(): number {
    return this.heap.length;
  }

  /** Schedules a callback and returns an idempotent function that cancels it. */
  add(dueMs: number, callback: () => void): () => void {
    const entry: Entry = { dueMs, order: this.order++, callback, index: this.heap.length };
    this.heap.push(entry);
    this.siftUp(entry.index);
    return () => this.remove(entry);
  }

  /** Removes and returns the first callback that is due at or before `nowMs`. */
  takeDue(nowMs: number): (() => void) | undefined {
    const first = this.heap[0];
    if (first === undefined || first.dueMs > nowMs) return undefined;
    this.remove(first);
    return first.callback;
  }

  clear(): void {
    for (const entry of this.heap) entry.index = -1;
    this.heap.length = 0;
  }

  private remove(entry: Entry): void {
    const { index } = entry;
    if (index === -1) return;
    entry.index = -1;
    const last = this.heap.pop();
    if (last === undefined || last === entry) return;
    last.index = index;
    this.heap[index] = last;
    this.siftUp(index);
    this.siftDown(last.index);
  }

  private isBefore(a: Entry, b: Entry): boolean {
    return a.dueMs < b.dueMs || (a.dueMs === b.dueMs && a.order < b.order);
  }

  private siftUp(start: number): void {
    let index = start;
    while (index > 0) {
      const parent = (index - 1) >> 1;
      if (!this.swapIfBefore(index, parent)) return;
      index = parent;
    }
  }

  private siftDown(start: number): void {
    let index = start;
    for (;;) {
      const left = 2 * index + 1;
      const a = this.heap[left];
      const b = this.heap[left + 1];
      if (a === undefined) return;
      const child = b !== undefined && this.isBefore(b, a) ? left + 1 : left;
      if (!this.swapIfBefore(child, index)) return;
      index = child;
    }
  }

  /** Swaps a child with its parent if the child is due first, and returns whether it did. */
  private swapIfBefore(child: number, parent: number): boolean {
    const a = this.heap[child];
    const b = this.heap[parent];
    if (a === undefined || b === undefined || !this.isBefore(a, b)) return false;
    this.heap[child] = b;
    this.heap[parent] = a;
    a.index = parent;
    b.index = child;
    return true;
  }
}
