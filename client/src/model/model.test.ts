import type { Observation } from '@quorate/shared/core';
import { describe, expect, it } from 'vitest';
import { fakeTabInfo } from '../../testing/api/tab.js';
import { parseRoomCode } from '../screens/home/invitation.js';
import { computeLabelBox, layOutRing } from './layout/geometry.js';
import { computeLogColumns, getLogCell } from './layout/log-strip.js';
import { getNodeAppearance, isNodeIsolated } from './layout/node-appearance.js';
import {
  computeFaultTolerance,
  findVoterSelectionProblem,
  moveOwnTabToEnd,
  rotateVoters,
  suggestVoters,
} from './membership/voters.js';
import {
  sliderPositionToSpeed,
  slowdownFactor,
  speedSteps,
  speedToSliderPosition,
} from './timeline/speed.js';
import { newNodeView } from './view-state/reduce.js';

const observation: Observation = {
  role: 'follower',
  epoch: 3,
  leader: null,
  firstIndex: 3,
  lastIndex: 9,
  commitIndex: 7,
  appliedIndex: 6,
  logEpochs: [
    [3, 1],
    [6, 3],
  ],
  detail: {},
};

describe('layout of a node’s log', () => {
  it('shows a short log in full and collapses the middle of a long one', () => {
    expect(computeLogColumns(4, 12).map((column) => column.kind)).toEqual([
      'index',
      'index',
      'index',
      'index',
    ]);
    const columns = computeLogColumns(1_000_000, 12);
    expect(columns).toHaveLength(12);
    expect(columns[0]).toEqual({ kind: 'index', index: 1 });
    expect(columns[2]).toEqual({ kind: 'fold', first: 3, last: 999_991 });
    expect(columns.at(-1)).toEqual({ kind: 'index', index: 1_000_000 });
  });

  it('distinguishes compacted, applied, committed and uncommitted entries and gives their epochs', () => {
    expect(getLogCell(observation, 2)).toEqual({ kind: 'compacted' });
    expect(getLogCell(observation, 5)).toEqual({ kind: 'entry', epoch: 1, committed: true, applied: true });
    expect(getLogCell(observation, 7)).toEqual({ kind: 'entry', epoch: 3, committed: true, applied: false });
    expect(getLogCell(observation, 8)).toEqual({ kind: 'entry', epoch: 3, committed: false, applied: false });
    expect(getLogCell(observation, 10)).toEqual({ kind: 'none' });
  });
});

describe('node appearance', () => {
  const node = (role: string, epoch: number) => ({
    ...newNodeView('a', 1),
    observation: { ...observation, role, epoch, leader: role === 'leader' ? 'a' : null },
  });
  const known = { tab: undefined, isCut: false, leader: null };

  it('shows a leader as stale once the others have moved to a newer epoch', () => {
    expect(getNodeAppearance({ ...known, leader: 'a', node: node('leader', 3) })).toBe('leader');
    expect(getNodeAppearance({ ...known, node: node('leader', 2) })).toBe('stale-leader');
  });

  it('distinguishes crashed, departed, silent and partitioned nodes', () => {
    const follower = node('follower', 3);
    expect(
      getNodeAppearance({ ...known, node: follower, tab: fakeTabInfo('a', { presence: 'crashed' }) }),
    ).toBe('crashed');
    expect(
      getNodeAppearance({ ...known, node: follower, tab: fakeTabInfo('a', { nodeState: 'crashed' }) }),
    ).toBe('crashed');
    expect(getNodeAppearance({ ...known, node: follower, tab: fakeTabInfo('a', { presence: 'left' }) })).toBe(
      'left',
    );
    expect(getNodeAppearance({ ...known, node: follower, tab: fakeTabInfo('a', { link: 'silent' }) })).toBe(
      'silent',
    );
    expect(getNodeAppearance({ ...known, node: follower, tab: fakeTabInfo('a', { link: 'indirect' }) })).toBe(
      'running',
    );
    expect(getNodeAppearance({ ...known, node: follower, isCut: true })).toBe('cut');
    expect(getNodeAppearance({ ...known, node: follower })).toBe('running');
  });

  it('treats a node as isolated only if all of its links are cut', () => {
    const cut = (from: string, to: string) => ({
      id: from + to,
      fault: { kind: 'cut' as const, from, to },
      touched: 0,
    });
    expect(isNodeIsolated('a', ['a', 'b', 'c'], [cut('a', 'b')])).toBe(false);
    expect(isNodeIsolated('a', ['a', 'b', 'c'], [cut('a', 'b'), cut('c', 'a')])).toBe(true);
    expect(isNodeIsolated('a', ['a', 'b', 'c'], [cut('*', 'a')])).toBe(true);
  });
});

