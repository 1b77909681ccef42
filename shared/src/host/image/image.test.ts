import { describe, expect, it } from 'vitest';
import { nextInt, seedRandom } from '../../core/index.js';
import type { LiarSpec } from '../../faults/index.js';
import { Lab, type LabNode, type LabOptions, labRun, type ToyEffect } from '../../sim/testing/index.js';
import { encodeEnvelope, encodeOpenSession, encodeOperation } from '../../store/index.js';
import { decodeValue, encodeValue } from '../../wire/index.js';
import { diskImageOf, fillDisk } from './disk-image.js';
import { imageOf, readImage } from './image.js';
import { ImageError } from './image-bytes.js';

/**
 * Creates a paused harness. These tests cover the cases that the simulated runs in `sim/images.test.ts` never
 * reach.
 */
function paused(options: Partial<LabOptions> = {}): Lab {
  const lab = new Lab({ nodes: 2, ...options }).start();
  for (const { host } of lab.nodes) host.setPace(1, true);
  lab.run(50);
  return lab;
}

function imageFrom({ host }: LabNode): Uint8Array {
  const image = imageOf(host);
  if (image === null) throw new Error('the runtime is not idle');
  return image;
}

/** Returns a checkpoint with its fields edited. */
function edited(image: Uint8Array, edit: (fields: { [name: string]: unknown }) => void): Uint8Array {
  const [version, fields] = decodeValue(image) as [number, { [name: string]: unknown }];
  edit(fields);
  return encodeValue([version, fields]);
}

describe('runtime checkpoints', () => {
  it('can be taken only while the runtime is paused and idle', () => {
    const lab = new Lab({ nodes: 1 }).start();
    const node = lab.node(1);
    expect(imageOf(node.host)).toBeNull();
    node.host.setPace(1, true);
    lab.run(50);
    expect(imageOf(node.host)).not.toBeNull();
    node.do([{ type: 'persist', write: 1, ops: [{ kind: 'set', key: 'a', value: 1 }] }]);
    lab.run(50);
    node.host.setPace(1, false);
    lab.run(1);
    node.host.setPace(1, true);
    expect(imageOf(node.host)).toBeNull();
    lab.run(50);
    expect(imageOf(node.host)).not.toBeNull();
  });

  it('restore to a runtime that yields the same checkpoint', () => {
    const lab = paused();
    const node = lab.node(1);
    node.hear('n2', { type: 'say', text: 'waits' });
    node.host.setFaults(labRun, [
      { id: 'slow', fault: { kind: 'delay', from: 'n2', to: 'n1', ms: 70, rate: 1 } },
      { id: 'clock', fault: { kind: 'clock', node: 'n1', aheadMs: 900, rate: 0.5 } },
    ]);
    lab.run(50);
    const image = imageFrom(node);
    node.goOn(image);
    lab.run(50);
    expect(imageFrom(node)).toEqual(image);
  });

  it('keep injected faults and do not apply a clock jump twice', () => {
    const lab = paused();
    const node = lab.node(1);
    node.host.setFaults(labRun, []);
    const faults = [
      { id: 'cut', fault: { kind: 'cut', from: 'n2', to: 'n1' } },
      { id: 'clock', fault: { kind: 'clock', node: 'n1', aheadMs: 900, rate: 1 } },
    ] as const;
    node.host.setFaults(labRun, faults);
    lab.run(50);
    node.goOn(imageFrom(node));
    const aheadMs = node.host.run(labRun)?.clock.nowMs();
    node.host.setFaults(labRun, faults);
    expect(node.host.run(labRun)?.clock.nowMs()).toBe(aheadMs);
    node.host.setPace(1, false);
    lab.node(2).host.setPace(1, false);
    lab.node(2).say(node, 'cut off');
    lab.run(50);
    expect(node.texts()).toEqual([]);
    expect(node.host.run(labRun)?.faultCounts()).toEqual({ cut: 1 });
  });

  it('keep requests made while paused and let the caller reattach to them', () => {
    const lab = paused();
    const node = lab.node(1);
    const operation = encodeOperation({ op: 'put', path: '/a', value: 1 });
    const request = node.host.request(labRun, 'propose', operation, () => undefined);
    lab.run(50);
    node.goOn(imageFrom(node));
    const answers: boolean[] = [];
    node.host.run(labRun)?.hear(request ?? 0, ({ ok }) => answers.push(ok));
    lab.run(50);
    expect(answers).toEqual([]);
    node.host.setPace(1, false);
    lab.run(50);
    expect(answers).toEqual([true]);
  });

  it('are not affected by later changes to the runtime', () => {
    const lab = paused();
    const node = lab.node(1);
    const image = imageFrom(node);
    const copy = image.slice();
    node.host.setPace(1, false);
    lab.node(2).say(node, 'later');
    lab.run(50);
    expect(image).toEqual(copy);
  });
});

