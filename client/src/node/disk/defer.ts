const { port1, port2 } = new MessageChannel();
let waiting: (() => void)[] = [];

port2.onmessage = () => {
  const callbacks = waiting;
  waiting = [];
  for (const callback of callbacks) callback();
};

/**
 * Runs a callback in a later task, after already queued messages and without the 4 ms delay of nested timers.
 * The writes caused by those messages then share one flush, while a single write is not delayed.
 */
export function defer(callback: () => void): void {
  if (waiting.length === 0) port1.postMessage(null);
  waiting.push(callback);
}
