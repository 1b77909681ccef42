import { expect, test } from 'vitest';
import { FairTaskQueue } from './fair-task-queue.js';

test("the queue limits each sender's tasks separately and serves senders round-robin", () => {
  const queue = new FairTaskQueue(3);
  const started: string[] = [];
  const running: (() => void)[] = [];
  const add = (sender: string, number: number): boolean =>
    queue.add((ended) => {
      started.push(`${sender} ${number}`);
      running.push(ended);
    }, sender);
  expect([1, 2, 3, 4].map((number) => add('eve', number))).toEqual([true, true, true, false]);
  expect([add('host', 1), add('host', 2)]).toEqual([true, true]);
  expect(started).toEqual(['eve 1']);
  while (running.length > 0) running.shift()?.();
  expect(started).toEqual(['eve 1', 'host 1', 'eve 2', 'host 2', 'eve 3']);
  expect(add('eve', 5)).toBe(true);
});
