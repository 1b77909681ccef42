import { describe, expect, it } from 'vitest';
import { type HarnessNode, RuntimeHarness, toyProtocol } from '../../../testing/runtime/index.js';
import {
  type AnyProtocol,
  type DiskContents,
  Scheduler,
  type UnsafeRecoveryResult,
} from '../../core/index.js';
import { protocols } from '../../registry.js';
import { createMemoryDisk, type MemoryDisk } from '../../simulator/disk/memory-disk.js';
import { decodeResult, encodeOperation } from '../../store/index.js';
import { encodeValue } from '../../wire/index.js';
import { maxGroupCommitBytes } from '../limits.js';
import type { Disk, DiskAreaContents, EncodedDiskOp } from '../ports.js';
import type { RequestResult } from '../user-requests.js';
import { recoverRunUnsafely, type UnsafeRecoverySummary } from './unsafe-recovery.js';

const protocol = protocols.raft;

function start(node: HarnessNode, run: string, voters: readonly string[], options = {}): void {
  const instances = ['server', 'client'];
  node.runtime.startRun({ run, protocol, voters, options: protocol.parseOptions(options), instances });
}

function submit(
  harness: RuntimeHarness,
  node: HarnessNode,
  run: string,
  command: object,
  forMs = 3_000,
): unknown {
  const answers: RequestResult[] = [];
  const kind = 'op' in command && command.op === 'get' ? 'read' : 'propose';
  node.runtime.request(run, kind, encodeOperation(command), (answer) => answers.push(answer));
  harness.run(forMs);
  const [answer] = answers;
  return answer?.ok ? decodeResult(answer.result) : answer;
}

function recover(
  harness: RuntimeHarness,
  node: HarnessNode,
  from: string,
  of = protocol,
): UnsafeRecoverySummary | null | Error {
  const found: (UnsafeRecoverySummary | null | Error)[] = [];
  const options = { disk: node.disk, protocol: of, from, to: 'new', self: node.id };
  recoverRunUnsafely(options, (error, summary) => found.push(error ?? summary));
  harness.run(100);
  const [first] = found;
  if (first === undefined || found.length > 1)
    throw new Error(`the callback was called ${found.length} times`);
  return first;
}

/**
 * Creates three voters that have committed values, then destroys the first two. A fourth node has not taken
 * part.
 */
function clusterWithLostQuorum(options = {}): RuntimeHarness {
  const harness = new RuntimeHarness({ nodes: 4 });
  for (const node of harness.nodes) node.boot();
  const voters = ['n1', 'n2', 'n3'];
  for (const node of harness.nodes.slice(0, 3)) start(node, 'old', voters, options);
  harness.run(2_000);
  for (let i = 1; i <= 8; i++) {
    expect(submit(harness, harness.n3, 'old', { op: 'put', path: `/k${i}`, value: i })).toMatchObject({
      ok: true,
    });
  }
  for (const number of [1, 2]) {
    harness.node(number).crash();
    harness.node(number).disk.lose();
  }
  harness.n3.runtime.stopRun('old');
  return harness;
}

