import { describe, expect, it } from 'vitest';
import { makePing, TestDetector } from './detector.js';

const { createSettled } = TestDetector;

describe('the detector’s clock, which excludes time spent paused', () => {
  it('stops advancing once the heartbeat timer is more than half an interval late', () => {
    const asksAfter = (sleptMs: number): boolean => {
      const node = createSettled(['b', 'c']);
      node.answering.delete('b');
      node.sleep(sleptMs);
      node.advanceTime(0);
      return node.sent('pingReq').length > 0;
    };
    expect([750, 751].map(asksAfter)).toEqual([true, false]);
  });

  it('an earlier pause does not change how long it takes to detect a failure', () => {
    const silence = (sleptMs: number): string[] => {
      const node = createSettled(['b', 'c']);
      node.sleep(sleptMs);
      node.advanceTime(5_000);
      node.answering.delete('b');
      return node.timeline(7_000);
    };
    expect(silence(60_000)).toEqual(silence(0));
  });
});

describe('the grace period that peers get after the detector was paused', () => {
  it('starts at most once every ten heartbeats', () => {
    const node = createSettled(['b', 'c'], { acceptablePauseMs: 60_000 });
    node.answering.clear();
    const from = node.nowMs;
    const given = [0, 4_999, 5_000, 9_999, 10_000].filter((at) => {
      node.advanceTime(from + at - node.nowMs);
      node.step({ type: 'clockJumped', byMs: 0 });
      return node.state.watches['b']?.lastSeenAt === node.nowMs;
    });
    expect(given).toEqual([0, 5_000, 10_000]);
  });

  it('does not clear an existing suspicion', () => {
    const node = createSettled(['b', 'c']);
    node.answering.delete('b');
    node.advanceTime(700);
    node.deliver('c', makePing(1, { updates: [{ node: 'b', status: 'suspect', incarnation: 1 }] }));
    node.step({ type: 'clockJumped', byMs: 0 });
    expect(node.indicated()).toEqual(['suspect b']);
  });
});
