import { describe, expect, test } from 'vitest';
import { createRunEntry, createSigner, openTestRoom, signChange } from '../../../../testing/room/fixtures.js';
import { maxDocumentSigners } from '../document/bounded.js';
import {
  findActiveRunForNode,
  maxHiddenWords,
  maxRenamedTabs,
  type RoomDocument,
  type RunEntry,
} from '../document/document.js';
import { maxCoHosts, type RoomDocumentVersion } from '../document/signed.js';
import { applyDocumentChange } from './apply-change.js';
import type { DocumentChange } from './changes.js';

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

  test('ignores a choice in a lesson that has moved on since', () => {
    const scenes = ['explore', 'conclusion'].map((step) => ({ step, facts: {} }));
    const base = after([{ kind: 'setLesson', lesson: { id: 'leases', status: 'waiting', scenes } }]);
    const getView = (reached: number) =>
      after([{ kind: 'setLessonView', view: { step: 1 }, reached }], base).document.lesson?.view;
    expect([getView(1), getView(2)]).toEqual([undefined, { step: 1 }]);
  });

  test('refuses to restart a run that has ended', () => {
    const over = after([
      { kind: 'start', run: run('one') },
      { kind: 'stop', run: 'one' },
    ]);
    expect(codeOf(over, { kind: 'start', run: run('one') })).toBe('not-running');
    expect(codeOf(over, { kind: 'start', run: run('one'), replaces: true })).toBe('not-running');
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

  test('evicts stopped runs that are padded with invented servers', () => {
    const servers = Array.from({ length: 63 }, (_, n) => node(n).padEnd(64, 'x'));
    const changes = [...'abcdefgh'].flatMap((id): DocumentChange[] => [
      { kind: 'start', run: run(id), replaces: true },
      { kind: 'addServers', run: id, servers },
    ]);
    expect(after(changes).document.runs.map(({ id }) => id)).toEqual([...'efgh']);
  });

  test('enforces the limits on names, co-hosts and hidden words', () => {
    const many = (count: number, change: (n: number) => DocumentChange): DocumentChange[] =>
      Array.from({ length: count }, (_, n) => change(n));
    const cases: [number, (n: number) => DocumentChange][] = [
      [maxRenamedTabs, (n) => ({ kind: 'rename', node: node(n), name: `name ${n}` })],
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
    expect(codeOf(appointed, { kind: 'remove', nodes: [node(1)], admitted: [] })).toBe('not-allowed');
    expect(codeOf(appointed, { kind: 'remove', nodes: [host.node], admitted: [] })).toBe('not-allowed');
    const removed = after([{ kind: 'remove', nodes: [node(2)], admitted: [] }], appointed);
    expect(codeOf(removed, { kind: 'appoint', node: node(2) })).toBe('not-allowed');
    const dismissed = after([{ kind: 'dismiss', node: node(1), admitted: [] }], removed);
    expect(dismissed.coHostList.coHosts).toEqual([]);
    expect(codeOf(dismissed, { kind: 'remove', nodes: [node(1)], admitted: [] })).toBeNull();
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
    const full = { ...version, document, coHostList: { ...version.coHostList, coHosts: [node(0)] } };
    const next = applyDocumentChange(full, { kind: 'speed', speed: 0.5 }, node(99), 1).document.changes;
    expect(next).toHaveLength(maxDocumentSigners);
    for (const by of [host.node, node(0), node(99)]) expect(next.map((entry) => entry.by)).toContain(by);
    expect(next.map((entry) => entry.by)).not.toContain(node(1));
  });

  test('records which Byzantine strategies of a node have been made public', () => {
    const reveal = (strategies: ('silent' | 'equivocating' | 'forge-votes')[], n = 1): DocumentChange => ({
      kind: 'reveal',
      run: 'a',
      node: node(n),
      strategies,
    });
    const begun = after([{ kind: 'start', run: run('a') }]);
    const revealed = after([reveal(['silent']), reveal(['equivocating', 'forge-votes'])], begun);
    expect(currentRun(revealed.document)?.revealed).toEqual([
      { node: node(1), strategy: 'equivocating', ended: false },
      { node: node(1), strategy: 'forge-votes', ended: false },
    ]);
    const recant: DocumentChange = {
      kind: 'endByzantine',
      run: 'a',
      node: node(1),
      strategies: ['equivocating', 'silent'],
    };
    expect(currentRun(after([recant], revealed).document)?.revealed).toEqual([
      { node: node(1), strategy: 'equivocating', ended: true },
      { node: node(1), strategy: 'forge-votes', ended: false },
    ]);
    expect(codeOf(begun, reveal(['silent'], 2))).toBe('unknown-node');
    expect(codeOf(after([{ kind: 'stop', run: 'a' }], begun), reveal(['silent']))).toBe('not-running');
  });
});
