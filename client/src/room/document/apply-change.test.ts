import { describe, expect, test } from 'vitest';
import { createSigner, openTestRoom, signChange } from '../../../testing/room/fixtures.js';
import { createRunEntry } from '../../../testing/room/run-entry.js';
import { maxGroups } from '../../api/plan-groups.js';
import { applyDocumentChange } from './apply-change.js';
import type { DocumentChange } from './changes.js';
import {
  findActiveRunForNode,
  maxDocumentSigners,
  maxRemovedTabs,
  maxRenamedTabs,
  type RoomDocument,
  type RunEntry,
} from './document.js';
import { maxHiddenWords } from './presets.js';
import { maxCoHosts, type RoomDocumentVersion } from './signed.js';

const host = createSigner();
const version = openTestRoom(host);

const node = (n: number): string => `node${n}`.padEnd(26, 'x');
const run = (id: string): RunEntry => createRunEntry(id, [node(1)]);

/** Returns the room-wide run. */
const currentRun = (document: RoomDocument): RunEntry | null => findActiveRunForNode(document, node(0));

/** Returns the version that results from the host making these changes. */
function after(changes: readonly DocumentChange[], base = version): RoomDocumentVersion {
  return changes.reduce((last, change) => signChange(last, host, change), base);
}

const codeOf = (base: RoomDocumentVersion, change: DocumentChange): string | null => {
  try {
    applyDocumentChange(base, change, host.node, 1);
    return null;
  } catch (error) {
    return error instanceof Error && 'code' in error ? String(error.code) : 'another error';
  }
};

describe('applyDocumentChange', () => {
  test("each change advances the document's version number and counters", () => {
    const { document } = applyDocumentChange(version, { kind: 'speed', speed: 0.5 }, host.node, 5);
    expect(document).toMatchObject({
      version: 2,
      changedAtMs: version.document.changedAtMs,
      changes: [{ by: host.node, count: 2 }],
      speed: 0.5,
    });
  });

  test('refuses to restart a run that has ended', () => {
    const over = after([
      { kind: 'start', run: run('one') },
      { kind: 'stop', run: 'one' },
    ]);
    expect(codeOf(over, { kind: 'start', run: run('one') })).toBe('not-running');
    expect(codeOf(over, { kind: 'split', runs: [{ ...run('one'), group: 1 }] })).toBe('not-running');
    expect(codeOf(over, { kind: 'start', run: run('two') })).toBeNull();
  });

  test('allows only one room-wide run at a time, which can be modified until it is stopped', () => {
    const started = after([{ kind: 'start', run: run('one') }]);
    expect(codeOf(started, { kind: 'start', run: run('two') })).toBe('already-running');
    const fault = { kind: 'cut', from: '*', to: '*' } as const;
    const changedRun = after(
      [
        { kind: 'pause', run: 'one', paused: true, until: null },
        { kind: 'speed', speed: 0.5 },
        { kind: 'addServers', run: 'one', servers: [node(2), node(1)] },
        { kind: 'faults', run: 'one', end: [], add: ['a', 'b'].map((id) => ({ id, fault })) },
        { kind: 'faults', run: 'one', end: ['a'], add: [{ id: 'c', fault }] },
      ],
      started,
    );
    expect(currentRun(changedRun.document)).toMatchObject({
      paused: true,
      speed: 0.5,
      servers: [node(1), node(2)],
    });
    expect(currentRun(changedRun.document)?.faults.map(({ id }) => id)).toEqual(['b', 'c']);
    const cleared = after([{ kind: 'faults', run: 'one', end: 'all', add: [] }], changedRun);
    expect(currentRun(cleared.document)?.faults).toEqual([]);
    const stopped = after([{ kind: 'stop', run: 'one' }], cleared);
    expect(currentRun(stopped.document)).toBeNull();
    const late: readonly DocumentChange[] = [
      { kind: 'stop', run: 'one' },
      { kind: 'pause', run: 'one', paused: true, until: null },
      { kind: 'addServers', run: 'one', servers: [node(3)] },
      { kind: 'faults', run: 'one', end: 'all', add: [] },
    ];
    for (const change of late) expect(codeOf(stopped, change), change.kind).toBe('not-running');
  });

  test('enforces the limits on names, removed tabs, co-hosts and hidden words', () => {
    const many = (count: number, change: (n: number) => DocumentChange): DocumentChange[] =>
      Array.from({ length: count }, (_, n) => change(n));
    const cases: [number, (n: number) => DocumentChange][] = [
      [maxRenamedTabs, (n) => ({ kind: 'rename', node: node(n), name: `name ${n}` })],
      [maxRemovedTabs, (n) => ({ kind: 'remove', node: node(n) })],
      [maxCoHosts, (n) => ({ kind: 'appoint', node: node(n) })],
      [maxHiddenWords, (n) => ({ kind: 'hideWord', word: `word ${n}` })],
    ];
    for (const [most, change] of cases) {
      const full = after(many(most, change));
      expect(codeOf(full, change(most))).toBe('too-large');
      expect(codeOf(full, change(0))).not.toBe('too-large');
    }
  });

  test('refuses to remove the host or a co-host from the room, or to make a removed tab a co-host', () => {
    const appointed = after([{ kind: 'appoint', node: node(1) }]);
    expect(codeOf(appointed, { kind: 'remove', node: node(1) })).toBe('not-allowed');
    expect(codeOf(appointed, { kind: 'remove', node: host.node })).toBe('not-allowed');
    const removed = after([{ kind: 'remove', node: node(2) }], appointed);
    expect(codeOf(removed, { kind: 'appoint', node: node(2) })).toBe('not-allowed');
    const dismissed = after([{ kind: 'dismiss', node: node(1) }], removed);
    expect(dismissed.charter.coHosts).toEqual([]);
    expect(codeOf(dismissed, { kind: 'remove', node: node(1) })).toBeNull();
  });

  test('stops every run when the room ends and rejects later changes', () => {
    const ended = after([{ kind: 'start', run: run('one') }, { kind: 'end' }]);
    expect(ended.document).toMatchObject({ ended: true });
    expect(currentRun(ended.document)).toBeNull();
    expect(codeOf(ended, { kind: 'speed', speed: 0.5 })).toBe('ended');
  });

  test("evicts a former co-host's change counter when the list of counters is full", () => {
    const others = Array.from({ length: maxDocumentSigners - 1 }, (_, n) => ({ by: node(n), count: 1 }));
    const document = { ...version.document, changes: [...version.document.changes, ...others] };
    const full = { ...version, document, charter: { ...version.charter, coHosts: [node(0)] } };
    const next = applyDocumentChange(full, { kind: 'speed', speed: 0.5 }, node(99), 1).document.changes;
    expect(next).toHaveLength(maxDocumentSigners);
    for (const by of [host.node, node(0), node(99)]) expect(next.map((entry) => entry.by)).toContain(by);
    expect(next.map((entry) => entry.by)).not.toContain(node(1));
  });
});

