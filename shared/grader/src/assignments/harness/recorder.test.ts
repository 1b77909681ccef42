import { Scheduler } from '@quorate/runtime/util';
import { expect, it } from 'vitest';
import { RunRecorder } from './recorder.js';

it('keeps fewer events if they are large', () => {
  const recorder = new RunRecorder(
    { test: 'one', seed: 1, nodeCount: 2, only: null },
    { gradedCosts: [], focus: 2 },
    null,
    new Scheduler(),
  );
  const message = { type: 'x'.repeat(8_000_000) };
  for (const timeMs of [1, 2, 3]) recorder.add({ kind: 'scripted', timeMs, from: 'n1', to: 'n2', message });
  expect(recorder.events.map(({ timeMs }) => timeMs)).toEqual([2, 3]);
});
