import { describe, expect, it } from 'vitest';
import { fakeTabInfo } from '../../../../testing/api-fixtures.js';
import { getCommandWaitReason } from '../../../api/majorities.js';
import type { ClusterStatus, TabInfo } from '../../../api/types.js';
import { findVotersWithClosedTabs } from './tabs.js';
import { countTabs } from './voters.js';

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
  newcomers: [],
  nodes: {},
  speed: 1,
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
  it('counts an absent voter as a voter but not as present', () => {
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
  it('reports the missing majority, not the missing leader, when both are missing', () => {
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

  it('reports a missing majority during a membership change if most of the new voters are down', () => {
    const changing = { ...status, incoming: ['a', 'd', 'e'] };
    expect(getCommandWaitReason(changing, [a, b, c])).toBe('no-majority');
  });
});
