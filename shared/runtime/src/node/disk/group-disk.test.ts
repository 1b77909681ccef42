import { describe, expect, it } from 'vitest';
import { maxGroupCommitBytes } from '../limits.js';
import type { EncodedDiskOp } from '../ports.js';
import { DiskError } from '../ports.js';
import type { DiskArea } from './disk-area.js';
import { type DiskBatch, type FullDiskContents, GroupCommitDisk, replayStoredBatch } from './group-disk.js';

const set = (key: string, size = 1): EncodedDiskOp => ({ kind: 'set', key, value: new Uint8Array(size) });
const append = (index: number): EncodedDiskOp => ({ kind: 'append', index, value: Uint8Array.of(index) });

/**
 * A disk with a fake device. The test controls when commits complete and when turns of the event loop end.
 */
class DiskFixture {
  readonly disk: GroupCommitDisk;
  readonly answers: string[] = [];
  /**
   * The group commits that the device has received, each given as the names of the disk areas that it writes.
   */
  readonly groups: string[] = [];
  state: FullDiskContents | null = null;
  isClosed = false;
  #done: ((error: Error | null, bytes: number) => void) | null = null;
  readonly #later: (() => void)[] = [];

  constructor(defersCommit = false) {
    this.disk = new GroupCommitDisk({
      device: {
        commit: (batches, state, done) => {
          if (this.#done !== null) throw new Error('a commit is under way');
          this.groups.push(batches.map(({ area }) => area).join());
          this.state = state;
          this.#done = done;
        },
        close: (done) => {
          this.isClosed = true;
          done();
        },
      },
      areas: new Map<string, DiskArea>(),
      defer: (callback) => this.#later.push(callback),
      defersCommit,
    });
  }

  /** Simulates the end of the current event loop turn by running the deferred callbacks. */
  endTurn(): void {
    for (const callback of this.#later.splice(0)) callback();
  }

  /** Completes the current commit, successfully or with an error. */
  completeCommit(error: Error | null = null, bytes = 10): void {
    const done = this.#done;
    this.#done = null;
    done?.(error, bytes);
  }

  open(...areas: readonly string[]): this {
    for (const area of areas) this.disk.open(area, (error) => this.#note(`open ${area}`, error));
    while (this.#later.length > 0) this.endTurn();
    this.answers.length = 0;
    return this;
  }

  write(area: string, ...ops: readonly EncodedDiskOp[]): void {
    this.disk.write(area, ops, (error) => this.#note(area, error));
  }

  #note(what: string, error: Error | null): void {
    if (error !== null && !(error instanceof DiskError)) throw error;
    this.answers.push(error === null ? what : `${what} ${error.code}`);
  }
}

describe('GroupCommitDisk', () => {
  it('commits a lone write immediately and groups the writes that arrive during that commit', () => {
    const fixture = new DiskFixture().open('a', 'b');
    fixture.write('a', set('k'));
    fixture.write('b', set('k'));
    fixture.write('a', set('k'));
    expect([fixture.groups, fixture.answers]).toEqual([['a'], []]);
    fixture.completeCommit();
    expect([fixture.groups, fixture.answers]).toEqual([['a', 'b,a'], ['a']]);
    fixture.completeCommit();
    expect(fixture.answers).toEqual(['a', 'b', 'a']);
    expect(fixture.disk.stats()).toEqual({ writes: 3, flushes: 2, bytes: 20 });
    fixture.write('b', set('k'));
    expect(fixture.groups).toEqual(['a', 'b,a', 'b']);
  });

  it('defers each commit to the end of the event loop turn if `defersCommit` is set', () => {
    const fixture = new DiskFixture(true).open('a', 'b');
    fixture.write('a', set('k'));
    fixture.write('b', set('k'));
    expect(fixture.groups).toEqual([]);
    fixture.endTurn();
    expect(fixture.groups).toEqual(['a,b']);
    fixture.write('b', set('k'));
    fixture.endTurn();
    fixture.completeCommit();
    expect(fixture.groups).toEqual(['a,b']);
    fixture.endTurn();
    expect(fixture.groups).toEqual(['a,b', 'b']);
  });

  it('limits the size of a group commit, but commits an oversized write on its own', () => {
    const fixture = new DiskFixture().open('a', 'b', 'c', 'd', 'e');
    const half = maxGroupCommitBytes / 2;
    fixture.write('a', set('k'));
    fixture.write('b', set('k', half));
    fixture.write('c', set('k', half));
    fixture.write('d', set('k', 2 * half + 1));
    fixture.write('e', set('k'));
    for (let i = 0; i < 4; i++) fixture.completeCommit();
    expect(fixture.groups).toEqual(['a', 'b,c', 'd', 'e']);
  });

  it('completes a call asynchronously even if it needs no commit', () => {
    for (const defersCommit of [false, true]) {
      const fixture = new DiskFixture(defersCommit).open();
      fixture.write('a', set('k'));
      expect(fixture.answers).toEqual([]);
      fixture.endTurn();
      expect(fixture.answers).toEqual(['a refused']);
    }
  });

  it('passes no more writes to the device after it has failed', () => {
    const fixture = new DiskFixture().open('a');
    fixture.write('a', append(1));
    fixture.write('a', append(2));
    fixture.completeCommit(new Error('no room left'));
    fixture.endTurn();
    expect(fixture.answers).toEqual(['a io', 'a broken']);
    expect(fixture.groups).toEqual(['a']);
    expect(fixture.disk.stats()).toEqual({ writes: 2, flushes: 0, bytes: 0 });
  });

  it('lists the names of the non-empty disk areas in sorted order', () => {
    const fixture = new DiskFixture().open('b', 'empty', 'c', 'a');
    const lists: unknown[] = [];
    const list = (): void => {
      fixture.disk.list((error, areas) =>
        lists.push(error instanceof DiskError ? [error.code, areas] : areas),
      );
      fixture.endTurn();
    };
    for (const area of ['b', 'c', 'a']) fixture.write(area, set('k'));
    fixture.write('empty');
    for (let i = 0; i < 2; i++) fixture.completeCommit();
    list();
    fixture.write('b', set('k'));
    fixture.completeCommit(new Error('no room left'));
    list();
    expect(lists).toEqual([
      ['a', 'b', 'c'],
      ['broken', []],
    ]);
  });

  it("sets an error's cause only if there is an underlying error", () => {
    const fixture = new DiskFixture().open('a');
    const errors: (Error | null)[] = [];
    const cause = new Error('no room left');
    fixture.disk.write('a', [set('k')], (error) => errors.push(error));
    fixture.disk.write('b', [set('k')], (error) => errors.push(error));
    fixture.completeCommit(cause);
    fixture.endTurn();
    expect(errors.map((error) => error?.cause)).toEqual([cause, undefined]);
    expect(errors.map((error) => error !== null && 'cause' in error)).toEqual([true, false]);
  });

  it('passes on a DiskError from the device unchanged', () => {
    const fixture = new DiskFixture().open('a');
    fixture.write('a', append(1));
    fixture.completeCommit(new DiskError('superseded', 'another tab has it'));
    expect(fixture.answers).toEqual(['a superseded']);
  });

  it('writes nothing from an invalid batch of operations or from any batch after it', () => {
    const fixture = new DiskFixture().open('a');
    fixture.write('a', set('k'), append(1), append(3));
    fixture.write('a', append(1));
    const results: unknown[] = [];
    fixture.disk.open('a', (error, contents) =>
      results.push([error instanceof DiskError && error.code, contents]),
    );
    for (let i = 0; i < 3; i++) fixture.endTurn();
    expect(fixture.answers).toEqual(['a refused', 'a broken']);
    expect(results).toEqual([['broken', { values: new Map(), log: [], snapshot: null }]]);
    expect(fixture.groups).toEqual([]);
  });

  it('rejects writes to a removed disk area until that area is reopened', () => {
    const fixture = new DiskFixture().open('a');
    fixture.disk.remove('a', () => undefined);
    fixture.write('a', append(1));
    fixture.completeCommit();
    fixture.endTurn();
    expect(fixture.answers).toEqual(['a refused']);
  });

  it('closes the device after earlier writes complete and rejects later writes', () => {
    const fixture = new DiskFixture().open('a');
    const closed: string[] = [];
    fixture.write('a', append(1));
    fixture.disk.close(() => closed.push('first'));
    fixture.disk.close(() => closed.push('second'));
    fixture.write('a', append(2));
    expect([fixture.isClosed, closed]).toEqual([false, []]);
    fixture.endTurn();
    expect([fixture.isClosed, closed]).toEqual([false, ['second']]);
    fixture.completeCommit();
    fixture.endTurn();
    expect([fixture.isClosed, closed, fixture.answers]).toEqual([
      true,
      ['second', 'first'],
      ['a', 'a closed'],
    ]);
    expect(fixture.groups).toEqual(['a']);
  });
});

describe('the full disk contents that are passed to the device with each commit', () => {
  it('can be rewritten in batches of bounded size', () => {
    const fixture = new DiskFixture().open('a', 'b', 'gone');
    const third = 400 * 1024;
    fixture.write('gone', set('k'));
    fixture.write('a', set('1', third), set('2', third), set('3', third), set('4', third));
    fixture.write('b', append(7), append(8));
    fixture.disk.remove('gone', () => undefined);
    const batches: readonly DiskBatch[] = [...(fixture.state?.batches() ?? [])];
    expect(batches.map(({ area, ops }) => `${area} ${ops?.length}`)).toEqual(['a 3', 'a 1', 'b 2']);
    const copy = new Map<string, DiskArea>();
    for (const batch of batches) replayStoredBatch(copy, batch);
    const held = [...copy].map(([name, area]) => {
      const { values, log } = area.contents();
      return [
        name,
        [...values].map(([key, { length }]) => `${key} ${length}`),
        log.map(({ index }) => index),
      ];
    });
    expect(held).toEqual([
      ['a', [1, 2, 3, 4].map((key) => `${key} ${third}`), []],
      ['b', [], [7, 8]],
    ]);
  });

  it('have a reported size that includes the writes of the current commit', () => {
    const fixture = new DiskFixture().open('a', 'b');
    fixture.write('a', set('k', 1_000));
    fixture.write('b', set('k', 1_000));
    fixture.completeCommit();
    expect(fixture.state?.bytes).toBeGreaterThan(2_000);
    expect(fixture.state?.bytes).toBeLessThan(2_200);
  });

  it('report a queued write that did not fit in the current commit, but not a queued read', () => {
    const fixture = new DiskFixture(true).open('a');
    fixture.write('a', set('k', maxGroupCommitBytes));
    fixture.write('a', append(1));
    fixture.endTurn();
    expect(fixture.state?.hasQueuedWrites()).toBe(true);
    fixture.completeCommit();
    fixture.endTurn();
    fixture.disk.list(() => undefined);
    expect(fixture.state?.hasQueuedWrites()).toBe(false);
  });

  it('are reported as corrupt if the stored log has a gap', () => {
    const areas = new Map<string, DiskArea>();
    replayStoredBatch(areas, { area: 'a', ops: [append(1)] });
    expect(() => replayStoredBatch(areas, { area: 'a', ops: [append(3)] })).toThrow(
      expect.objectContaining({ code: 'corrupt' }),
    );
    replayStoredBatch(areas, { area: 'a', ops: null });
    expect(areas.size).toBe(0);
  });
});
