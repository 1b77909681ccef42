import { describe, expect, test } from 'vitest';
import { encodeTestPayload } from '../../../testing/index.js';
import { emptyDisk } from '../../core/index.js';
import type { MultiPaxosMessage } from '../messages.js';
import { summarizeMultiPaxosState } from '../observe.js';
import {
  formatEffectLines,
  getMessagesSentTo,
  makeAcceptMessage,
  makeHeartbeatMessage,
  makePromiseMessage,
  TestServer,
} from './server.js';

const fetch = (from: number): MultiPaxosMessage => ({ type: 'fetch', from });
const learn = (
  from: number,
  texts: readonly string[],
  chosenIndex: number,
  ballot = 2,
): MultiPaxosMessage => ({
  type: 'learn',
  from,
  chosen: texts.map((text) => ({ ballot, value: encodeTestPayload(text) })),
  chosenIndex,
});

function execute(a: TestServer, index: number): readonly string[] {
  return formatEffectLines(
    a.step({ type: 'executed', outcomes: [{ index, result: encodeTestPayload('') }], digest: '' }),
  );
}

function receiveSnapshot(a: TestServer, index: number): readonly string[] {
  const message = { type: 'snapshot', index, ballot: 2 } as const;
  return formatEffectLines(a.step({ type: 'deliver', from: 'b', message, snapshot: {} }));
}

/** Returns a server whose log holds these chosen values. */
function learnerOf(texts: readonly string[], options: object = {}): TestServer {
  const a = new TestServer(options);
  a.receive('b', learn(1, texts, texts.length));
  return a;
}

describe('a server that learns chosen values from the leader', () => {
  test('commits its accepted values only up to the slot that the leader reports as chosen', () => {
    const a = new TestServer();
    for (const [i, text] of ['x', 'y', 'z'].entries()) a.receive('b', makeAcceptMessage(2, i + 1, text));
    expect(formatEffectLines(a.deliver('b', makeHeartbeatMessage(2, 2)))).toEqual([
      'election timer reset',
      'write 4: 1 = {ballot 2, value "x"}; 2 = {ballot 2, value "y"}',
      'commit, entries [{index 1, epoch 2, command "x"} {index 2, epoch 2, command "y"}]',
    ]);
    expect(Object.keys(a.state.accepted)).toEqual(['3']);
  });

  test('requests a missing chosen value at most once per heartbeat interval', () => {
    const a = new TestServer();
    a.receive('b', makeAcceptMessage(2, 2, 'y'));
    const fetchesAfter = (ms: number) => {
      a.nowMs += ms;
      return getMessagesSentTo('b', a.receive('b', makeHeartbeatMessage(2, 2)));
    };
    expect([0, 49, 1].map(fetchesAfter)).toEqual([[fetch(1)], [], [fetch(1)]]);
    expect(a.state.commitIndex).toBe(0);
  });
});

describe('a Learn message (a batch of chosen values)', () => {
  test('overrides values that the receiver had accepted but that were not chosen', () => {
    const a = learnerOf(['x']);
    a.receive('b', makeAcceptMessage(2, 2, 'not chosen'));
    expect(formatEffectLines(a.deliver('c', learn(1, ['x', 'y'], 2, 3)))).toEqual([
      'write 3: 2 = {ballot 3, value "y"}',
      'commit, entries [{index 2, epoch 3, command "y"}]',
    ]);
    expect(a.state.accepted).toEqual({});
  });

  test('makes the receiver immediately request the remaining values after a non-empty batch', () => {
    const a = new TestServer();
    a.receive('b', makeHeartbeatMessage(2, 3));
    expect(a.receive('b', learn(1, ['x'], 3))).toEqual([['b', fetch(2)]]);
    expect(a.receive('b', learn(2, [], 3))).toEqual([]);
    expect(a.state.commitIndex).toBe(1);
  });

  test('never makes the ballot numbers in the receiver’s log decrease from one entry to the next', () => {
    const a = learnerOf(['x']);
    a.receive('c', learn(2, ['y'], 2, 1));
    expect(a.state.log.entries.map(({ ballot }) => ballot)).toEqual([2, 2]);
  });

  test('is ignored if it comes from a non-voter', () => {
    expect(new TestServer().deliver('z', learn(1, ['x'], 1))).toEqual([]);
  });
});

describe('a Fetch message (a request for chosen values)', () => {
  test('is answered with chosen entries only', () => {
    const a = learnerOf(['x', 'y']);
    a.receive('b', makeAcceptMessage(2, 3, 'not chosen'));
    expect([2, 3, 4].map((from) => getMessagesSentTo('c', a.receive('c', fetch(from))))).toEqual([
      [learn(2, ['y'], 2)],
      [learn(3, [], 2)],
      [],
    ]);
  });

  test('is answered within the message size limit, before and after a restart', () => {
    const texts = ['x', 'y', 'z'].map((letter) => letter.repeat(330));
    const a = learnerOf(texts, { bytesPerMessageMax: 1_024 });
    expect(a.receive('c', fetch(1))).toEqual([['c', learn(1, texts.slice(0, 2), 3)]]);
    a.restart();
    expect(a.receive('c', fetch(1))).toEqual([['c', learn(1, texts.slice(0, 2), 3)]]);
  });
});

