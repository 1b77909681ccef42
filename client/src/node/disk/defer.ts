const { port1, port2 } = new MessageChannel();
let waiting: (() => void)[] = [];

port2.onmessage = () => {
  const callbacks = waiting;
  waiting = [];
  for (const callback of callbacks) callback();
};

/**
 * Runs a callback in a later event loop task, after the messages that are already queued. The disk uses it to
 * flush the writes from all those messages together. Unlike nested `setTimeout` calls, it adds no 4 ms delay.
 */
export function deferToNextTask(callback: () => void): void {
  if (waiting.length === 0) port1.postMessage(null);
  waiting.push(callback);
}
