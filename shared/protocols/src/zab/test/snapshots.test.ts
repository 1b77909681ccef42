import { describe, expect, test } from 'vitest';
import { lastIndex } from '../../common/log/index.js';
import { emptyDisk } from '../../core/index.js';
import {
  createServer,
  makePropose,
  startServer,
  synchronizeWithLeader,
  type TestServer,
  transaction,
  zxid,
} from './index.js';

/** Creates a follower with `count` transactions, all committed and passed to the store. */
function follower(count: number, options: object): TestServer {
  const a = startServer(undefined, options);
  synchronizeWithLeader(a, 'c', 1);
  for (let index = 1; index <= count; index++) a.deliver('c', makePropose(1, index, transaction(1, index)));
  a.deliver('c', { type: 'commit', epoch: 1, index: count });
  a.flush();
  return a;
}

const applied = (a: TestServer, index: number) =>
  a.step({ type: 'executed', digest: '', outcomes: [{ index, result: new Uint8Array() }] });

describe('ZAB snapshots', () => {
  const options = { snapshotEveryTransactions: 3, snapshotTrailingTransactions: 1 };

  test('takes a snapshot once enough transactions are applied and the store has caught up', () => {
    const a = follower(4, options);
    expect(applied(a, 3)).toEqual([]);
    const meta = { zxid: zxid(1, 4), compactedIndex: 3, compactedZxid: zxid(1, 3) };
    expect(applied(a, 4)).toEqual([
      { type: 'takeSnapshot', index: 4, meta, ops: [{ kind: 'compactTo', index: 3 }] },
    ]);
  });

  test('compacts the history once the snapshot is durable, but keeps the configured number of recent transactions', () => {
    const a = follower(4, options);
    applied(a, 4);
    expect(a.state.history.offset).toBe(0);
    a.step({ type: 'snapshotTaken', index: 4 });
    expect(a.state.history).toMatchObject({ offset: 3, offsetPosition: { zxid: zxid(1, 3) } });
    expect(lastIndex(a.state.history)).toBe(4);
  });

  test('takes no snapshot while another is in progress, or before enough new transactions have been applied', () => {
    const a = follower(4, options);
    applied(a, 4);
    const commit = (index: number): void => {
      a.deliver('c', makePropose(1, index, transaction(1, index)));
      a.deliver('c', { type: 'commit', epoch: 1, index });
    };
    for (const index of [5, 6, 7]) commit(index);
    expect(applied(a, 7)).toEqual([]);
    a.step({ type: 'snapshotTaken', index: 4 });
    a.state.appliedIndex = 6;
    commit(8);
    expect(applied(a, 8)).toMatchObject([{ type: 'takeSnapshot', index: 8 }]);
    a.step({ type: 'snapshotTaken', index: 8 });
    for (const index of [9, 10]) commit(index);
    expect(applied(a, 10)).toEqual([]);
    commit(11);
    expect(applied(a, 11)).toMatchObject([{ type: 'takeSnapshot', index: 11 }]);
  });

  test('throws if the state machine reports an execution with no results', () => {
    const a = follower(1, options);
    expect(() => a.step({ type: 'executed', digest: '', outcomes: [] })).toThrow(
      'contains at least one result',
    );
  });

  test('compacts nothing if the history is no longer than the number of transactions to retain', () => {
    const a = follower(3, { snapshotEveryTransactions: 3, snapshotTrailingTransactions: 3 });
    expect(applied(a, 3)).toMatchObject([{ type: 'takeSnapshot', index: 3, ops: [] }]);
  });
});

describe('a restarted server', () => {
  const meta = { zxid: zxid(1, 3), compactedIndex: 2, compactedZxid: zxid(1, 2) };
  const entry = (index: number) => ({ index, value: transaction(1, index) });
  const disk = { ...emptyDisk, snapshot: { index: 3, meta }, log: [2, 3, 4].map(entry) };

  test('restores its snapshot and the history after the compaction point', () => {
    const a = createServer();
    a.step({ type: 'start', disk });
    expect(a.state).toMatchObject({
      commitIndex: 3,
      dispatchedIndex: 3,
      appliedIndex: 3,
      snapshot: { index: 3, meta },
    });
    expect(a.state.history).toMatchObject({ offset: 2, offsetPosition: { zxid: zxid(1, 2) } });
    expect(a.state.history.entries).toEqual([transaction(1, 3), transaction(1, 4)]);
    expect(a.state.durability.durableIndex).toBe(4);
  });

  test('throws if the stored history has a gap or ends before the snapshot', () => {
    expect(() => createServer().step({ type: 'start', disk: { ...disk, log: [3, 5].map(entry) } })).toThrow(
      'no gap',
    );
    expect(() => createServer().step({ type: 'start', disk: { ...disk, log: [] } })).toThrow(
      'reaches the snapshot index',
    );
    const wrong = { ...disk, snapshot: { index: 3, meta: { ...meta, zxid: 4 } } };
    expect(() => createServer().step({ type: 'start', disk: wrong })).toThrow();
  });
});
