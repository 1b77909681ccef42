// @module-tag seeded

import { expect, it, vi } from 'vitest';
import { loadEngine, readExample } from '../../../testing/programs.js';
import { createTester, editReference } from '../test/assignment-suite.js';

it('shrinks a failure to one fault, and replays it with states and source lines', async () => {
  const source = editReference('election', [['votes.add(voter)', 'votes.add(votes.size)']]);
  const failure = await (await createTester('election', source, false)).findFailure('message-faults');
  if (failure === null) throw new Error('the test passed');
  expect(failure.spec.nodeCount).toBe(4);
  expect(failure.events.filter(({ kind }) => kind !== 'step')).toMatchObject([{ kind: 'duplicate' }]);
  expect(source.split('\n')[(failure.violation.line ?? 0) - 1]).toContain('node.output');
  expect(failure.events.at(-1)).toMatchObject({
    before: { volatile: { role: 'candidate' } },
    after: { volatile: { role: 'leader' } },
  });
  const { tester } = await createTester('election', source);
  expect((await tester.replay(failure.spec)).failure).toEqual(failure);
});

it("checks a program's own invariants, except when grading", async () => {
  const invariants =
    'invariants: { termZero: (nodes) => nodes.every(({ durable }) => durable.currentTerm === 0) },';
  const source = editReference('election', [["name: 'election',", invariants]]);
  const run = async (isGrading: boolean) =>
    (await createTester('election', source, isGrading)).findFailure('no-faults', [1]);
  expect((await run(false))?.violation.explanation).toContain('`termZero` returned false');
  expect(await run(true)).toBeNull();
});

it('fails a replay in which the `display` function uses too much computation in total', async () => {
  const source = `const bytes = new Uint8Array(64_000);
    const tick = (node) => node.setTimer('tick', 20);
    export default { onStart: tick, onTimer: tick, display() { for (let i = 0; i < 2_000; i++) bytes.copyWithin(0, 64); } };`;
  const { tester } = await createTester('ping', source);
  const { failure } = await tester.replay({ test: 'one', seed: 1, nodeCount: 2, only: null });
  expect(failure?.violation.title).toBe('Too much computation');
});

it('loads only the sandboxes that a test needs, and reuses them', async () => {
  const instantiate = vi.spyOn(await loadEngine(), 'instantiate');
  const { findFailure } = await createTester('gossip', readExample('gossip.ts'));
  for (const seed of [1, 2]) expect(await findFailure('no-faults', [seed])).toBeNull();
  expect(instantiate).toHaveBeenCalledTimes(5);
  instantiate.mockRestore();
});

it('keeps the log of a handler that throws, and discards its messages', async () => {
  const source = `export default { onStart(node) {
    node.broadcast({ type: 'Ping', id: '' }); console.log('before'); null.x;
  } };`;
  const failure = await (await createTester('ping', source, false)).findFailure();
  expect(failure?.events.at(-1)).toMatchObject({ after: null, actions: [{ kind: 'log', text: 'before' }] });
});

it.each([
  ['ping', "{ type: 'Ping', id: 1 }"],
  ['ping', "{ type: 'Pong', id: '' }"],
  ['bracha', "{ type: 'Ready', origin: 'n2', id: '', value: '' }"],
  ['pbft', "node.sign({ type: 'Commit', view: 0, seq: 1, digest: '' })"],
])('names the caller of a helper that sends a wrong %s message: %s', async (id, message) => {
  const source = `function multicast(node, message) { node.broadcast(message); }
    export default { onStart(node) { multicast(node, ${message}); } };`;
  const failure = await (await createTester(id, source, false)).findFailure();
  expect(failure?.violation).toMatchObject({ line: 1, callerLine: 2 });
});
