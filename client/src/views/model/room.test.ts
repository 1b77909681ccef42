import { describe, expect, it } from 'vitest';
import { tab } from '../../api/testing/tab.js';
import type { Status, TabInfo } from '../../api/types.js';
import { closedVoters } from './calm.js';
import { countTabs } from './tab-counts.js';
import { waitsFor } from './waiting.js';

const status: Status = {
  protocol: 'raft',
  options: {},
  run: 'r1',
  group: null,
  takesPart: true,
  running: true,
  role: 'follower',
  reign: 2,
  leader: 'a',
  lastIndex: 0,
  commitIndex: 0,
  appliedIndex: 0,
  digest: null,
  voters: ['a', 'b', 'c'],
  incoming: [],
  learners: [],
  nodes: {},
  salvaged: null,
  pace: 1,
  paused: false,
  until: null,
  stoppedAt: null,
  traced: 0,
};

const [a, b, c] = [tab('a'), tab('b'), tab('c')];
const closed = (id: string): TabInfo => tab(id, { presence: 'crashed', lab: 'crashed' });

it('lists voters whose tab is closed, but not those crashed with the Crash button', () => {
  const tabs = [a, tab('b', { lab: 'crashed' }), closed('c'), closed('d')];
  expect(closedVoters(status, tabs).map(({ id }) => id)).toEqual(['c']);
});

describe('countTabs', () => {
  it('counts absent voters as voters and does not count departed tabs as present', () => {
    const tabs = [a, closed('b'), tab('c', { presence: 'left' }), tab('d'), tab('e', { presence: 'left' })];
    expect(countTabs(tabs, status.voters)).toEqual({ here: 2, vote: 3, watch: 1, closed: 1 });
  });
});

describe('commandWaitReason', () => {
  it('reports a missing majority in preference to a missing leader', () => {
    expect(waitsFor({ ...status, leader: null }, [a, closed('b'), tab('c', { lab: 'crashed' })])).toBe(
      'no-majority',
    );
    expect(waitsFor({ ...status, leader: null }, [closed('a'), b, c])).toBe('no-leader');
    expect(waitsFor({ ...status, leader: 'a' }, [closed('a'), b, c])).toBe('no-leader');
    expect(waitsFor({ ...status, leader: 'a' }, [a, b, closed('c')])).toBe('on-its-way');
    expect(waitsFor({ ...status, paused: true }, [a, b, c])).toBe('paused');
  });

  it('also requires a majority of the incoming voters during a membership change', () => {
    const changing = { ...status, incoming: ['a', 'd', 'e'] };
    expect(waitsFor(changing, [a, b, c])).toBe('no-majority');
  });
});
