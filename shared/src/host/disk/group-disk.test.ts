import { describe, expect, it } from 'vitest';
import { diskGroupBytesMax } from '../limits.js';
import type { StoredOp } from '../ports.js';
import type { DiskArea } from './disk-area.js';
import { DiskError } from './disk-error.js';
import { type DiskBatch, type DiskState, GroupDisk, replayBatch } from './group-disk.js';

const set = (key: string, size = 1): StoredOp => ({ kind: 'set', key, value: new Uint8Array(size) });
const append = (index: number): StoredOp => ({ kind: 'append', index, value: Uint8Array.of(index) });

/**
 * A disk with a fake device. The test controls when commits complete and when turns of the event loop end.
 */
class Desk {
  readonly disk: GroupDisk;
  readonly answers: string[] = [];
  /** The groups passed to the device, each as a list of its batches' areas. */
  readonly groups: string[] = [];
  state: DiskState | null = null;
  isClosed = false;
  #done: ((error: Error | null, bytes: number) => void) | null = null;
  readonly #later: (() => void)[] = [];

  constructor(gathers = false) {
    this.disk = new GroupDisk({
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
      gathers,
    });
  }

  /** Ends the turn and runs the deferred callbacks. */
  turn(): void {
    for (const callback of this.#later.splice(0)) callback();
  }

  /** Completes the current commit, successfully or with an error. */
  flushed(error: Error | null = null, bytes = 10): void {
    const done = this.#done;
    this.#done = null;
    done?.(error, bytes);
  }

  open(...areas: readonly string[]): this {
    for (const area of areas) this.disk.open(area, (error) => this.#note(`open ${area}`, error));
    while (this.#later.length > 0) this.turn();
    this.answers.length = 0;
    return this;
  }

  write(area: string, ...ops: readonly StoredOp[]): void {
    this.disk.write(area, ops, (error) => this.#note(area, error));
  }

  #note(what: string, error: Error | null): void {
    if (error !== null && !(error instanceof DiskError)) throw error;
    this.answers.push(error === null ? what : `${what} ${error.code}`);
  }
}

describe('GroupCommitDisk', () => {
  it('commits a lone write immediately and groups the writes that arrive during that commit', () => {
    const desk = new Desk().open('a', 'b');
    desk.write('a', set('k'));
    desk.write('b', set('k'));
    desk.write('a', set('k'));
    expect([desk.groups, desk.answers]).toEqual([['a'], []]);
    desk.flushed();
    expect([desk.groups, desk.answers]).toEqual([['a', 'b,a'], ['a']]);
    desk.flushed();
    expect(desk.answers).toEqual(['a', 'b', 'a']);
    expect(desk.disk.stats()).toEqual({ writes: 3, flushes: 2, bytes: 20 });
    desk.write('b', set('k'));
    expect(desk.groups).toEqual(['a', 'b,a', 'b']);
  });

  it('defers each commit to the end of the turn if configured to', () => {
    const desk = new Desk(true).open('a', 'b');
    desk.write('a', set('k'));
    desk.write('b', set('k'));
    expect(desk.groups).toEqual([]);
    desk.turn();
    expect(desk.groups).toEqual(['a,b']);
    desk.write('b', set('k'));
    desk.turn();
    desk.flushed();
    expect(desk.groups).toEqual(['a,b']);
    desk.turn();
    expect(desk.groups).toEqual(['a,b', 'b']);
  });

  it('limits the size of a group but commits an oversized write on its own', () => {
    const desk = new Desk().open('a', 'b', 'c', 'd', 'e');
    const half = diskGroupBytesMax / 2;
    desk.write('a', set('k'));
    desk.write('b', set('k', half));
    desk.write('c', set('k', half));
    desk.write('d', set('k', 2 * half + 1));
    desk.write('e', set('k'));
    for (let i = 0; i < 4; i++) desk.flushed();
    expect(desk.groups).toEqual(['a', 'b,c', 'd', 'e']);
  });

  it('completes a call asynchronously even if it needs no commit', () => {
    for (const gathers of [false, true]) {
      const desk = new Desk(gathers).open();
      desk.write('a', set('k'));
      expect(desk.answers).toEqual([]);
      desk.turn();
      expect(desk.answers).toEqual(['a refused']);
    }
  });

  it('passes no more writes to the device after it has failed', () => {
    const desk = new Desk().open('a');
    desk.write('a', append(1));
    desk.write('a', append(2));
    desk.flushed(new Error('no room left'));
    desk.turn();
    expect(desk.answers).toEqual(['a io', 'a broken']);
    expect(desk.groups).toEqual(['a']);
    expect(desk.disk.stats()).toEqual({ writes: 2, flushes: 0, bytes: 0 });
  });

  it('lists non-empty areas in name order, and fails to list once broken', () => {
    const desk = new Desk().open('b', 'empty', 'c', 'a');
    const lists: unknown[] = [];
    const list = (): void => {
      desk.disk.list((error, areas) => lists.push(error instanceof DiskError ? [error.code, areas] : areas));
      desk.turn();
    };
    for (const area of ['b', 'c', 'a']) desk.write(area, set('k'));
    desk.write('empty');
    for (let i = 0; i < 2; i++) desk.flushed();
    list();
    desk.write('b', set('k'));
    desk.flushed(new Error('no room left'));
    list();
    expect(lists).toEqual([
      ['a', 'b', 'c'],
      ['broken', []],
    ]);
  });

  it("sets an error's cause only if there is an underlying error", () => {
    const desk = new Desk().open('a');
    const errors: (Error | null)[] = [];
    const cause = new Error('no room left');
    desk.disk.write('a', [set('k')], (error) => errors.push(error));
    desk.disk.write('b', [set('k')], (error) => errors.push(error));
    desk.flushed(cause);
    desk.turn();
    expect(errors.map((error) => error?.cause)).toEqual([cause, undefined]);
    expect(errors.map((error) => error !== null && 'cause' in error)).toEqual([true, false]);
  });

  it('passes on a DiskError from the device unchanged', () => {
    const desk = new Desk().open('a');
    desk.write('a', append(1));
    desk.flushed(new DiskError('succeeded', 'another tab has it'));
    expect(desk.answers).toEqual(['a succeeded']);
  });

  it('writes nothing from a rejected batch or any later batch', () => {
    const desk = new Desk().open('a');
    desk.write('a', set('k'), append(1), append(3));
    desk.write('a', append(1));
    const images: unknown[] = [];
    desk.disk.open('a', (error, image) => images.push([error instanceof DiskError && error.code, image]));
    for (let i = 0; i < 3; i++) desk.turn();
    expect(desk.answers).toEqual(['a refused', 'a broken']);
    expect(images).toEqual([['broken', { values: new Map(), log: [], snapshot: null }]]);
    expect(desk.groups).toEqual([]);
  });

  it('rejects writes to a removed area until it is reopened', () => {
    const desk = new Desk().open('a');
    desk.disk.remove('a', () => undefined);
    desk.write('a', append(1));
    desk.flushed();
    desk.turn();
    expect(desk.answers).toEqual(['a refused']);
  });

  it('closes the device after earlier writes complete and rejects later writes', () => {
    const desk = new Desk().open('a');
    const closed: string[] = [];
    desk.write('a', append(1));
    desk.disk.close(() => closed.push('first'));
    desk.disk.close(() => closed.push('second'));
    desk.write('a', append(2));
    expect([desk.isClosed, closed]).toEqual([false, []]);
    desk.turn();
    expect([desk.isClosed, closed]).toEqual([false, ['second']]);
    desk.flushed();
    desk.turn();
    expect([desk.isClosed, closed, desk.answers]).toEqual([true, ['second', 'first'], ['a', 'a closed']]);
    expect(desk.groups).toEqual(['a']);
  });
});

describe('the complete disk state', () => {
  it('can be rewritten in batches of bounded size', () => {
    const desk = new Desk().open('a', 'b', 'gone');
    const third = 400 * 1024;
    desk.write('gone', set('k'));
    desk.write('a', set('1', third), set('2', third), set('3', third), set('4', third));
    desk.write('b', append(7), append(8));
    desk.disk.remove('gone', () => undefined);
    const batches: readonly DiskBatch[] = [...(desk.state?.batches() ?? [])];
    expect(batches.map(({ area, ops }) => `${area} ${ops?.length}`)).toEqual(['a 3', 'a 1', 'b 2']);
    const copy = new Map<string, DiskArea>();
    for (const batch of batches) replayBatch(copy, batch);
    const held = [...copy].map(([name, area]) => {
      const { values, log } = area.image();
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

  it('includes writes made since the last commit in its size', () => {
    const desk = new Desk().open('a', 'b');
    desk.write('a', set('k', 1_000));
    desk.write('b', set('k', 1_000));
    desk.flushed();
    expect(desk.state?.bytes).toBeGreaterThan(2_000);
    expect(desk.state?.bytes).toBeLessThan(2_200);
  });

  it('is reported as corrupt if a replayed batch leaves a gap in the log', () => {
    const areas = new Map<string, DiskArea>();
    replayBatch(areas, { area: 'a', ops: [append(1)] });
    expect(() => replayBatch(areas, { area: 'a', ops: [append(3)] })).toThrow(
      expect.objectContaining({ code: 'corrupt' }),
    );
    replayBatch(areas, { area: 'a', ops: null });
    expect(areas.size).toBe(0);
  });
});
