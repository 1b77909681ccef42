import { describe, expect, it } from 'vitest';
import type { AnyProtocol, DiskImage, Salvaged } from '../../core/index.js';
import { findProtocol } from '../../registry.js';
import { createMemoryDisk, type MemoryDisk } from '../../sim/disk/memory-disk.js';
import { Scheduler } from '../../sim/scheduler.js';
import { Lab, type LabNode, toyProtocol } from '../../sim/testing/index.js';
import { decodeResult, encodeOperation } from '../../store/index.js';
import { encodeValue } from '../../wire/index.js';
import { diskGroupBytesMax } from '../limits.js';
import type { Disk, StoredImage, StoredOp } from '../ports.js';
import type { RequestAnswer } from '../user-requests.js';
import { type SalvageSummary, salvageRun } from './salvage.js';

const raft = findProtocol('raft');
if (raft === null) throw new Error('Raft is not registered');
const protocol = raft;

function start(node: LabNode, run: string, voters: readonly string[], options = {}): void {
  const instances = ['server', 'client'];
  node.host.startRun({ run, protocol, voters, options: protocol.parseOptions(options), instances });
}

function ask(lab: Lab, node: LabNode, run: string, command: object, forMs = 3_000): unknown {
  const answers: RequestAnswer[] = [];
  const kind = 'op' in command && command.op === 'get' ? 'read' : 'propose';
  node.host.request(run, kind, encodeOperation(command), (answer) => answers.push(answer));
  lab.run(forMs);
  const [answer] = answers;
  return answer?.ok ? decodeResult(answer.result) : answer;
}

function salvaged(lab: Lab, node: LabNode, from: string, of = protocol): SalvageSummary | null | Error {
  const found: (SalvageSummary | null | Error)[] = [];
  const options = { disk: node.disk, protocol: of, from, to: 'new', self: node.id };
  salvageRun(options, (error, summary) => found.push(error ?? summary));
  lab.run(100);
  const [first] = found;
  if (first === undefined || found.length > 1) throw new Error(`the callback was called ${found.length} times`);
  return first;
}

/**
 * Creates three voters that have committed values, then destroys the first two. A fourth node has not taken
 * part.
 */
function bereaved(options = {}): Lab {
  const lab = new Lab({ nodes: 4 });
  for (const node of lab.nodes) node.boot();
  const voters = ['n1', 'n2', 'n3'];
  for (const node of lab.nodes.slice(0, 3)) start(node, 'old', voters, options);
  lab.run(2_000);
  for (let i = 1; i <= 8; i++) {
    expect(ask(lab, lab.node(3), 'old', { op: 'put', path: `/k${i}`, value: i })).toMatchObject({ ok: true });
  }
  for (const number of [1, 2]) {
    lab.node(number).crash();
    lab.node(number).disk.lose();
  }
  lab.node(3).host.stopRun('old');
  return lab;
}

describe('unsafe recovery of a run from one surviving node', () => {
  it.each([
    ['a log', {}],
    ['a snapshot and later entries', { snapshotEveryEntries: 4, snapshotTrailingEntries: 1 }],
  ])('recovers every value from %s, accepts writes and lets other nodes join', (_what, options) => {
    const lab = bereaved(options);
    expect(salvaged(lab, lab.node(3), 'old')).toMatchObject({ lastIndex: 10, lastReign: expect.any(Number) });
    start(lab.node(3), 'new', ['n3'], options);
    start(lab.node(4), 'new', ['n3'], options);
    lab.run(2_000);
    expect(ask(lab, lab.node(4), 'new', { op: 'get', path: '/k8' })).toMatchObject({ ok: true, value: 8 });
    expect(ask(lab, lab.node(3), 'new', { op: 'put', path: '/k9', value: 9 })).toMatchObject({ ok: true });
    const done: RequestAnswer[] = [];
    const action = { kind: 'reconfigure', voters: ['n3', 'n4'] } as const;
    lab.node(4).host.control('new', action, (answer) => done.push(answer));
    lab.run(3_000);
    expect(done).toEqual([{ ok: true, result: new Uint8Array() }]);
    const digests = [3, 4].map((number) => lab.node(number).host.run('new')?.instance('server')?.digest);
    expect(digests[0]).toBe(digests[1]);
  });

  it('does nothing when repeated, so later writes are kept', () => {
    const lab = bereaved();
    expect(salvaged(lab, lab.node(3), 'old')).toMatchObject({ lastIndex: 10 });
    start(lab.node(3), 'new', ['n3']);
    lab.run(2_000);
    expect(ask(lab, lab.node(3), 'new', { op: 'put', path: '/since', value: 1 })).toMatchObject({ ok: true });
    lab.node(3).host.stopRun('new');
    expect(salvaged(lab, lab.node(3), 'old')).toBeNull();
    start(lab.node(3), 'new', ['n3']);
    lab.run(2_000);
    expect(ask(lab, lab.node(3), 'new', { op: 'get', path: '/since' })).toMatchObject({ ok: true, value: 1 });
    expect(ask(lab, lab.node(3), 'new', { op: 'get', path: '/k1' })).toMatchObject({ ok: true, value: 1 });
  });

  it('returns null if there is no data or the protocol does not support recovery', () => {
    const lab = bereaved();
    expect(salvaged(lab, lab.node(4), 'old')).toBeNull();
    expect(salvaged(lab, lab.node(3), 'old', toyProtocol)).toBeNull();
  });
});

