import { encodedValueLimits, encodeValue } from '@quorate/protocols/encoding';
import {
  DiskArea,
  type DiskBatch,
  DiskError,
  type EncodedDiskOp,
  type FullDiskContents,
} from '@quorate/runtime';
import { describe, expect, it } from 'vitest';
import {
  decodeDiskBatches,
  openWal,
  shouldCompactWal,
  type Wal,
  type WalFile,
  type WalFiles,
} from './wal.js';
import { crc32c, walHeaderBytes } from './wal-header.js';

class PowerCut extends Error {}

type Write = { readonly at: number; readonly bytes: Uint8Array };
/**
 * Which writes survive a power failure: all of them, only the flushed ones, or the flushed ones plus the
 * newest (out of order).
 */
type SurvivingWrites = 'everything' | 'flushed' | 'newest';

function overwrite(file: Uint8Array, { at, bytes }: Write): Uint8Array {
  const grown = new Uint8Array(Math.max(file.length, at + bytes.length));
  grown.set(file);
  grown.set(bytes, at);
  return grown;
}

/**
 * Simulates two files that can lose power at any call, including in the middle of a write, with or without
 * losing unflushed data.
 */
class Machine {
  callsLeft = Number.POSITIVE_INFINITY;
  #contents: [Uint8Array, Uint8Array];
  #durable: [Uint8Array, Uint8Array];
  /** The most recent unflushed write to each file. */
  readonly #newest: [Write | null, Write | null] = [null, null];

  constructor(contents: readonly [Uint8Array, Uint8Array] = [new Uint8Array(), new Uint8Array()]) {
    this.#contents = [contents[0].slice(), contents[1].slice()];
    this.#durable = [contents[0].slice(), contents[1].slice()];
  }

  get files(): WalFiles {
    return [this.#file(0), this.#file(1)];
  }

  /** Returns the file contents that a restart would find. */
  after(surviving: SurvivingWrites): readonly [Uint8Array, Uint8Array] {
    if (surviving === 'everything') return this.#contents;
    if (surviving === 'flushed') return this.#durable;
    const [first, second] = this.#newest;
    return [
      first === null ? this.#durable[0] : overwrite(this.#durable[0], first),
      second === null ? this.#durable[1] : overwrite(this.#durable[1], second),
    ];
  }

  #file(which: 0 | 1): WalFile {
    const change = (apply: (share: number) => void): void => {
      this.callsLeft -= 1;
      if (this.callsLeft >= 0) return apply(1);
      apply(0.5);
      throw new PowerCut();
    };
    return {
      size: () => this.#contents[which].length,
      read: (at, length) => this.#contents[which].slice(at, at + length),
      write: (at, bytes) =>
        change((share) => {
          const write = { at, bytes: bytes.slice(0, Math.floor(bytes.length * share)) };
          this.#contents[which] = overwrite(this.#contents[which], write);
          this.#newest[which] = write;
        }),
      truncate: (size) =>
        change((share) => {
          if (share === 1) this.#contents[which] = this.#contents[which].slice(0, size);
        }),
      flush: () =>
        change((share) => {
          if (share < 1) return;
          this.#durable[which] = this.#contents[which].slice();
          this.#newest[which] = null;
        }),
    };
  }
}

const owner = 'abcdefghijklmnopqrstuvwxyz';
let salt = 1;
const newSalt = (): number => {
  salt = (salt * 48271) % 0x7fff_ffff;
  return salt;
};
const open = (machine: Machine) => openWal(machine.files, { owner, mustExist: false, newSalt });
const append = (index: number): EncodedDiskOp => ({
  kind: 'append',
  index,
  value: Uint8Array.of(index, 1, 2),
});
const batch = (index: number, area = 'run/server'): DiskBatch => ({
  area,
  ops: [append(index), { kind: 'set', key: 'last', value: Uint8Array.of(index) }],
});

function stateOf(areas: ReadonlyMap<string, DiskArea>): FullDiskContents {
  return {
    bytes: 0,
    hasQueuedWrites: () => false,
    batches: () => [...areas].map(([area, content]) => ({ area, ops: [...content.ops()] })),
  };
}

function lastOf(areas: ReadonlyMap<string, DiskArea>): number {
  const image = areas.get('run/server')?.contents();
  const last = image?.log.at(-1)?.index ?? 0;
  expect(image?.values.get('last')?.[0] ?? 0).toBe(last);
  return last;
}

/** Returns a log with five frames, and the offset at which each frame starts. */
function writeFiveFrames(): { contents: readonly [Uint8Array, Uint8Array]; boundaries: number[] } {
  const machine = new Machine();
  const { wal } = open(machine);
  const boundaries = [wal.bytes];
  for (let index = 1; index <= 5; index += 1) {
    wal.commit([batch(index)], stateOf(new Map()));
    boundaries.push(wal.bytes);
  }
  return { contents: machine.after('flushed'), boundaries };
}