describe('voter selection', () => {
  it('puts the tab that starts the run last among the voters, so that it is not the first leader', () => {
    expect(moveOwnTabToEnd(['a', 'b', 'c'], 'a')).toEqual(['b', 'c', 'a']);
    expect(moveOwnTabToEnd(['a', 'b'], undefined)).toEqual(['a', 'b']);
  });

  it('suggests an odd number of voters, preferring well-connected tabs that joined first', () => {
    const tabs = [
      fakeTabInfo('a', { link: 'self' }),
      fakeTabInfo('b'),
      fakeTabInfo('c', { link: 'relayed' }),
      fakeTabInfo('d', { link: 'silent' }),
      fakeTabInfo('e'),
      fakeTabInfo('f'),
    ];
    for (const front of tabs) {
      const seen = tabs.map((each) => ({ ...each, hidden: each !== front }));
      expect(suggestVoters(seen, 'raft')).toEqual(['a', 'b', 'c', 'e', 'f']);
    }
    // A tab that joins later does not change the suggestion.
    expect(suggestVoters([...tabs, fakeTabInfo('g')], 'raft')).toEqual(['a', 'b', 'c', 'e', 'f']);
  });

  it('can suggest a tab as a voter even if it has no direct link', () => {
    const tabs = [
      fakeTabInfo('a', { link: 'self' }),
      fakeTabInfo('b', { link: 'indirect' }),
      fakeTabInfo('c'),
    ];
    expect(suggestVoters(tabs, 'raft')).toEqual(['a', 'b', 'c']);
  });

  it('rotates the voters so that every tab gets a turn', () => {
    const tabs = Array.from({ length: 8 }, (_, i) => fakeTabInfo(`t${i}`));
    const turns = [['t0', 't1', 't2']];
    for (let turn = 0; turn < 3; turn++) turns.push([...(rotateVoters(tabs, turns.at(-1) ?? []) ?? [])]);
    expect(turns.slice(1)).toEqual([
      ['t3', 't4', 't5'],
      ['t6', 't7', 't0'],
      ['t1', 't2', 't3'],
    ]);
    expect(rotateVoters(tabs.slice(0, 3), ['t0', 't1', 't2'])).toBeNull();
  });

  it('never suggests a spectator or an absent tab as a voter', () => {
    const gone = [
      fakeTabInfo('w', { watching: true }),
      fakeTabInfo('x', { presence: 'left' }),
      fakeTabInfo('y', { presence: 'crashed' }),
    ];
    expect(suggestVoters([fakeTabInfo('a', { link: 'self' }), fakeTabInfo('b'), ...gone], 'raft')).toEqual([
      'a',
    ]);
    expect(findVoterSelectionProblem(['a', 'b'], 'raft')).toBe('few');
    expect(findVoterSelectionProblem(['a'], 'raft')).toBeNull();
  });

  it.each([
    [2, 1],
    [3, 3],
    [4, 4],
    [5, 4],
    [9, 4],
  ])('suggests a valid PBFT cluster: with %i tabs present, %i voters', (here, voters) => {
    const tabs = Array.from({ length: here }, (_, i) => fakeTabInfo(`t${i}`));
    const suggested = suggestVoters(tabs, 'pbft');
    expect(suggested).toHaveLength(voters);
    expect(findVoterSelectionProblem(suggested, 'pbft')).toBeNull();
    expect(findVoterSelectionProblem(['a', 'b'], 'pbft')).toBe('few');
  });

  it('reports the numbers of crashed and Byzantine nodes that each protocol tolerates', () => {
    expect(computeFaultTolerance('raft', 5)).toEqual({ crashes: 2, byzantineNodes: null });
    expect(computeFaultTolerance('pbft', 3)).toEqual({ crashes: 1, byzantineNodes: 0 });
    expect(computeFaultTolerance('pbft', 4)).toEqual({ crashes: 1, byzantineNodes: 1 });
    expect(computeFaultTolerance('pbft', 6)).toEqual({ crashes: 2, byzantineNodes: 1 });
    expect(computeFaultTolerance('pbft', 1)).toEqual({ crashes: 0, byzantineNodes: 0 });
  });
});