/** Creates two nodes and starts sending a snapshot of several chunks from the first to the second. */
function sending(spec: LiarSpec | null = null): Lab {
  const lab = new Lab({ nodes: 2 }).start();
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
  lab.node(1).do([
    { type: 'commit', entries: commands.map((command, i) => ({ index: i + 1, reign: 1, command })) },
    { type: 'takeSnapshot', index, meta: null, ops: [] },
  ]);
  lab.run(20);
  lab.node(1).host.lie(labRun, spec);
  const installs: ToyEffect = { type: 'installSnapshot', index, meta: null, ops: [] };
  lab.node(1).do([{ type: 'sendSnapshot', to: 'n2', message: { type: 'do', effects: [installs] } }]);
  return lab;
}

/** Replaces every runtime with one restored from its checkpoint. */
function replaceAll(lab: Lab): void {
  for (const { host } of lab.nodes) host.setPace(1, true);
  lab.run(50);
  for (const node of lab.nodes) node.goOn(imageFrom(node));
  lab.run(50);
  for (const { host } of lab.nodes) host.setPace(1, false);
}

function expectInstalled(lab: Lab): void {
  const [sender, receiver] = lab.nodes.map((node) => node.host.run(labRun)?.instance('server')?.digest);
  expect(lab.node(1).seen('snapshotSent')).toMatchObject([{ ok: true }]);
  expect(lab.node(2).seen('snapshotInstalled')).toHaveLength(1);
  expect(receiver).toBe(sender);
}

describe('a snapshot transfer in progress', () => {
  it.each(Array.from({ length: 12 }, (_, i) => i))(
    'completes when both nodes are restored from checkpoints after %i ms',
    (afterMs) => {
      const lab = sending();
      lab.run(afterMs);
      replaceAll(lab);
      lab.run(100);
      expectInstalled(lab);
    },
  );

  it('starts when a Byzantine node that withheld the snapshot is restored as a correct node', () => {
    const lab = sending({ strategies: ['silent'], plan: 1, club: [] });
    lab.run(100);
    expect(lab.node(1).seen('snapshotSent')).toEqual([]);
    replaceAll(lab);
    lab.run(100);
    expectInstalled(lab);
  });
});

describe('disk export', () => {
  it("copies a run's areas to another disk, from which a node can start", () => {
    const lab = new Lab({ nodes: 2 }).start();
    const [one, other] = [lab.node(1), lab.node(2)];
    one.do([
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
    lab.run(50);
    other.host.stopRun(labRun);
    const errors: (Error | null)[] = [];
    diskImageOf(one.disk, labRun, (error, image) => {
      errors.push(error);
      fillDisk(other.disk, image, (failure) => errors.push(failure));
    });
    lab.run(50);
    expect(errors).toEqual([null, null]);
    lab.startRun(other);
    lab.run(50);
    expect(other.seen('start').at(-1)?.disk).toMatchObject({
      values: { term: 3 },
      log: [
        { index: 1, value: 'a' },
        { index: 2, value: 'b' },
      ],
    });
  });

  it('rejects an invalid export', () => {
    const { disk } = new Lab({ nodes: 1 }).node(1);
    expect(() =>
      fillDisk(disk, encodeValue([1, [['run/server', [{ kind: 'erase' }]]]]), () => undefined),
    ).toThrow(ImageError);
  });
});

describe('reading a checkpoint', () => {
  const image = imageFrom(paused().node(1));

  it.each([
    ['empty input', new Uint8Array(), /not a checkpoint: /],
    ['something else', encodeValue({ a: 1 }), /not a checkpoint: /],
    ['a truncated checkpoint', image.subarray(0, image.length / 2), /not a checkpoint: /],
    ['a checkpoint of another version', encodeValue([99, {}]), /version 99.*open it with the page that created it/],
    ['a checkpoint without a clock', edited(image, (fields) => delete fields['clock']), /damaged: clock/],
    [
      'a checkpoint with a time scale of zero',
      edited(image, (fields) => Object.assign(fields['clock'] as object, { timeScale: 0 })),
      /damaged: clock\.timeScale/,
    ],
  ])('explains what is wrong with %s', (_what, bytes, why) => {
    expect(() => readImage(bytes)).toThrow(why);
  });

  it('throws only CheckpointError when a random byte is changed', () => {
    const random = seedRandom(1, 'image');
    const lab = paused();
    const node = lab.node(1);
    for (let i = 0; i < 300; i++) {
      const spoiled = image.slice();
      spoiled[nextInt(random, 0, spoiled.length - 1)] = nextInt(random, 0, 255);
      try {
        node.goOn(spoiled);
      } catch (error) {
        expect(error).toBeInstanceOf(ImageError);
      }
    }
  });
});
