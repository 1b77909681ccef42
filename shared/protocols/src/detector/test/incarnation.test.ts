import { describe, expect, it } from 'vitest';
import { maxCounter, maxCounterJump } from '../../core/index.js';
import { incarnationDiskKey, incarnationNumbersPerReservation } from '../incarnation.js';
import { makePing, TestDetector } from './detector.js';

describe('incarnation numbers', () => {
  it('a node sends nothing until its incarnation number is reserved on disk', () => {
    const node = new TestDetector(['b']);
    node.deliver('b', makePing(1));
    expect(node.sent('ping')).toEqual([]);
    expect(node.sent('ack')).toEqual([]);
    node.flush();
    expect(node.sent('ping')[0]?.message.incarnation).toBe(1);
  });

  it('a restarted node uses an incarnation number above any that it reserved before the restart', () => {
    const node = new TestDetector(['b'], {}, 130);
    node.flush();
    expect(node.sent('ping')[0]?.message.incarnation).toBe(131);
  });

  it('a node raises its incarnation number to refute a suspicion, unless the suspicion is outdated', () => {
    const node = TestDetector.createStarted(['b']);
    const { incarnation } = node.state;
    node.deliver('b', makePing(1, { suspectedIncarnation: 1 }));
    expect(node.sent('ack').at(-1)?.message.incarnation).toBe(2);
    node.deliver('b', makePing(2, { suspectedIncarnation: 1 }));
    expect(incarnation.current).toBe(2);
    node.deliver('b', makePing(3, { updates: [{ node: 'a', status: 'suspect', incarnation: 7 }] }));
    expect(incarnation.current).toBe(8);
  });

  it('a node that runs out of reserved incarnation numbers waits until more are reserved on disk', () => {
    const node = TestDetector.createStarted(['b']);
    const claimed = 10 * incarnationNumbersPerReservation;
    node.deliver('b', makePing(1, { suspectedIncarnation: claimed }));
    expect(node.state.incarnation.current).toBe(1);
    node.flush();
    expect(node.state.incarnation.current).toBe(claimed + 1);
  });

  it('a node writes to disk only once per block of incarnation numbers', () => {
    const node = TestDetector.createStarted(['b']);
    const persists = () => node.effects.filter(({ type }) => type === 'persist');
    const write = (id: number, value: number) => ({
      type: 'persist',
      write: id,
      ops: [{ kind: 'set', key: incarnationDiskKey, value }],
    });
    expect(persists()).toEqual([write(1, incarnationNumbersPerReservation + 1)]);
    expect(node.notes()).toEqual([]);
    for (let accused = 1; accused <= incarnationNumbersPerReservation; accused++)
      node.deliver('b', makePing(0, { suspectedIncarnation: accused }));
    expect(node.state.incarnation.current).toBe(incarnationNumbersPerReservation + 1);
    expect(persists()).toHaveLength(1);
    node.clearEffects();
    for (let times = 0; times < 2; times++)
      node.deliver('b', makePing(0, { suspectedIncarnation: incarnationNumbersPerReservation + 1 }));
    expect(persists()).toEqual([write(2, 2 * incarnationNumbersPerReservation + 2)]);
    expect(node.notes()).toEqual([]);
    node.flush();
    expect(node.notes()).toEqual([`suspicion-refuted ${incarnationNumbersPerReservation + 2}`]);
    // The second write does not restart the detector.
    expect(node.sent('ping')).toEqual([]);
  });

  it('a node does not raise its incarnation number when it is reported as alive', () => {
    const node = TestDetector.createStarted(['b']);
    node.deliver('b', makePing(0, { updates: [{ node: 'a', status: 'alive', incarnation: 9 }] }));
    expect(node.state.incarnation.current).toBe(1);
    node.deliver('b', makePing(0, { suspectedIncarnation: maxCounter }));
    node.flush();
    expect(node.state.incarnation.current).toBe(1);
  });

  it('a node ignores a suspicion whose incarnation number is too high to be refuted', () => {
    const node = TestDetector.createStarted(['b', 'c']);
    node.deliver('b', makePing(0, { updates: [{ node: 'c', status: 'suspect', incarnation: maxCounter }] }));
    expect(node.state.members['c']?.status).toBe('alive');
  });

  it('a node accepts an implausibly high incarnation number once the peer has sent it several times', () => {
    const node = TestDetector.createStarted(['b']);
    for (let times = 0; times < 3; times++)
      node.deliver('b', makePing(0, { incarnation: 3 * maxCounterJump }));
    expect(node.state.members['b']?.incarnation).toBe(3 * maxCounterJump);
  });
});
