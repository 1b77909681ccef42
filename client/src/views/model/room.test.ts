import { describe, expect, it } from 'vitest';
import { fakeTabInfo } from '../../api/testing/tab.js';
import type { ClusterStatus, TabInfo } from '../../api/types.js';
import { findVotersWithClosedTabs } from './closed-voters.js';
import { countTabs } from './tab-counts.js';
import { getCommandWaitReason } from './waiting.js';

const status: ClusterStatus = {
  protocol: 'raft',
  options: {},
  run: 'r1',
  group: null,
  isMember: true,
  running: true,
  role: 'follower',
  epoch: 2,
  leader: 'a',
  lastIndex: 0,
  commitIndex: 0,
  appliedIndex: 0,
  digest: null,
  voters: ['a', 'b', 'c'],
  incoming: [],
  learners: [],
  nodes: {},
  recoveredFrom: null,
  pace: 1,
  paused: false,
  until: null,
  stoppedAt: null,
  traceCursor: 0,
};

const [a, b, c] = [fakeTabInfo('a'), fakeTabInfo('b'), fakeTabInfo('c')];
const closed = (id: string): TabInfo => fakeTabInfo(id, { presence: 'crashed', nodeState: 'crashed' });

it('lists voters whose tab is closed, but not those crashed with the Crash button', () => {
  const tabs = [a, fakeTabInfo('b', { nodeState: 'crashed' }), closed('c'), closed('d')];
  expect(findVotersWithClosedTabs(status, tabs).map(({ id }) => id)).toEqual(['c']);
});

describe('countTabs', () => {
  it('includes absent voters in the voter count, and excludes departed tabs from the count of present tabs', () => {
    const tabs = [
      a,
      closed('b'),
      fakeTabInfo('c', { presence: 'left' }),
      fakeTabInfo('d'),
      fakeTabInfo('e', { presence: 'left' }),
    ];
    expect(countTabs(tabs, status.voters)).toEqual({ here: 2, vote: 3, watch: 1, closed: 1 });
  });
});

describe('getCommandWaitReason', () => {
  it('blames a waiting command on the missing majority when there is neither a majority nor a leader', () => {
    expect(
      getCommandWaitReason({ ...status, leader: null }, [
        a,
        closed('b'),
        fakeTabInfo('c', { nodeState: 'crashed' }),
      ]),
    ).toBe('no-majority');
    expect(getCommandWaitReason({ ...status, leader: null }, [closed('a'), b, c])).toBe('no-leader');
    expect(getCommandWaitReason({ ...status, leader: 'a' }, [closed('a'), b, c])).toBe('no-leader');
    expect(getCommandWaitReason({ ...status, leader: 'a' }, [a, b, closed('c')])).toBe('on-its-way');
    expect(getCommandWaitReason({ ...status, paused: true }, [a, b, c])).toBe('paused');
  });

  it('reports a missing majority during a membership change unless a majority of the new voters is running too', () => {
    const changing = { ...status, incoming: ['a', 'd', 'e'] };
    expect(getCommandWaitReason(changing, [a, b, c])).toBe('no-majority');
  });
});
