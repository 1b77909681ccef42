import { expect, test } from 'vitest';
import { runYielding } from './run-yielding.js';

test('handles an incoming message between two queued tasks', async () => {
  const order: string[] = [];
  const { port1, port2 } = new MessageChannel();
  const received = new Promise<void>((resolve) => {
    port1.onmessage = () => {
      order.push('message');
      resolve();
    };
  });
  const pieces = ['first', 'second', 'third'].map((name) =>
    runYielding(() => {
      order.push(name);
      if (name === 'first') port2.postMessage(null);
    }),
  );
  await Promise.all([...pieces, received]);
  port1.close();
  expect(order.slice(0, 1)).toEqual(['first']);
  expect(order.indexOf('message')).toBeLessThan(order.indexOf('third'));
});

test("rejects with a failed task's error and still runs the next task", async () => {
  const failed = runYielding(() => {
    throw new Error('no');
  });
  const next = runYielding(() => 'yes');
  await expect(failed).rejects.toThrow('no');
  expect(await next).toBe('yes');
});