describe('the write-ahead log', () => {
  it('computes the standard CRC-32C check value', () => {
    expect(crc32c(new TextEncoder().encode('123456789'))).toBe(0xe306_9283);
  });

  it('round-trips every kind of batch, including very large ones', () => {
    const batches: DiskBatch[] = [
      {
        area: 'a',
        ops: [{ kind: 'set', key: '열쇠', value: Uint8Array.of() }, append(Number.MAX_SAFE_INTEGER)],
      },
      { area: 'b', ops: null },
      { area: '', ops: [] },
      {
        area: 'c',
        ops: [
          { kind: 'truncateFrom', index: 4 },
          { kind: 'compactTo', index: 2 },
          { kind: 'snapshot', index: 9, meta: Uint8Array.of(1), data: new Uint8Array(50_000).fill(7) },
        ],
      },
    ];
    expect(decodeDiskBatches(encodeValue(batches))).toEqual(batches);
    const data = new Uint8Array(2 * encodedValueLimits.maxBinaryBytes);
    const snapshot = { kind: 'snapshot', index: 1, meta: Uint8Array.of(), data } as const;
    const [large] = decodeDiskBatches(encodeValue([{ area: 'a', ops: [snapshot] }]));
    expect(large?.ops?.[0]).toMatchObject({ data: { length: data.length } });
    const many = Array.from({ length: 2 * encodedValueLimits.maxItems }, (_, i) => append(i + 1));
    expect(decodeDiskBatches(encodeValue([{ area: 'a', ops: many }]))[0]?.ops).toHaveLength(many.length);
  });

  it('fails to decode a list of write batches that is truncated or has trailing bytes', () => {
    const bytes = encodeValue([batch(1)]);
    for (let length = 0; length < bytes.length; length += 1)
      expect(() => decodeDiskBatches(bytes.subarray(0, length))).toThrow(DiskError);
    expect(() => decodeDiskBatches(Uint8Array.of(...bytes, 1))).toThrow(DiskError);
  });

  it('creates an empty log and reopens it for the same owner', () => {
    const machine = new Machine();
    expect(open(machine).created).toBe(true);
    const again = open(new Machine(machine.after('flushed')));
    expect(again.created).toBe(false);
    expect(again.areas.size).toBe(0);
  });

  it('throws a `lost` error and creates nothing when `mustExist` is set and the log is missing', () => {
    const machine = new Machine();
    expect(() => openWal(machine.files, { owner, mustExist: true, newSalt })).toThrow('is empty');
    expect(machine.after('everything')[0]).toHaveLength(0);
  });

  it('refuses to open a log that belongs to another node', () => {
    const machine = new Machine();
    open(machine);
    expect(() => openWal(machine.files, { owner: 'someone-else', mustExist: true, newSalt })).toThrow(
      'belongs to node abcdef',
    );
  });

  it('recovers to the last complete frame after truncation at any byte and accepts further writes', () => {
    const { contents, boundaries } = writeFiveFrames();
    for (let size = walHeaderBytes; size <= contents[0].length; size += 1) {
      const machine = new Machine([contents[0].slice(0, size), contents[1]]);
      const { wal, areas } = open(machine);
      const whole = boundaries.filter((boundary) => boundary <= size).length - 1;
      expect(lastOf(areas)).toBe(whole);
      expect(machine.after('flushed')[0]).toHaveLength(wal.bytes);
      wal.commit([batch(whole + 1)], stateOf(areas));
      expect(lastOf(open(new Machine(machine.after('flushed'))).areas)).toBe(whole + 1);
    }
  });

  it('discards zeros or garbage after the last frame', () => {
    const { contents } = writeFiveFrames();
    for (const tail of [
      new Uint8Array(4096),
      Uint8Array.from({ length: 4096 }, (_, at) => (at * 131) >> 3),
    ]) {
      expect(lastOf(open(new Machine([Uint8Array.of(...contents[0], ...tail), contents[1]])).areas)).toBe(5);
    }
  });

  it('reports a flipped bit as corruption in any frame but the last', () => {
    const { contents, boundaries } = writeFiveFrames();
    const lastAt = boundaries[4] ?? 0;
    for (let bit = 0; bit < contents[0].length * 8; bit += 1) {
      const damaged = contents[0].slice();
      damaged[bit >> 3] = (damaged[bit >> 3] ?? 0) ^ (1 << (bit & 7));
      const machine = new Machine([damaged, contents[1]]);
      if (bit < lastAt * 8) {
        let found: unknown;
        try {
          open(machine);
        } catch (error) {
          found = error;
        }
        expect(found, `bit ${bit}`).toMatchObject({ name: 'DiskError', code: 'corrupt' });
      } else {
        expect(lastOf(open(machine).areas), `bit ${bit}`).toBe(4);
      }
    }
  });

  it('does not replay a stale copy of an earlier frame', () => {
    const { contents, boundaries } = writeFiveFrames();
    const bytes = contents[0].slice(boundaries[0], boundaries[1]);
    const extended = overwrite(contents[0], { at: contents[0].length, bytes });
    expect(lastOf(open(new Machine([extended, contents[1]])).areas)).toBe(5);
  });

  it('does not mistake a frame embedded in a value for a real frame', () => {
    const { contents, boundaries } = writeFiveFrames();
    const forged = contents[0].slice(boundaries[1], boundaries[3]);
    const machine = new Machine();
    const { wal } = open(machine);
    wal.commit([{ area: 'a', ops: [{ kind: 'set', key: 'k', value: forged }] }], stateOf(new Map()));
    const torn = machine.after('flushed')[0].slice(0, -1);
    expect(open(new Machine([torn, new Uint8Array()])).areas.size).toBe(0);
  });

  it('reports corruption when records contradict each other', () => {
    const machine = new Machine();
    open(machine).wal.commit([batch(1), batch(3)], stateOf(new Map()));
    expect(() => open(machine)).toThrow('contradict');
  });
});

