import { expect, test } from 'vitest';
import { queueCpuHeavyTask } from './cpu-task-queue.js';

test('the task queue yields to the event loop, so that an incoming message is handled between two tasks', async () => {
  const order: string[] = [];
  const { port1, port2 } = new MessageChannel();
  const received = new Promise<void>((resolve) => {
    port1.onmessage = () => {
      order.push('message');
      resolve();
    };
  });
  const pieces = ['first', 'second', 'third'].map((name) =>
    queueCpuHeavyTask(() => {
      order.push(name);
      if (name === 'first') port2.postMessage(null);
    }),
  );
  await Promise.all([...pieces, received]);
  port1.close();
  expect(order.slice(0, 1)).toEqual(['first']);
  expect(order.indexOf('message')).toBeLessThan(order.indexOf('third'));
});

test('a task that throws rejects its own promise and does not stop the next task', async () => {
  const failed = queueCpuHeavyTask(() => {
    throw new Error('no');
  });
  const next = queueCpuHeavyTask(() => 'yes');
  await expect(failed).rejects.toThrow('no');
  expect(await next).toBe('yes');
});
