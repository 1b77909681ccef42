import { expect, test } from 'vitest';
import { inTurn } from './in-turn.js';

test('handles an incoming message between two queued tasks', async () => {
  const order: string[] = [];
  const { port1, port2 } = new MessageChannel();
  const heard = new Promise<void>((resolve) => {
    port1.onmessage = () => {
      order.push('message');
      resolve();
    };
  });
  const pieces = ['first', 'second', 'third'].map((name) =>
    inTurn(() => {
      order.push(name);
      if (name === 'first') port2.postMessage(null);
    }),
  );
  await Promise.all([...pieces, heard]);
  port1.close();
  expect(order.slice(0, 1)).toEqual(['first']);
  expect(order.indexOf('message')).toBeLessThan(order.indexOf('third'));
});

test("rejects with a failed task's error and still runs the next task", async () => {
  const failed = inTurn(() => {
    throw new Error('no');
  });
  const next = inTurn(() => 'yes');
  await expect(failed).rejects.toThrow('no');
  expect(await next).toBe('yes');
});