const failure = new Error('the disk has failed');

/** A disk that the test fills, and a protocol whose recovery result the test chooses. */
class Bench {
  readonly #scheduler = new Scheduler();
  readonly #disk: MemoryDisk = createMemoryDisk({
    schedule: (afterMs, callback) => void this.#scheduler.schedule(afterMs, callback),
  });
  readonly asked: DiskImage[] = [];
  /** The disk calls made by the recovery, such as `open new/server`. Writes include their operations. */
  readonly calls: string[] = [];
  /** The 1-based number of the call that fails, or 0 for none. */
  failsAt = 0;

  /** Writes `ops` to an area and returns its contents. */
  area(name: string, ...ops: readonly StoredOp[]): StoredImage | undefined {
    let found: StoredImage | undefined;
    this.#disk.open(name, () => undefined);
    this.#disk.write(name, ops, () => undefined);
    this.#disk.open(name, (_error, image) => {
      found = image;
    });
    while (this.#scheduler.runNext(1));
    return found;
  }

  salvage(make: (image: DiskImage) => Partial<DiskImage>): unknown[] {
    const salvage = (image: DiskImage): Salvaged => {
      this.asked.push(image);
      const made = { values: {}, log: [], snapshot: null, ...make(image) };
      return { image: made, lastIndex: 4, lastReign: 2, committedIndex: 3 };
    };
    const protocol: AnyProtocol = { ...toyProtocol, salvage };
    const answers: unknown[] = [];
    const options = { disk: this.#watched(), protocol, from: 'old', to: 'new', self: 'n1' };
    salvageRun(options, (...answer) => answers.push(answer));
    while (this.#scheduler.runNext(1));
    return answers;
  }

  #watched(): Disk {
    const disk = this.#disk;
    const fails = (call: string): boolean => this.calls.push(call) === this.failsAt;
    return {
      open: (area, done) => (fails(`open ${area}`) ? done(failure, nothing) : disk.open(area, done)),
      remove: (area, done) => (fails(`remove ${area}`) ? done(failure) : disk.remove(area, done)),
      write: (area, ops, done) => {
        const what = ops.map((op) => (op.kind === 'append' ? op.index : op.kind));
        if (fails(`write ${what.join()}`)) done(failure);
        else disk.write(area, ops, done);
      },
      list: (done) => disk.list(done),
      close: (done) => disk.close(done),
    };
  }
}

const nothing: StoredImage = { values: new Map(), log: [], snapshot: null };

const summary = { lastIndex: 4, lastReign: 2, committedIndex: 3 };
const set: StoredOp = { kind: 'set', key: 'k', value: encodeValue('old') };
const append: StoredOp = { kind: 'append', index: 4, value: encodeValue('four') };
const snapshot: StoredOp = { kind: 'snapshot', index: 3, meta: encodeValue('m'), data: Uint8Array.of(7) };

