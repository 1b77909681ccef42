type Task = (ended: () => void) => void;

/**
 * Runs asynchronous tasks one at a time, fairly among their senders. Each sender has its own bounded FIFO
 * queue, and the queues are served round-robin. A task signals its completion by calling `ended`.
 */
export class FairTaskQueue {
  readonly #maxTasksPerSender: number;
  /**
   * Non-empty queues in the order in which they are served. The running task stays in its queue until it
   * ends.
   */
  readonly #queues = new Map<string, Task[]>();
  #isRunning = false;
  #isDraining = false;

  constructor(maxTasksPerSender: number) {
    this.#maxTasksPerSender = maxTasksPerSender;
  }

  /** Queues a task for a sender. Returns false, without running the task, if that sender's queue is full. */
  add(task: Task, sender = ''): boolean {
    const queue = this.#queues.get(sender) ?? [];
    if (queue.length >= this.#maxTasksPerSender) return false;
    queue.push(task);
    this.#queues.set(sender, queue);
    this.#drain();
    return true;
  }

  /** Runs tasks in a loop, because thousands that end synchronously would overflow the stack. */
  #drain(): void {
    if (this.#isDraining) return;
    this.#isDraining = true;
    try {
      while (!this.#isRunning && this.#queues.size > 0) this.#runNext();
    } finally {
      this.#isDraining = false;
    }
  }

  #runNext(): void {
    const [next] = this.#queues;
    if (next === undefined) return;
    const [sender, queue] = next;
    this.#isRunning = true;
    queue[0]?.(() => {
      queue.shift();
      this.#queues.delete(sender);
      if (queue.length > 0) this.#queues.set(sender, queue);
      this.#isRunning = false;
      this.#drain();
    });
  }
}