describe('groups', () => {
  const group = (id: string, number: number, ...nodes: number[]): RunEntry => ({
    ...run(id),
    group: number,
    voters: nodes.map(node),
    servers: nodes.map(node),
  });
  const [one, two] = [group('one', 1, 1, 2, 3), group('two', 2, 4, 5, 6)];
  const split = { kind: 'split', runs: [one, two] } as const satisfies DocumentChange;
  const activeIn = (base: RoomDocumentVersion): (string | number | null)[][] =>
    base.document.runs.filter(({ running }) => running).map(({ id, group: number }) => [id, number]);
  const entry = (base: RoomDocumentVersion, id: string): RunEntry | undefined =>
    base.document.runs.find((each) => each.id === id);

  test('starts several groups at once, unless the whole room is already running as one cluster', () => {
    const begun = after([split]);
    expect(begun.document.version).toBe(version.document.version + 1);
    expect(activeIn(begun)).toEqual([
      ['one', 1],
      ['two', 2],
    ]);
    expect(codeOf(begun, { kind: 'start', run: run('room') })).toBe('already-running');
    const whole = after([{ kind: 'start', run: { ...run('room'), group: 7 } }]);
    expect(activeIn(whole)).toEqual([['room', null]]);
    expect(codeOf(whole, split)).toBe('already-running');
  });

  test('refuses every kind of change that would put a node in two groups', () => {
    const begun = after([split]);
    const over = { kind: 'split', runs: [group('three', 3, 7, 6)] } as const satisfies DocumentChange;
    expect(codeOf(begun, over)).toBe('in-another-group');
    expect(codeOf(version, { kind: 'split', runs: [one, group('three', 3, 3)] })).toBe('in-another-group');
    expect(codeOf(begun, { kind: 'addServers', run: 'one', servers: [node(4)] })).toBe('in-another-group');
    expect(codeOf(begun, { kind: 'addServers', run: 'one', servers: [node(1), node(7)] })).toBeNull();
    const free = after([{ kind: 'stop', run: 'two' }], begun);
    expect(codeOf(free, over)).toBeNull();
  });

  test('gives a group the next free number when its preferred number is taken', () => {
    const begun = after([split, { kind: 'split', runs: [group('three', 1, 7), group('four', 2, 8)] }]);
    expect(activeIn(begun)).toEqual([
      ['one', 1],
      ['two', 2],
      ['three', 3],
      ['four', 4],
    ]);
  });

  test('enforces the maximum number of groups', () => {
    const many = Array.from({ length: maxGroups }, (_, n) => group(`group${n}`, n + 1, n));
    const full = after([{ kind: 'split', runs: many }]);
    expect(codeOf(full, { kind: 'split', runs: [group('more', 1, maxGroups)] })).toBe('too-large');
  });

  test("changes one group's faults, speed, pause state and nodes without affecting another", () => {
    const begun = after([split]);
    const fault = { id: 'a', fault: { kind: 'cut', from: '*', to: '*' } } as const;
    const changes: readonly DocumentChange[] = [
      { kind: 'faults', run: 'one', end: [], add: [fault] },
      { kind: 'groupSpeed', run: 'one', speed: 0.5 },
      { kind: 'pause', run: 'one', paused: true, until: null },
      { kind: 'addServers', run: 'one', servers: [node(7)] },
      { kind: 'retireServers', run: 'one', nodes: [node(1)] },
      { kind: 'stop', run: 'one' },
    ];
    let last = begun;
    for (const change of changes) {
      const next = after([change], last);
      expect(entry(next, 'one'), change.kind).not.toEqual(entry(last, 'one'));
      expect(entry(next, 'two'), change.kind).toEqual(two);
      last = next;
    }
    expect(entry(last, 'one')).toMatchObject({
      running: false,
      speed: 0.5,
      paused: true,
      servers: [2, 3, 7].map(node),
    });
    expect(last.document.speed).toBe(1);
  });

  test("changing the room's default speed does not affect running groups", () => {
    const slower = after([split, { kind: 'speed', speed: 0.5 }]);
    expect(slower.document).toMatchObject({ speed: 0.5, runs: [{ speed: 1 }, { speed: 1 }] });
  });

  test('a node that was removed from one group can join another', () => {
    const begun = after([split, { kind: 'retireServers', run: 'one', nodes: [node(1)] }]);
    expect(codeOf(begun, { kind: 'addServers', run: 'two', servers: [node(1)] })).toBeNull();
    expect(codeOf(begun, { kind: 'retireServers', run: 'one', nodes: [node(2), node(3)] })).toBe(
      'bad-voters',
    );
  });

  test('stops the listed groups that are still active and leaves newer groups running', () => {
    const begun = after([
      split,
      { kind: 'stop', run: 'one' },
      { kind: 'split', runs: [group('three', 3, 7)] },
    ]);
    const stop: DocumentChange = { kind: 'stopGroups', runs: ['one', 'two'] };
    const stopped = after([stop], begun);
    expect(activeIn(stopped)).toEqual([['three', 3]]);
    expect(codeOf(stopped, stop)).toBe('not-running');
  });

  test('records which Byzantine strategies of a node have been made public', () => {
    const reveal = (strategies: ('silent' | 'random' | 'replay')[], n = 1): DocumentChange => ({
      kind: 'reveal',
      run: 'a',
      node: node(n),
      strategies,
    });
    const begun = after([{ kind: 'start', run: run('a') }]);
    const revealed = after([reveal(['silent']), reveal(['random', 'replay'])], begun);
    expect(currentRun(revealed.document)?.revealed).toEqual([
      { node: node(1), strategy: 'random', ended: false },
      { node: node(1), strategy: 'replay', ended: false },
    ]);
    const recant: DocumentChange = {
      kind: 'endByzantine',
      run: 'a',
      node: node(1),
      strategies: ['random', 'silent'],
    };
    expect(currentRun(after([recant], revealed).document)?.revealed).toEqual([
      { node: node(1), strategy: 'random', ended: true },
      { node: node(1), strategy: 'replay', ended: false },
    ]);
    expect(codeOf(begun, reveal(['silent'], 2))).toBe('unknown-node');
    expect(codeOf(after([{ kind: 'stop', run: 'a' }], begun), reveal(['silent']))).toBe('not-running');
  });
});
