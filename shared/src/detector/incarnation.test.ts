import { describe, expect, it } from 'vitest';
import { maxCounter, maxJump } from '../core/counter.js';
import { incarnationBlockSize, incarnationKey } from './incarnation.js';
import { makePing, TestDetector } from './testing/index.js';

describe('incarnation numbers', () => {
  it('sends nothing until the incarnation number is reserved on disk', () => {
    const node = new TestDetector(['b']);
    node.receive('b', makePing(1));
    expect(node.sent('ping')).toEqual([]);
    expect(node.sent('ack')).toEqual([]);
    node.persisted();
    expect(node.sent('ping')[0]?.message.incarnation).toBe(1);
  });

  it('starts above the reserved limit after a restart', () => {
    const node = new TestDetector(['b'], {}, 130);
    node.persisted();
    expect(node.sent('ping')[0]?.message.incarnation).toBe(131);
  });

  it('raises the number when suspected at the current or a later number, but not an earlier one', () => {
    const node = TestDetector.createStarted(['b']);
    const { incarnation } = node.state;
    node.receive('b', makePing(1, { suspectedIncarnation: 1 }));
    expect(node.sent('ack').at(-1)?.message.incarnation).toBe(2);
    node.receive('b', makePing(2, { suspectedIncarnation: 1 }));
    expect(incarnation.current).toBe(2);
    node.receive('b', makePing(3, { updates: [{ node: 'a', status: 'suspect', incarnation: 7 }] }));
    expect(incarnation.current).toBe(8);
  });

  it('waits for a disk write before using a number beyond the reserved block', () => {
    const node = TestDetector.createStarted(['b']);
    const claimed = 10 * incarnationBlockSize;
    node.receive('b', makePing(1, { suspectedIncarnation: claimed }));
    expect(node.state.incarnation.current).toBe(1);
    node.persisted();
    expect(node.state.incarnation.current).toBe(claimed + 1);
  });

  it('writes to disk once per block of refutations and emits a note for a refutation', () => {
    const node = TestDetector.createStarted(['b']);
    const persists = () => node.effects.filter(({ type }) => type === 'persist');
    const write = (id: number, value: number) => ({
      type: 'persist',
      write: id,
      ops: [{ kind: 'set', key: incarnationKey, value }],
    });
    expect(persists()).toEqual([write(1, incarnationBlockSize + 1)]);
    expect(node.notes()).toEqual([]);
    for (let accused = 1; accused <= incarnationBlockSize; accused++)
      node.receive('b', makePing(0, { suspectedIncarnation: accused }));
    expect(node.state.incarnation.current).toBe(incarnationBlockSize + 1);
    expect(persists()).toHaveLength(1);
    node.clearEffects();
    for (let times = 0; times < 2; times++)
      node.receive('b', makePing(0, { suspectedIncarnation: incarnationBlockSize + 1 }));
    expect(persists()).toEqual([write(2, 2 * incarnationBlockSize + 2)]);
    expect(node.notes()).toEqual([]);
    node.persisted();
    expect(node.notes()).toEqual([`suspicion-refuted ${incarnationBlockSize + 2}`]);
    // The second write does not restart the detector.
    expect(node.sent('ping')).toEqual([]);
  });

  it('ignores an alive report about itself and a suspicion at the maximum number', () => {
    const node = TestDetector.createStarted(['b']);
    node.receive('b', makePing(0, { updates: [{ node: 'a', status: 'alive', incarnation: 9 }] }));
    expect(node.state.incarnation.current).toBe(1);
    node.receive('b', makePing(0, { suspectedIncarnation: maxCounter }));
    node.persisted();
    expect(node.state.incarnation.current).toBe(1);
  });

  it('ignores a suspicion of another node at a number too high for that node to refute', () => {
    const node = TestDetector.createStarted(['b', 'c']);
    node.receive('b', makePing(0, { updates: [{ node: 'c', status: 'suspect', incarnation: maxCounter }] }));
    expect(node.state.members['c']?.status).toBe('alive');
  });

  it('accepts a much higher number once it has been repeated', () => {
    const node = TestDetector.createStarted(['b']);
    for (let times = 0; times < 3; times++) node.receive('b', makePing(0, { incarnation: 3 * maxJump }));
    expect(node.state.members['b']?.incarnation).toBe(3 * maxJump);
  });
});