describe('speed slider', () => {
  it('steps through the preset speeds from real time to 1/1000', () => {
    expect(sliderPositionToSpeed(0)).toBe(1);
    expect(slowdownFactor(sliderPositionToSpeed(speedSteps.length - 1))).toBe(1000);
    for (const pace of speedSteps) expect(sliderPositionToSpeed(speedToSliderPosition(pace))).toBe(pace);
  });

  it('snaps a speed between two steps to the nearest step', () => {
    expect(sliderPositionToSpeed(speedToSliderPosition(1 / 18))).toBe(1 / 20);
    expect(sliderPositionToSpeed(speedToSliderPosition(1 / 900))).toBe(1 / 1000);
  });
});

describe('ring layout', () => {
  it('keeps node circles apart and inside the area for any node count and screen size', () => {
    for (const count of [1, 2, 3, 5, 9, 30]) {
      for (const [width, height] of [
        [340, 300],
        [470, 280],
        [640, 460],
        [1100, 700],
      ] as const) {
        const { places, disc } = layOutRing(count, width, height, 14);
        for (const [i, a] of places.entries()) {
          expect(a.x - disc).toBeGreaterThanOrEqual(0);
          expect(a.x + disc).toBeLessThanOrEqual(width);
          expect(a.y - disc).toBeGreaterThanOrEqual(0);
          expect(a.y + disc).toBeLessThanOrEqual(height);
          const b = places[(i + 1) % count];
          if (b !== undefined && b !== a) expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(2 * disc);
        }
      }
    }
  });
});

describe('ring labels', () => {
  it('keeps labels clear of node circles and screen edges on phones and projectors', () => {
    for (const count of [1, 2, 3, 4, 5, 6, 7, 9]) {
      for (const [width, height, fontPx] of [
        [350, 364, 14],
        [452, 290, 14],
        [560, 460, 14],
        [860, 780, 33],
        [1100, 700, 14],
      ] as const) {
        const { places, disc, isCrowded } = layOutRing(count, width, height, fontPx);
        if (isCrowded) continue;
        for (const place of places) {
          const box = computeLabelBox(place, disc, fontPx);
          expect(box.left).toBeGreaterThanOrEqual(-0.001);
          expect(box.right).toBeLessThanOrEqual(width + 0.001);
          expect(box.bottom).toBeLessThanOrEqual(height + 0.001);
          for (const other of places) {
            const x = Math.max(box.left - other.x, 0, other.x - box.right);
            const y = Math.max(box.top - other.y, 0, other.y - box.bottom);
            expect(Math.hypot(x, y)).toBeGreaterThan(disc);
          }
        }
      }
    }
  });

  it('narrows a node’s label only if it is next to the crown icon that marks the leader', () => {
    const roomOfFirst = (...crowned: readonly number[]): number =>
      layOutRing(4, 452, 290, 14, new Set(crowned)).places[0]?.labelWidth ?? 0;
    expect(roomOfFirst(0)).toBeGreaterThan(roomOfFirst(1));
  });

  it('has room for state labels for up to seven nodes on every screen size', () => {
    for (const count of [3, 5, 7]) {
      for (const [width, height, fontPx] of [
        [350, 364, 14],
        [452, 290, 14],
        [860, 780, 33],
      ] as const) {
        const { isCrowded, disc } = layOutRing(count, width, height, fontPx);
        expect({ count, width, isCrowded }).toEqual({ count, width, isCrowded: false });
        expect(disc).toBeGreaterThan(fontPx);
      }
    }
  });
});

describe('parseRoomCode', () => {
  it('accepts a link, or a code with spaces or capital letters', () => {
    expect(parseRoomCode('http://192.168.1.20:3000/?room=maple-otter-42&name=x')).toBe('maple-otter-42');
    expect(parseRoomCode(' Maple Otter 42 ')).toBe('maple-otter-42');
    expect(parseRoomCode('?room=%ZZ')).toBe('%zz');
  });
});