describe('unsafe recovery of a run from one surviving node', () => {
  it.each([
    ['a log', {}],
    ['a snapshot and later entries', { snapshotEveryEntries: 4, snapshotTrailingEntries: 1 }],
  ])('recovers every value from %s, accepts writes and lets other nodes join', (_what, options) => {
    const harness = clusterWithLostQuorum(options);
    expect(recover(harness, harness.n3, 'old')).toMatchObject({
      lastIndex: 10,
      lastEpoch: expect.any(Number),
    });
    start(harness.n3, 'new', ['n3'], options);
    start(harness.node(4), 'new', ['n3'], options);
    harness.run(2_000);
    expect(submit(harness, harness.node(4), 'new', { op: 'get', path: '/k8' })).toMatchObject({
      ok: true,
      value: 8,
    });
    expect(submit(harness, harness.n3, 'new', { op: 'put', path: '/k9', value: 9 })).toMatchObject({
      ok: true,
    });
    const done: RequestResult[] = [];
    const action = { kind: 'reconfigure', voters: ['n3', 'n4'] } as const;
    harness.node(4).runtime.control('new', action, (answer) => done.push(answer));
    harness.run(3_000);
    expect(done).toEqual([{ ok: true, result: new Uint8Array() }]);
    const digests = [3, 4].map(
      (number) => harness.node(number).runtime.run('new')?.instance('server')?.digest,
    );
    expect(digests[0]).toBe(digests[1]);
  });

  it('does nothing when repeated, so later writes are kept', () => {
    const harness = clusterWithLostQuorum();
    expect(recover(harness, harness.n3, 'old')).toMatchObject({ lastIndex: 10 });
    start(harness.n3, 'new', ['n3']);
    harness.run(2_000);
    expect(submit(harness, harness.n3, 'new', { op: 'put', path: '/since', value: 1 })).toMatchObject({
      ok: true,
    });
    harness.n3.runtime.stopRun('new');
    expect(recover(harness, harness.n3, 'old')).toBeNull();
    start(harness.n3, 'new', ['n3']);
    harness.run(2_000);
    expect(submit(harness, harness.n3, 'new', { op: 'get', path: '/since' })).toMatchObject({
      ok: true,
      value: 1,
    });
    expect(submit(harness, harness.n3, 'new', { op: 'get', path: '/k1' })).toMatchObject({
      ok: true,
      value: 1,
    });
  });

  it('returns null if there is no data or the protocol does not support recovery', () => {
    const harness = clusterWithLostQuorum();
    expect(recover(harness, harness.node(4), 'old')).toBeNull();
    expect(recover(harness, harness.n3, 'old', toyProtocol)).toBeNull();
  });
});

const failure = new Error('the disk has failed');