describe('the disk of a recovered run', () => {
  it("holds the protocol's converted state and the unchanged store snapshot", () => {
    const bench = new Bench();
    bench.area('old/server', set, append, snapshot);
    const log = [{ index: 4, value: 'new four' }];
    const made = { values: { k: 'new' }, log, snapshot: { index: 3, meta: 'new m' } };
    expect(bench.salvage(() => made)).toEqual([[null, summary]]);
    expect(bench.asked).toEqual([
      { values: { k: 'old' }, log: [{ index: 4, value: 'four' }], snapshot: { index: 3, meta: 'm' } },
    ]);
    expect(bench.area('new/server')).toEqual({
      values: new Map([['k', encodeValue('new')]]),
      log: [{ index: 4, value: encodeValue('new four') }],
      snapshot: { index: 3, meta: encodeValue('new m'), data: Uint8Array.of(7) },
    });
  });

  it.each([
    ['values', set],
    ['entries', append],
    ['a snapshot', snapshot],
  ])('is prepared from a disk with only %s, even if the result is empty', (_what, op) => {
    const bench = new Bench();
    bench.area('old/server', op);
    expect(bench.salvage(() => ({}))).toEqual([[null, summary]]);
    expect(bench.area('new/server')).toEqual(nothing);
  });

  it('is overwritten after an interrupted attempt but kept after a complete one', () => {
    const bench = new Bench();
    bench.area('old/server', set);
    bench.area('new/server', append, snapshot);
    expect(bench.salvage(() => ({ values: { k: 1 } }))).toEqual([[null, summary]]);
    expect(bench.area('new/server')).toMatchObject({ log: [], snapshot: null });
    expect(bench.salvage(() => ({ values: { k: 2 } }))).toEqual([[null, null]]);
    expect(bench.area('new/server')?.values).toEqual(new Map([['k', encodeValue(1)]]));
  });

  it('is written in batches within the size limit, with the values last', () => {
    const bench = new Bench();
    const [meta, entry] = [encodeValue(0), encodeValue('entry')];
    const data = new Uint8Array(diskGroupBytesMax - meta.length - entry.length);
    bench.area('old/server', { kind: 'snapshot', index: 4, meta, data });
    const log = [5, 6].map((index) => ({ index, value: 'entry' }));
    const made = { values: { k: 1 }, log, snapshot: { index: 4, meta: 0 } };
    expect(bench.salvage(() => made)).toEqual([[null, summary]]);
    expect(bench.calls.slice(-2)).toEqual(['write snapshot,5', 'write 6,set']);
  });

  it("is not written if the old run's data cannot be read", () => {
    const bench = new Bench();
    bench.area('old/server', set);
    const broken = (cause: unknown) =>
      bench.salvage(() => {
        throw cause;
      });
    const error = new Error('not what Raft wrote');
    expect(broken(error)).toEqual([[error, null]]);
    expect(broken('no error')).toEqual([[new Error('no error'), null]]);
    expect(bench.area('new/server')).toEqual(nothing);
  });

  it('stays empty if any disk call fails', () => {
    const calls = ['open new/server', 'open old/server', 'remove new/server', 'open new/server', 'write set'];
    for (const failsAt of calls.keys()) {
      const bench = new Bench();
      bench.area('old/server', set);
      bench.failsAt = failsAt + 1;
      expect(bench.salvage(() => ({ values: { k: 1 } }))).toEqual([[failure, null]]);
      expect(bench.calls).toEqual(calls.slice(0, failsAt + 1));
      expect(bench.area('new/server')).toEqual(nothing);
    }
  });
});

describe('administrator requests', () => {
  it('fail with unsupported if the protocol cannot change voters, and with stopped for an unknown run', () => {
    const lab = new Lab({ nodes: 1 }).start();
    const answers: RequestAnswer[] = [];
    const action = { kind: 'transferLeadership', to: 'n1' } as const;
    lab.node(1).host.control('run1', action, (answer) => answers.push(answer));
    lab.node(1).host.control('no such run', action, (answer) => answers.push(answer));
    expect(answers).toEqual([
      { ok: false, error: 'unsupported' },
      { ok: false, error: 'stopped' },
    ]);
  });
});