describe('a server that takes a snapshot', () => {
  const options = { snapshotEverySlots: 3, snapshotTrailingSlots: 1 };

  /** Returns a server that is writing a snapshot at slot 3. */
  function snapshotting(): TestServer {
    const a = learnerOf(['x', 'y'], options);
    expect(execute(a, 2)).toEqual([]);
    a.receive('c', learn(3, ['z'], 3, 3));
    expect(execute(a, 3)).toEqual([
      'takeSnapshot, index 3, meta {ballot 3, compactedIndex 2, compactedBallot 2}, ops [{kind compactTo, index 2}]',
    ]);
    return a;
  }

  test('compacts the log once the snapshot is on disk', () => {
    const a = snapshotting();
    expect(a.state.log.offset).toBe(0);
    a.step({ type: 'snapshotTaken', index: 3 });
    expect(a.state.log).toMatchObject({ offset: 2, offsetPosition: { ballot: 2 } });
    expect(a.receive('c', fetch(3))).toEqual([['c', learn(3, ['z'], 3, 3)]]);
  });

  test('sends the snapshot to a learner that requests compacted slots', () => {
    const a = snapshotting();
    a.step({ type: 'snapshotTaken', index: 3 });
    const transfer = (node: string) => [
      `sendSnapshot, to ${node}, message {type snapshot, index 3, ballot 3}`,
    ];
    const fetchAll = () => ['b', 'c'].map((node) => formatEffectLines(a.deliver(node, fetch(2))));
    expect(fetchAll()).toEqual([transfer('b'), transfer('c')]);
    expect(fetchAll()).toEqual([[], []]);
    a.step({ type: 'snapshotSent', to: 'b', ok: false });
    expect(fetchAll()).toEqual([transfer('b'), []]);
  });

  test('ignores an incoming snapshot while writing its own', () => {
    expect(receiveSnapshot(snapshotting(), 9)).toEqual([]);
  });
});

describe('installing a snapshot', () => {
  const install = 'installSnapshot, index 5, meta {ballot 2, compactedIndex 5, compactedBallot 2}';

  test('replaces the log but keeps the values accepted in later slots', () => {
    const a = learnerOf(['x']);
    for (const slot of [4, 5, 6]) a.receive('b', makeAcceptMessage(2, slot, `${slot}`));
    a.receive('b', makeHeartbeatMessage(2, 5));
    expect(receiveSnapshot(a, 5)).toEqual([`${install}, ops [{kind truncateFrom, index 1}]`]);
    a.step({ type: 'snapshotInstalled', index: 5 });
    expect(a.state).toMatchObject({
      appliedIndex: 5,
      log: { offset: 5, offsetPosition: { ballot: 2 }, entries: [] },
    });
    expect(Object.keys(a.state.accepted)).toEqual(['6']);
    expect(formatEffectLines(a.deliver('b', makeHeartbeatMessage(2, 7))).slice(-2)).toEqual([
      'commit, entries [{index 6, epoch 2, command "6"}]',
      'b <- fetch, from 7',
    ]);
  });

  test('suspends learning and elections until the installation ends', () => {
    const a = new TestServer();
    a.receive('b', makeAcceptMessage(2, 1, 'x'));
    expect(receiveSnapshot(a, 5)).toEqual([`${install}, ops []`]);
    expect(receiveSnapshot(a, 6)).toEqual([]);
    expect(a.deliver('b', learn(1, ['x'], 5))).toEqual([]);
    expect(formatEffectLines(a.deliver('b', makeHeartbeatMessage(2, 5)))).toEqual(['election timer reset']);
    expect(formatEffectLines(a.fire('election', 300))).toEqual(['election timer reset']);
    a.step({ type: 'snapshotRejected', reason: 'damaged' });
    expect(a.receive('b', makeHeartbeatMessage(2, 5))).toEqual([['b', fetch(2)]]);
  });

  test('prevents a candidate from becoming leader until the installation ends', () => {
    const a = new TestServer();
    a.fireAndSettle('election', 300);
    receiveSnapshot(a, 5);
    a.receive('c', makePromiseMessage(1));
    expect(a.state.role.name).toBe('preparing');
  });

  test('is skipped if the log already covers the snapshot or the snapshot’s data is missing', () => {
    const a = learnerOf(['x', 'y']);
    expect(receiveSnapshot(a, 2)).toEqual([]);
    expect(a.deliver('b', { type: 'snapshot', index: 5, ballot: 2 })).toEqual([]);
  });
});

test('a server reports the correct last durable index after a restart and after installing a snapshot', () => {
  const a = learnerOf(['x', 'y']);
  a.restart();
  expect(summarizeMultiPaxosState(a.state).detail).toMatchObject({ durableIndex: 2 });
  receiveSnapshot(a, 5);
  a.step({ type: 'snapshotInstalled', index: 5 });
  expect(summarizeMultiPaxosState(a.state).detail).toMatchObject({ durableIndex: 5 });
});

describe('a restarted server', () => {
  test('applies the chosen values in its log again', () => {
    const a = new TestServer({ window: 2 });
    a.receive('b', makeAcceptMessage(2, 1, 'x'));
    a.receive('b', makeAcceptMessage(2, 2, 'y', 1));
    expect(formatEffectLines(a.restart())).toEqual([
      'commit, entries [{index 1, epoch 2, command "x"}]',
      'election timer reset',
    ]);
    expect(a.state.accepted).toEqual({ 2: { ballot: 2, value: encodeTestPayload('y') } });
  });

  test('resumes from its snapshot and the log entries retained with it', () => {
    const a = new TestServer();
    const snapshot = { index: 3, meta: { ballot: 2, compactedIndex: 2, compactedBallot: 1 } };
    const log = [3, 4].map((index) => ({
      index,
      value: { ballot: 2, value: encodeTestPayload(`${index}`) },
    }));
    expect(formatEffectLines(a.step({ type: 'start', disk: { ...emptyDisk, snapshot, log } }))).toEqual([
      'commit, entries [{index 4, epoch 2, command "4"}]',
      'election timer reset',
    ]);
    expect(a.state.log.offsetPosition).toEqual({ ballot: 1 });
    expect(a.receive('c', fetch(3))).toEqual([['c', learn(3, ['3', '4'], 4)]]);
  });
});