/**
 * Runs a fixed sequence of writes and compactions on the write-ahead log. Calls `note` after each completed
 * batch of writes.
 */
function runWorkload(machine: Machine, note: (last: number) => void): void {
  const { wal, areas } = open(machine);
  let next = lastOf(areas) + 1;
  const commit = (commits: (wal: Wal, group: DiskBatch) => void): void => {
    const group = batch(next);
    areas.set('run/server', areas.get('run/server') ?? new DiskArea());
    areas.get('run/server')?.apply(group.ops ?? []);
    commits(wal, group);
    note(next);
    next += 1;
  };
  const plain = (): void => commit((opened, group) => void opened.commit([group], stateOf(new Map())));
  const rewriting = (): void => commit((opened) => void opened.rewrite(stateOf(areas)));
  for (const step of [plain, plain, plain, rewriting, plain, rewriting, plain]) step();
}

describe('the write-ahead log after a power failure', () => {
  it.each(['everything', 'flushed', 'newest'] as const)(
    'recovers exactly the completed commits, wherever the power fails (surviving writes: %s)',
    (surviving) => {
      for (let calls = 0; ; calls += 1) {
        const machine = new Machine();
        machine.callsLeft = calls;
        let completed = 0;
        let cut = false;
        try {
          runWorkload(machine, (last) => {
            completed = last;
          });
        } catch (error) {
          if (!(error instanceof PowerCut)) throw error;
          cut = true;
        }
        const restarted = new Machine(machine.after(surviving));
        const found = lastOf(open(restarted).areas);
        expect([completed, completed + 1], `cut at call ${calls}`).toContain(found);
        runWorkload(restarted, () => undefined);
        expect(lastOf(open(new Machine(restarted.after(surviving))).areas)).toBe(found + 7);
        if (!cut) break;
      }
    },
  );

  it('compacts only a log that exceeds both 4 MiB and three times its live state', () => {
    const mebibyte = 1024 * 1024;
    const isDue = (logBytes: number, bytes: number) =>
      shouldCompactWal(logBytes, { bytes, batches: () => [], hasQueuedWrites: () => false });
    expect([isDue(4 * mebibyte, 0), isDue(4 * mebibyte + 1, 0)]).toEqual([false, true]);
    expect([isDue(6 * mebibyte, 2 * mebibyte), isDue(6 * mebibyte + 1, 2 * mebibyte)]).toEqual([false, true]);
  });

  it('compacts on the next commit once the log is mostly obsolete, and empties the old file', () => {
    const machine = new Machine();
    const { wal } = open(machine);
    const value = new Uint8Array(4 * 1024 * 1024);
    wal.commit([{ area: 'a', ops: [{ kind: 'set', key: 'k', value }] }], stateOf(new Map()));
    wal.commit([batch(1)], { bytes: 0, batches: () => [batch(1)], hasQueuedWrites: () => false });
    expect(machine.files.map((file) => file.size())).toEqual([0, wal.bytes]);
    expect(lastOf(open(machine).areas)).toBe(1);
  });

  it('keeps the same contents in a smaller file after compaction', () => {
    const machine = new Machine();
    const { wal, areas } = open(machine);
    areas.set('run/server', new DiskArea());
    for (let index = 1; index <= 50; index += 1) {
      const group = batch(index);
      areas.get('run/server')?.apply([...(group.ops ?? []), { kind: 'compactTo', index: index - 2 }]);
      wal.commit(
        [{ ...group, ops: [...(group.ops ?? []), { kind: 'compactTo', index: index - 2 }] }],
        stateOf(areas),
      );
    }
    const before = wal.bytes;
    wal.rewrite(stateOf(areas));
    expect(wal.bytes).toBeLessThan(before / 5);
    const again = open(new Machine(machine.after('flushed')));
    expect(again.areas.get('run/server')?.contents()).toEqual(areas.get('run/server')?.contents());
  });
});
