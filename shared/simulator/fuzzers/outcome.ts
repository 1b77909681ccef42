/** The result of fuzzing one target. */
export type FuzzResult = {
  readonly target: string;
  readonly inputs: number;
  readonly accepted: number;
  /** Number of inputs that were rejected and attributed to their sender. */
  readonly refused: number;
  /** Descriptions of the failures, each naming the input or node. Empty if all checks passed. */
  readonly faults: readonly string[];
  /**
   * The largest number of values held in memory by any one component of a node's runtime, or 0 if the fuzz
   * target has no runtime.
   */
  readonly maxRetained: number;
  /** Heap growth in the second half of the run, after garbage collection. */
  readonly heapGrownBytes: number;
  /**
   * Number of times that a node halted on an assertion. A protocol without Byzantine fault tolerance may do
   * so on a forged message.
   */
  readonly haltedNodes: number;
};

/** Collects the first ten failures of a fuzzing run. Further ones are usually repeats. */
export class FuzzFailures {
  readonly found: string[] = [];

  add(fault: string): void {
    if (this.found.length < 10) this.found.push(fault);
  }
}
