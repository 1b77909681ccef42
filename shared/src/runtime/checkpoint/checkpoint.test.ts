import { describe, expect, it } from 'vitest';
import {
  type HarnessNode,
  type HarnessOptions,
  harnessRunId,
  RuntimeHarness,
  type ToyEffect,
} from '../../../testing/runtime/index.js';
import { nextInt, seedRandom } from '../../core/index.js';
import type { ByzantineSpec } from '../../faults/index.js';
import { encodeEnvelope, encodeOpenSession, encodeOperation } from '../../store/index.js';
import { decodeValue, encodeValue } from '../../wire/index.js';
import { parseCheckpoint, takeCheckpoint } from './checkpoint.js';
import { CheckpointError } from './checkpoint-codec.js';
import { exportDisk, importDisk } from './disk-export.js';

/** Creates a test cluster and pauses it, so that checkpoints can be taken. */
function pausedHarness(options: Partial<HarnessOptions> = {}): RuntimeHarness {
  const harness = new RuntimeHarness({ nodes: 2, ...options }).start();
  for (const { runtime } of harness.nodes) runtime.setTimeScale(1, true);
  harness.run(50);
  return harness;
}

function checkpointOf({ runtime }: HarnessNode): Uint8Array {
  const checkpoint = takeCheckpoint(runtime);
  if (checkpoint === null) throw new Error('the runtime is not idle');
  return checkpoint;
}

/** Returns a checkpoint with its fields edited. */
function edited(checkpoint: Uint8Array, edit: (fields: { [name: string]: unknown }) => void): Uint8Array {
  const [version, fields] = decodeValue(checkpoint) as [number, { [name: string]: unknown }];
  edit(fields);
  return encodeValue([version, fields]);
}

describe('runtime checkpoints', () => {
  it('can be taken only while the runtime is paused and idle', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const node = harness.node(1);
    expect(takeCheckpoint(node.runtime)).toBeNull();
    node.runtime.setTimeScale(1, true);
    harness.run(50);
    expect(takeCheckpoint(node.runtime)).not.toBeNull();
    node.performEffects([{ type: 'persist', write: 1, ops: [{ kind: 'set', key: 'a', value: 1 }] }]);
    harness.run(50);
    node.runtime.setTimeScale(1, false);
    harness.run(1);
    node.runtime.setTimeScale(1, true);
    expect(takeCheckpoint(node.runtime)).toBeNull();
    harness.run(50);
    expect(takeCheckpoint(node.runtime)).not.toBeNull();
  });

  it('produce an identical checkpoint when they are restored and taken again', () => {
    const harness = pausedHarness();
    const node = harness.node(1);
    node.injectMessage('n2', { type: 'say', text: 'waits' });
    node.runtime.setFaults(harnessRunId, [
      { id: 'slow', fault: { kind: 'delay', from: 'n2', to: 'n1', ms: 70, rate: 1 } },
      { id: 'clock', fault: { kind: 'clock', node: 'n1', clockOffsetMs: 900, rate: 0.5 } },
    ]);
    harness.run(50);
    const checkpoint = checkpointOf(node);
    node.restoreFromCheckpoint(checkpoint);
    harness.run(50);
    expect(checkpointOf(node)).toEqual(checkpoint);
  });

  it('preserve injected faults, without applying a clock jump a second time on restore', () => {
    const harness = pausedHarness();
    const node = harness.node(1);
    node.runtime.setFaults(harnessRunId, []);
    const faults = [
      { id: 'cut', fault: { kind: 'cut', from: 'n2', to: 'n1' } },
      { id: 'clock', fault: { kind: 'clock', node: 'n1', clockOffsetMs: 900, rate: 1 } },
    ] as const;
    node.runtime.setFaults(harnessRunId, faults);
    harness.run(50);
    node.restoreFromCheckpoint(checkpointOf(node));
    const aheadMs = node.runtime.run(harnessRunId)?.clock.nowMs();
    node.runtime.setFaults(harnessRunId, faults);
    expect(node.runtime.run(harnessRunId)?.clock.nowMs()).toBe(aheadMs);
    node.runtime.setTimeScale(1, false);
    harness.node(2).runtime.setTimeScale(1, false);
    harness.node(2).sendText(node, 'cut off');
    harness.run(50);
    expect(node.texts()).toEqual([]);
    expect(node.runtime.run(harnessRunId)?.faultCounts()).toEqual({ cut: 1 });
  });

  it('preserve a pending request, so that its caller gets the result after a restore', () => {
    const harness = pausedHarness();
    const node = harness.node(1);
    const operation = encodeOperation({ op: 'put', path: '/a', value: 1 });
    const request = node.runtime.request(harnessRunId, 'propose', operation, () => undefined);
    harness.run(50);
    node.restoreFromCheckpoint(checkpointOf(node));
    const answers: boolean[] = [];
    node.runtime.run(harnessRunId)?.reattachRequest(request ?? 0, ({ ok }) => answers.push(ok));
    harness.run(50);
    expect(answers).toEqual([]);
    node.runtime.setTimeScale(1, false);
    harness.run(50);
    expect(answers).toEqual([true]);
  });

  it('are not affected by later changes to the runtime', () => {
    const harness = pausedHarness();
    const node = harness.node(1);
    const checkpoint = checkpointOf(node);
    const copy = checkpoint.slice();
    node.runtime.setTimeScale(1, false);
    harness.node(2).sendText(node, 'later');
    harness.run(50);
    expect(checkpoint).toEqual(copy);
  });
});

