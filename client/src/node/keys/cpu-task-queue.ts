let last: Promise<unknown> = Promise.resolve();

/**
 * Queues a CPU-heavy task. Tasks run one at a time and yield to the event loop in between, so a backlog does
 * not delay messages and timers.
 */
export function queueCpuHeavyTask<T>(work: () => T): Promise<T> {
  const done = last.then(nextTurn).then(work);
  last = done.catch(() => undefined);
  return done;
}

/** Yields to the event loop using a message, which avoids the 4 ms delay of nested timers. */
function nextTurn(): Promise<void> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(null);
  });
}
