import type { Observation } from '@quorate/shared/core';
import { describe, expect, it } from 'vitest';
import { tab } from '../../api/testing/tab.js';
import { codeOf } from '../front/code.js';
import { labelBox, ringOf } from './geometry.js';
import { isCutOff, lookOf } from './looks.js';
import { paceOfSlider, paces, sliderOfPace, slowdown } from './pace.js';
import { newNode } from './reduce.js';
import { cellAt, columnsOf } from './strip.js';
import { borneBy, inTurn, nextVoters, suggestVoters, votersProblem } from './voters.js';

const observation: Observation = {
  role: 'follower',
  reign: 3,
  leader: null,
  firstIndex: 3,
  lastIndex: 9,
  commitIndex: 7,
  appliedIndex: 6,
  logReigns: [
    [3, 1],
    [6, 3],
  ],
  detail: {},
};

describe('log strip layout', () => {
  it('shows a short log in full and folds the middle of a long one', () => {
    expect(columnsOf(4, 12).map((column) => column.kind)).toEqual(['index', 'index', 'index', 'index']);
    const columns = columnsOf(1_000_000, 12);
    expect(columns).toHaveLength(12);
    expect(columns[0]).toEqual({ kind: 'index', index: 1 });
    expect(columns[2]).toEqual({ kind: 'fold', first: 3, last: 999_991 });
    expect(columns.at(-1)).toEqual({ kind: 'index', index: 1_000_000 });
  });

  it('distinguishes compacted, applied, committed and uncommitted entries and gives their epochs', () => {
    expect(cellAt(observation, 2)).toEqual({ kind: 'compacted' });
    expect(cellAt(observation, 5)).toEqual({ kind: 'entry', reign: 1, committed: true, applied: true });
    expect(cellAt(observation, 7)).toEqual({ kind: 'entry', reign: 3, committed: true, applied: false });
    expect(cellAt(observation, 8)).toEqual({ kind: 'entry', reign: 3, committed: false, applied: false });
    expect(cellAt(observation, 10)).toEqual({ kind: 'none' });
  });
});

describe('node appearance', () => {
  const node = (role: string, reign: number) => ({
    ...newNode('a', 1),
    observation: { ...observation, role, reign, leader: role === 'leader' ? 'a' : null },
  });
  const known = { tab: undefined, isCut: false, leader: null };

  it('shows a leader as stale once the others have moved to a newer epoch', () => {
    expect(lookOf({ ...known, leader: 'a', node: node('leader', 3) })).toBe('leader');
    expect(lookOf({ ...known, node: node('leader', 2) })).toBe('stale-leader');
  });

  it('distinguishes crashed, departed, silent and partitioned nodes', () => {
    const follower = node('follower', 3);
    expect(lookOf({ ...known, node: follower, tab: tab('a', { presence: 'crashed' }) })).toBe('crashed');
    expect(lookOf({ ...known, node: follower, tab: tab('a', { lab: 'crashed' }) })).toBe('crashed');
    expect(lookOf({ ...known, node: follower, tab: tab('a', { presence: 'left' }) })).toBe('left');
    expect(lookOf({ ...known, node: follower, tab: tab('a', { link: 'silent' }) })).toBe('silent');
    expect(lookOf({ ...known, node: follower, tab: tab('a', { link: 'indirect' }) })).toBe('running');
    expect(lookOf({ ...known, node: follower, isCut: true })).toBe('cut');
    expect(lookOf({ ...known, node: follower })).toBe('running');
  });

  it('treats a node as isolated only if all of its links are cut', () => {
    const cut = (from: string, to: string) => ({
      id: from + to,
      fault: { kind: 'cut' as const, from, to },
      touched: 0,
    });
    expect(isCutOff('a', ['a', 'b', 'c'], [cut('a', 'b')])).toBe(false);
    expect(isCutOff('a', ['a', 'b', 'c'], [cut('a', 'b'), cut('c', 'a')])).toBe(true);
    expect(isCutOff('a', ['a', 'b', 'c'], [cut('*', 'a')])).toBe(true);
  });
});