/** Creates two nodes and starts sending a snapshot of several chunks from the first to the second. */
function startSnapshotTransfer(spec: ByzantineSpec | null = null): RuntimeHarness {
  const harness = new RuntimeHarness({ nodes: 2 }).start();
  const value = 'x'.repeat(14_000);
  const put = (sequence: number): Uint8Array => {
    const operation = encodeOperation({ op: 'put', path: `/a${sequence}`, value });
    return encodeEnvelope({ client: 'client', session: 1, sequence, firstUnanswered: sequence, operation });
  };
  const commands = [
    encodeOpenSession('client', 'a client'),
    ...Array.from({ length: 12 }, (_, i) => put(i + 1)),
  ];
  const index = commands.length;
  harness.node(1).performEffects([
    { type: 'commit', entries: commands.map((command, i) => ({ index: i + 1, epoch: 1, command })) },
    { type: 'takeSnapshot', index, meta: null, ops: [] },
  ]);
  harness.run(20);
  harness.node(1).runtime.setByzantine(harnessRunId, spec);
  const installs: ToyEffect = { type: 'installSnapshot', index, meta: null, ops: [] };
  harness
    .node(1)
    .performEffects([{ type: 'sendSnapshot', to: 'n2', message: { type: 'do', effects: [installs] } }]);
  return harness;
}

/** Replaces every runtime with one restored from its checkpoint. */
function restoreAll(harness: RuntimeHarness): void {
  for (const { runtime } of harness.nodes) runtime.setTimeScale(1, true);
  harness.run(50);
  for (const node of harness.nodes) node.restoreFromCheckpoint(checkpointOf(node));
  harness.run(50);
  for (const { runtime } of harness.nodes) runtime.setTimeScale(1, false);
}

function expectInstalled(harness: RuntimeHarness): void {
  const [sender, receiver] = harness.nodes.map(
    (node) => node.runtime.run(harnessRunId)?.instance('server')?.digest,
  );
  expect(harness.node(1).eventsOfType('snapshotSent')).toMatchObject([{ ok: true }]);
  expect(harness.node(2).eventsOfType('snapshotInstalled')).toHaveLength(1);
  expect(receiver).toBe(sender);
}

