import { describe, expect, it } from 'vitest';
import { createNodeTable, fakeTabInfo } from '../../../../testing/api-fixtures.js';
import { reduceNodes } from '../../../room/observation/nodes/node-table.js';
import { getNodeAppearance, isNodeIsolated } from './member.js';
import {
  computeFaultTolerance,
  findVoterSelectionProblem,
  placeOwnTabLastAmongVoters,
  rotateVoters,
  suggestStudentVoters,
  suggestVoters,
} from './voters.js';

describe('node appearance', () => {
  it('shows a leader as stale once a later epoch has had a leader', () => {
    const table = createNodeTable({ a: { epoch: 2, leader: 'a' }, b: { epoch: 3, leader: 'b' } });
    expect(['a', 'b'].map((id) => getNodeAppearance(table, id, false))).toEqual(['stale-leader', 'leader']);
  });

  it.each([
    ['crashed', true, 'crashed'],
    ['left', false, 'left'],
    ['silent', false, 'silent'],
    ['unconfirmed', false, 'unknown'],
    ['responding', true, 'cut'],
    ['responding', false, 'running'],
  ] as const)('shows a follower whose contact is %s (cut: %s) as %s', (contact, isCut, look) => {
    const table = reduceNodes(createNodeTable({ a: {} }), { type: 'contact', node: 'a', contact }, 0);
    expect(getNodeAppearance(table, 'a', isCut)).toBe(look);
  });

  it('treats a node as isolated only if all of its links are cut', () => {
    const cut = (from: string, to: string) => ({
      id: from + to,
      fault: { kind: 'cut' as const, from, to },
      affectedCount: 0,
    });
    expect(isNodeIsolated('a', ['a', 'b', 'c'], [cut('a', 'b')])).toBe(false);
    expect(isNodeIsolated('a', ['a', 'b', 'c'], [cut('a', 'b'), cut('c', 'a')])).toBe(true);
    expect(isNodeIsolated('a', ['a', 'b', 'c'], [cut('*', 'a')])).toBe(true);
  });
});

describe('voter selection', () => {
  it('puts the tab that starts the run last among the voters, so that it is not the first leader', () => {
    expect(placeOwnTabLastAmongVoters(['a', 'b', 'c'], 'a')).toEqual(['b', 'c', 'a']);
    expect(placeOwnTabLastAmongVoters(['a', 'b'], undefined)).toEqual(['a', 'b']);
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

  it('gives the host a vote only if no student loses theirs', () => {
    const tabs = [fakeTabInfo('host', { host: true }), ...['a', 'b', 'c', 'd'].map((id) => fakeTabInfo(id))];
    expect(suggestStudentVoters(tabs, 'pbft')).toEqual(['a', 'b', 'c', 'd']);
    expect(suggestStudentVoters(tabs, 'raft')).toEqual(['host', 'a', 'b', 'c', 'd']);
  });

  it('reports the numbers of crashed and Byzantine nodes that each protocol tolerates', () => {
    expect(computeFaultTolerance('raft', 5)).toEqual({ crashes: 2, byzantineNodes: null });
    expect(computeFaultTolerance('pbft', 3)).toEqual({ crashes: 1, byzantineNodes: 0 });
    expect(computeFaultTolerance('pbft', 4)).toEqual({ crashes: 1, byzantineNodes: 1 });
    expect(computeFaultTolerance('pbft', 6)).toEqual({ crashes: 2, byzantineNodes: 1 });
    expect(computeFaultTolerance('pbft', 1)).toEqual({ crashes: 0, byzantineNodes: 0 });
  });
});