describe('voter selection', () => {
  it('puts the tab that starts the run last in the order of leaders', () => {
    expect(inTurn(['a', 'b', 'c'], 'a')).toEqual(['b', 'c', 'a']);
    expect(inTurn(['a', 'b'], undefined)).toEqual(['a', 'b']);
  });

  it('suggests an odd number of the earliest well-connected tabs, whichever tab is in the foreground', () => {
    const tabs = [
      tab('a', { link: 'self' }),
      tab('b'),
      tab('c', { link: 'relayed' }),
      tab('d', { link: 'silent' }),
      tab('e'),
      tab('f'),
    ];
    for (const front of tabs) {
      const seen = tabs.map((each) => ({ ...each, hidden: each !== front }));
      expect(suggestVoters(seen, 'raft')).toEqual(['a', 'b', 'c', 'e', 'f']);
    }
    // A tab that joins later does not change the suggestion.
    expect(suggestVoters([...tabs, tab('g')], 'raft')).toEqual(['a', 'b', 'c', 'e', 'f']);
  });

  it('suggests tabs that are reachable only indirectly', () => {
    const tabs = [tab('a', { link: 'self' }), tab('b', { link: 'indirect' }), tab('c')];
    expect(suggestVoters(tabs, 'raft')).toEqual(['a', 'b', 'c']);
  });

  it('rotates the voters so that every tab gets a turn', () => {
    const tabs = Array.from({ length: 8 }, (_, i) => tab(`t${i}`));
    const turns = [['t0', 't1', 't2']];
    for (let turn = 0; turn < 3; turn++) turns.push([...(nextVoters(tabs, turns.at(-1) ?? []) ?? [])]);
    expect(turns.slice(1)).toEqual([
      ['t3', 't4', 't5'],
      ['t6', 't7', 't0'],
      ['t1', 't2', 't3'],
    ]);
    expect(nextVoters(tabs.slice(0, 3), ['t0', 't1', 't2'])).toBeNull();
  });

  it('excludes spectators and absent tabs, and suggests one voter when only two tabs remain', () => {
    const gone = [
      tab('w', { watching: true }),
      tab('x', { presence: 'left' }),
      tab('y', { presence: 'crashed' }),
    ];
    expect(suggestVoters([tab('a', { link: 'self' }), tab('b'), ...gone], 'raft')).toEqual(['a']);
    expect(votersProblem(['a', 'b'], 'raft')).toBe('few');
    expect(votersProblem(['a'], 'raft')).toBeNull();
  });

  it.each([
    [2, 1],
    [3, 3],
    [4, 4],
    [5, 4],
    [9, 4],
  ])('suggests a valid PBFT cluster: with %i tabs present, %i voters', (here, voters) => {
    const tabs = Array.from({ length: here }, (_, i) => tab(`t${i}`));
    const suggested = suggestVoters(tabs, 'pbft');
    expect(suggested).toHaveLength(voters);
    expect(votersProblem(suggested, 'pbft')).toBeNull();
    expect(votersProblem(['a', 'b'], 'pbft')).toBe('few');
  });

  it('reports the numbers of crashed and Byzantine nodes that each protocol tolerates', () => {
    expect(borneBy('raft', 5)).toEqual({ crashes: 2, liars: null });
    expect(borneBy('pbft', 3)).toEqual({ crashes: 1, liars: 0 });
    expect(borneBy('pbft', 4)).toEqual({ crashes: 1, liars: 1 });
    expect(borneBy('pbft', 6)).toEqual({ crashes: 2, liars: 1 });
    expect(borneBy('pbft', 1)).toEqual({ crashes: 0, liars: 0 });
  });
});

describe('speed slider', () => {
  it('steps through the preset speeds from real time to 1/1000', () => {
    expect(paceOfSlider(0)).toBe(1);
    expect(slowdown(paceOfSlider(paces.length - 1))).toBe(1000);
    for (const pace of paces) expect(paceOfSlider(sliderOfPace(pace))).toBe(pace);
  });

  it('snaps a speed between two steps to the nearest step', () => {
    expect(paceOfSlider(sliderOfPace(1 / 18))).toBe(1 / 20);
    expect(paceOfSlider(sliderOfPace(1 / 900))).toBe(1 / 1000);
  });
});

describe('ring layout', () => {
  it('keeps discs separate and inside the area for any number of nodes and screen size', () => {
    for (const count of [1, 2, 3, 5, 9, 30]) {
      for (const [width, height] of [
        [340, 300],
        [470, 280],
        [640, 460],
        [1100, 700],
      ] as const) {
        const { places, disc } = ringOf(count, width, height, 14);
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
  it('keeps labels clear of discs and edges on both phones and projectors', () => {
    for (const count of [1, 2, 3, 4, 5, 6, 7, 9]) {
      for (const [width, height, fontPx] of [
        [350, 364, 14],
        [452, 290, 14],
        [560, 460, 14],
        [860, 780, 33],
        [1100, 700, 14],
      ] as const) {
        const { places, disc, isCrowded } = ringOf(count, width, height, fontPx);
        if (isCrowded) continue;
        for (const place of places) {
          const box = labelBox(place, disc, fontPx);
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

  it('narrows a label only where a neighbouring node has a leader’s crown', () => {
    const roomOfFirst = (...crowned: readonly number[]): number =>
      ringOf(4, 452, 290, 14, new Set(crowned)).places[0]?.room ?? 0;
    expect(roomOfFirst(0)).toBeGreaterThan(roomOfFirst(1));
  });

  it('has room for state labels for up to seven nodes on every screen size', () => {
    for (const count of [3, 5, 7]) {
      for (const [width, height, fontPx] of [
        [350, 364, 14],
        [452, 290, 14],
        [860, 780, 33],
      ] as const) {
        const { isCrowded, disc } = ringOf(count, width, height, fontPx);
        expect({ count, width, isCrowded }).toEqual({ count, width, isCrowded: false });
        expect(disc).toBeGreaterThan(fontPx);
      }
    }
  });
});

describe('parseRoomCode', () => {
  it('accepts a link, or a code with spaces or capital letters', () => {
    expect(codeOf('http://192.168.1.20:3000/?room=maple-otter-42&name=x')).toBe('maple-otter-42');
    expect(codeOf(' Maple Otter 42 ')).toBe('maple-otter-42');
    expect(codeOf('?room=%ZZ')).toBe('%zz');
  });
});
