import { encodeEvents } from '@quorate/shared/wire';
import { expect, test } from 'vitest';
import { VirtualClock } from '../../mesh/virtual-network.js';
import { KeptTraces } from './kept-traces.js';
import { TraceReader } from './trace-reader.js';

test("reads each late chunk exactly once, whether or not the node's trace was read before", () => {
  const traces = new KeptTraces();
  let read = 0;
  const reader = new TraceReader({
    traces,
    scheduler: new VirtualClock(),
    shown: () => new Set(['n']),
    onEvents: () => {
      read += 1;
    },
    onBad: (_, why) => expect.fail(why),
  });
  const take = (life: number): void => {
    const chunk = { life, number: 1, wallMs: life, story: encodeEvents([]), noise: null };
    traces.add('n', chunk);
    reader.readPast([{ node: 'n', chunk }]);
    reader.readOn();
  };
  for (const [i, life] of [2, 5, 1, 3].entries()) {
    take(life);
    expect(read).toBe(i + 1);
  }
});