/** A disk that the test fills, and a protocol whose recovery result the test chooses. */
class RecoveryFixture {
  readonly #scheduler = new Scheduler();
  readonly #disk: MemoryDisk = createMemoryDisk({
    schedule: (afterMs, callback) => void this.#scheduler.schedule(afterMs, callback),
  });
  readonly inputs: DiskContents[] = [];
  /** The disk calls made by the recovery, such as `open new/server`. Writes include their operations. */
  readonly calls: string[] = [];
  /** The 1-based number of the disk call that the fixture makes fail, or 0 for none. */
  failsAt = 0;

  /**
   * Writes `ops` to the disk area (the storage of one process) with this name, and returns the area's
   * contents.
   */
  area(name: string, ...ops: readonly EncodedDiskOp[]): DiskAreaContents | undefined {
    let found: DiskAreaContents | undefined;
    this.#disk.open(name, () => undefined);
    this.#disk.write(name, ops, () => undefined);
    this.#disk.open(name, (_error, contents) => {
      found = contents;
    });
    while (this.#scheduler.runNext(1));
    return found;
  }

  recover(make: (contents: DiskContents) => Partial<DiskContents>): unknown[] {
    const recover = (contents: DiskContents): UnsafeRecoveryResult => {
      this.inputs.push(contents);
      const made = { values: {}, log: [], snapshot: null, ...make(contents) };
      return { disk: made, lastIndex: 4, lastEpoch: 2, committedIndex: 3 };
    };
    const protocol: AnyProtocol = { ...toyProtocol, unsafeRecovery: recover };
    const answers: unknown[] = [];
    const options = { disk: this.#instrumentedDisk(), protocol, from: 'old', to: 'new', self: 'n1' };
    recoverRunUnsafely(options, (...answer) => answers.push(answer));
    while (this.#scheduler.runNext(1));
    return answers;
  }

  #instrumentedDisk(): Disk {
    const disk = this.#disk;
    const fails = (call: string): boolean => this.calls.push(call) === this.failsAt;
    return {
      open: (area, done) => (fails(`open ${area}`) ? done(failure, emptyContents) : disk.open(area, done)),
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

const emptyContents: DiskAreaContents = { values: new Map(), log: [], snapshot: null };

const summary = { lastIndex: 4, lastEpoch: 2, committedIndex: 3 };
const set: EncodedDiskOp = { kind: 'set', key: 'k', value: encodeValue('old') };
const append: EncodedDiskOp = { kind: 'append', index: 4, value: encodeValue('four') };
const snapshot: EncodedDiskOp = {
  kind: 'snapshot',
  index: 3,
  meta: encodeValue('m'),
  data: Uint8Array.of(7),
};

describe('the disk of a recovered run', () => {
  it('holds the protocol state and the snapshot that were recovered from the old run', () => {
    const fixture = new RecoveryFixture();
    fixture.area('old/server', set, append, snapshot);
    const log = [{ index: 4, value: 'new four' }];
    const made = { values: { k: 'new' }, log, snapshot: { index: 3, meta: 'new m' } };
    expect(fixture.recover(() => made)).toEqual([[null, summary]]);
    expect(fixture.inputs).toEqual([
      { values: { k: 'old' }, log: [{ index: 4, value: 'four' }], snapshot: { index: 3, meta: 'm' } },
    ]);
    expect(fixture.area('new/server')).toEqual({
      values: new Map([['k', encodeValue('new')]]),
      log: [{ index: 4, value: encodeValue('new four') }],
      snapshot: { index: 3, meta: encodeValue('new m'), data: Uint8Array.of(7) },
    });
  });

  it.each([
    ['values', set],
    ['entries', append],
    ['a snapshot', snapshot],
  ])('is created when the old disk holds only %s', (_what, op) => {
    const fixture = new RecoveryFixture();
    fixture.area('old/server', op);
    expect(fixture.recover(() => ({}))).toEqual([[null, summary]]);
    expect(fixture.area('new/server')).toEqual(emptyContents);
  });

  it('is overwritten by a second recovery if the first was interrupted, but not if it completed', () => {
    const fixture = new RecoveryFixture();
    fixture.area('old/server', set);
    fixture.area('new/server', append, snapshot);
    expect(fixture.recover(() => ({ values: { k: 1 } }))).toEqual([[null, summary]]);
    expect(fixture.area('new/server')).toMatchObject({ log: [], snapshot: null });
    expect(fixture.recover(() => ({ values: { k: 2 } }))).toEqual([[null, null]]);
    expect(fixture.area('new/server')?.values).toEqual(new Map([['k', encodeValue(1)]]));
  });

  it('is written in batches that fit the size limit', () => {
    const fixture = new RecoveryFixture();
    const [meta, entry] = [encodeValue(0), encodeValue('entry')];
    const data = new Uint8Array(maxGroupCommitBytes - meta.length - entry.length);
    fixture.area('old/server', { kind: 'snapshot', index: 4, meta, data });
    const log = [5, 6].map((index) => ({ index, value: 'entry' }));
    const made = { values: { k: 1 }, log, snapshot: { index: 4, meta: 0 } };
    expect(fixture.recover(() => made)).toEqual([[null, summary]]);
    expect(fixture.calls.slice(-2)).toEqual(['write snapshot,5', 'write 6,set']);
  });

  it("is not written if the old run's data cannot be read", () => {
    const fixture = new RecoveryFixture();
    fixture.area('old/server', set);
    const broken = (cause: unknown) =>
      fixture.recover(() => {
        throw cause;
      });
    const error = new Error('not what Raft wrote');
    expect(broken(error)).toEqual([[error, null]]);
    expect(broken('no error')).toEqual([[new Error('no error'), null]]);
    expect(fixture.area('new/server')).toEqual(emptyContents);
  });

  it('stays empty if any disk call fails', () => {
    const calls = ['open new/server', 'open old/server', 'remove new/server', 'open new/server', 'write set'];
    for (const failsAt of calls.keys()) {
      const fixture = new RecoveryFixture();
      fixture.area('old/server', set);
      fixture.failsAt = failsAt + 1;
      expect(fixture.recover(() => ({ values: { k: 1 } }))).toEqual([[failure, null]]);
      expect(fixture.calls).toEqual(calls.slice(0, failsAt + 1));
      expect(fixture.area('new/server')).toEqual(emptyContents);
    }
  });
});

describe('administrator requests', () => {
  it('fail with `unsupported` if the protocol cannot change its voters', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const answers: RequestResult[] = [];
    const action = { kind: 'transferLeadership', to: 'n1' } as const;
    harness.n1.runtime.control('run1', action, (answer) => answers.push(answer));
    harness.n1.runtime.control('no such run', action, (answer) => answers.push(answer));
    expect(answers).toEqual([
      { ok: false, error: 'unsupported' },
      { ok: false, error: 'stopped' },
    ]);
  });
});
