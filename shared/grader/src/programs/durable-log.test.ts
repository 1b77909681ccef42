// @module-tag seeded

import type { DiskContents, DiskOp } from '@quorate/protocols/core';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { DurableLog } from './durable-log.js';

function applyOps(log: DiskContents['log'], ops: readonly DiskOp[]): DiskContents['log'] {
  const compactedTo = ops.find((op) => op.kind === 'compactTo')?.index ?? 0;
  return [...log, ...ops.filter((op) => op.kind === 'append')].filter(({ index }) => index > compactedTo);
}

it('recovers exactly the last state, including the order of its keys', () => {
  const key = fc.constantFrom('a', 'value', '0', '7', '__proto__');
  const state = fc.dictionary(
    key,
    fc.oneof(fc.jsonValue({ maxDepth: 2 }), fc.array(fc.dictionary(key, fc.nat(2)))),
  );
  fc.assert(
    fc.property(fc.array(state), (states) => {
      let log: DiskContents['log'] = [];
      for (const json of states.map((each) => JSON.stringify(each))) {
        log = applyOps(log, new DurableLog(log).write(json));
        expect(new DurableLog(log).read()).toBe(json);
      }
    }),
  );
});

it('appends an entry without rewriting the log, even if other fields change too', () => {
  const stateOf = (length: number) =>
    JSON.stringify({ term: length, log: Array.from({ length }, (_, term) => ({ term })), last: length });
  const durable = new DurableLog([]);
  durable.write(stateOf(1_000));
  expect(JSON.stringify(durable.write(stateOf(1_001))).length).toBeLessThan(250);
});

it('compacts its patches', () => {
  const durable = new DurableLog([]);
  let log: DiskContents['log'] = [];
  for (let i = 0; i < 500; i++)
    log = applyOps(log, durable.write(JSON.stringify({ kept: 1, text: `${i}`.padEnd(1_000) })));
  expect(log.length).toBeLessThan(100);
  expect(new DurableLog(log).read()).toBe(durable.read());
});
