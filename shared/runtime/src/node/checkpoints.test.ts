import { Checkpoint } from '@quorate/simulator';
import {
  commitCommands,
  createStatement,
  encodePut,
  type HarnessNode,
  harnessRunId,
  RuntimeHarness,
  sendText,
  slowCrypto,
  type ToyEffect,
} from '@quorate/simulator/testing/runtime';
import { describe, expect, it } from 'vitest';
import { encodeOperation } from '../store/index.js';

/**
 * Takes a checkpoint every millisecond for 40 ms, and expects the run to end in the same way from each of
 * them. `outcomeOf` selects what is compared.
 */
function expectSameEndFromEveryCheckpoint(
  harness: RuntimeHarness,
  outcomeOf = (node: HarnessNode): unknown => node.trace,
): void {
  const endMs = harness.scheduler.nowMs + 200;
  const finish = (): string => {
    harness.run(endMs - harness.scheduler.nowMs);
    return JSON.stringify(harness.nodes.map(outcomeOf));
  };
  const checkpoints = Array.from({ length: 40 }, () => {
    const checkpoint = new Checkpoint(harness);
    harness.run(1);
    return checkpoint;
  });
  const expected = finish();
  for (const checkpoint of checkpoints) {
    checkpoint.restore();
    expect(finish()).toBe(expected);
  }
}

/** Starts sending a snapshot of several chunks from the first node to the second, which then commits more. */
function startSnapshotTransfer(harness: RuntimeHarness): void {
  const put = (sequence: number): Uint8Array => encodePut(`/a${sequence}`, 'x'.repeat(14_000), sequence);
  const commands = [1, 2, 3, 4, 5, 6, 7, 8].map(put);
  const index = commands.length;
  const [sender, receiver] = [harness.n1, harness.n2];
  sender.performEffects([commitCommands(commands), { type: 'takeSnapshot', index, meta: null, ops: [] }]);
  harness.run(20);
  const install: ToyEffect = { type: 'installSnapshot', index, meta: null, ops: [] };
  sender.performEffects([{ type: 'sendSnapshot', to: 'n2', message: { type: 'do', effects: [install] } }]);
  harness.scheduler.schedule(100, () =>
    receiver.performEffects([{ type: 'commit', entries: [{ index: index + 1, epoch: 1, command: put(9) }] }]),
  );
}

describe('a runtime restored from a checkpoint', () => {
  it('finishes opening its disk', () => {
    const harness = new RuntimeHarness({ nodes: 1 });
    const node = harness.n1;
    node.boot();
    harness.startRun(node, {}, () => node.indications.push('ready'));
    expectSameEndFromEveryCheckpoint(harness);
    expect(node.indications).toEqual(['ready']);
  });

  it('sends a held message once its pending write is durable', () => {
    const harness = new RuntimeHarness({ nodes: 2, flushMs: 10 }).start();
    harness.n1.performEffects([
      { type: 'persist', write: 1, ops: [{ kind: 'set', key: 'a', value: 1 }] },
      sendText('n2', 'promise', 1),
    ]);
    expectSameEndFromEveryCheckpoint(harness);
    expect(harness.n2.texts()).toEqual(['promise']);
  });

  it('completes pending signatures and verifications', () => {
    const harness = new RuntimeHarness({ nodes: 2, crypto: slowCrypto([], 3) }).start();
    const claim = createStatement('n1', 'outer', createStatement('n1', 'inner'));
    harness.n1.performEffects([{ type: 'send', to: 'n2', message: { type: 'claim', claim } }]);
    // Times may differ, because signatures stay cached across a restore. The simulator's own signing takes no time.
    expectSameEndFromEveryCheckpoint(harness, (node) => node.texts());
    expect(harness.n2.texts()).toEqual(['outer']);
  });

  it('completes a snapshot transfer', () => {
    const harness = new RuntimeHarness({ nodes: 2, flushMs: 5 }).start();
    startSnapshotTransfer(harness);
    expectSameEndFromEveryCheckpoint(harness);
    expect(harness.n1.eventsOfType('snapshotSent')).toMatchObject([{ ok: true }]);
    expect(harness.n2.eventsOfType('snapshotInstalled')).toHaveLength(1);
    expect(harness.n2.failures).toEqual([]);
  });

  it('keeps its faults, and does not apply a clock jump twice', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    const node = harness.n1;
    const faults = [
      { id: 'slow', fault: { kind: 'delay', from: 'n2', to: 'n1', ms: 20, rate: 1 } },
      { id: 'clock', fault: { kind: 'clock', node: 'n1', clockOffsetMs: 900, rate: 1 } },
    ] as const;
    for (const afterMs of [0, 10, 20, 30])
      harness.scheduler.schedule(afterMs, () => node.runtime.setFaults(harnessRunId, afterMs ? faults : []));
    harness.scheduler.schedule(15, () => harness.n2.sendText(node, 'late'));
    expectSameEndFromEveryCheckpoint(harness);
    expect(node.runtime.run(harnessRunId)?.clock.nowMs()).toBe(harness.scheduler.nowMs + 900);
    expect(node.runtime.run(harnessRunId)?.faultCounts()).toEqual({ slow: 1 });
  });

  it('answers a request that was submitted during a pause', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const node = harness.n1;
    node.runtime.setSpeed(1, true);
    const operation = encodeOperation({ op: 'put', path: '/a', value: 1 });
    node.runtime.request(harnessRunId, 'propose', operation, ({ ok }) => node.indications.push(ok));
    harness.scheduler.schedule(20, () => node.runtime.setSpeed(1, false));
    expectSameEndFromEveryCheckpoint(harness);
    expect(node.indications).toEqual([true]);
  });
});