describe('a snapshot transfer across a checkpoint', () => {
  it.each(Array.from({ length: 12 }, (_, i) => i))(
    'completes when both nodes are restored from checkpoints after %i ms',
    (afterMs) => {
      const harness = startSnapshotTransfer();
      harness.run(afterMs);
      restoreAll(harness);
      harness.run(100);
      expectInstalled(harness);
    },
  );

  it('starts once a Byzantine sender that withheld the snapshot is restored as a correct node', () => {
    const harness = startSnapshotTransfer({ strategies: ['silent'], plan: 1, colluders: [] });
    harness.run(100);
    expect(harness.node(1).eventsOfType('snapshotSent')).toEqual([]);
    restoreAll(harness);
    harness.run(100);
    expectInstalled(harness);
  });
});

describe('disk export', () => {
  it('copies a run’s stored data to another disk, from which a node can start', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    const [one, other] = [harness.node(1), harness.node(2)];
    one.performEffects([
      {
        type: 'persist',
        write: 1,
        ops: [
          { kind: 'set', key: 'term', value: 3 },
          { kind: 'append', index: 1, value: 'a' },
          { kind: 'append', index: 2, value: 'b' },
        ],
      },
    ]);
    harness.run(50);
    other.runtime.stopRun(harnessRunId);
    const errors: (Error | null)[] = [];
    exportDisk(one.disk, harnessRunId, (error, checkpoint) => {
      errors.push(error);
      importDisk(other.disk, checkpoint, (failure) => errors.push(failure));
    });
    harness.run(50);
    expect(errors).toEqual([null, null]);
    harness.startRun(other);
    harness.run(50);
    expect(other.eventsOfType('start').at(-1)?.disk).toMatchObject({
      values: { term: 3 },
      log: [
        { index: 1, value: 'a' },
        { index: 2, value: 'b' },
      ],
    });
  });

  it('rejects an invalid export', () => {
    const { disk } = new RuntimeHarness({ nodes: 1 }).node(1);
    expect(() =>
      importDisk(disk, encodeValue([1, [['run/server', [{ kind: 'erase' }]]]]), () => undefined),
    ).toThrow(CheckpointError);
  });
});

describe('reading a checkpoint', () => {
  const checkpoint = checkpointOf(pausedHarness().node(1));

  it.each([
    ['empty input', new Uint8Array(), /not a checkpoint: /],
    ['something else', encodeValue({ a: 1 }), /not a checkpoint: /],
    ['a truncated checkpoint', checkpoint.subarray(0, checkpoint.length / 2), /not a checkpoint: /],
    [
      'a checkpoint of another version',
      encodeValue([99, {}]),
      /version 99.*open it with the page that created it/,
    ],
    [
      'a checkpoint of the previous version',
      encodeValue([2, {}]),
      /version 2.*open it with the page that created it/,
    ],
    [
      'a checkpoint without a clock',
      edited(checkpoint, (fields) => delete fields['clock']),
      /damaged: clock/,
    ],
    [
      'a checkpoint with a time scale of zero',
      edited(checkpoint, (fields) => Object.assign(fields['clock'] as object, { timeScale: 0 })),
      /damaged: clock\.timeScale/,
    ],
  ])('throws an error that explains what is wrong with %s', (_what, bytes, why) => {
    expect(() => parseCheckpoint(bytes)).toThrow(why);
  });

  it('throws only CheckpointError when a random byte is changed', () => {
    const random = seedRandom(1, 'image');
    const harness = pausedHarness();
    const node = harness.node(1);
    for (let i = 0; i < 300; i++) {
      const corrupted = checkpoint.slice();
      corrupted[nextInt(random, 0, corrupted.length - 1)] = nextInt(random, 0, 255);
      try {
        node.restoreFromCheckpoint(corrupted);
      } catch (error) {
        expect(error).toBeInstanceOf(CheckpointError);
      }
    }
  });
});
