import type { Json } from '@quorate/protocols/commands';
import { describe, expect, it } from 'vitest';
import { checkLinearizability } from './linearizability.js';
import { type HistoryLine, InvalidHistoryError } from './operations.js';

type Invocation = {
  readonly f: HistoryLine['f'];
  readonly key: string;
  readonly value?: Json;
  readonly ifVersion?: number;
};
type Completion = { readonly type: 'ok' | 'fail' | 'info'; readonly found?: Json } | 'open';

/** One operation of a test history: its process, interval, invocation and completion. */
type TestOperation = {
  readonly by: string;
  readonly from: number;
  readonly until: number;
  readonly asked: Invocation;
  readonly completion: Completion;
};

const ok = (found?: Json): Completion => (found === undefined ? { type: 'ok' } : { type: 'ok', found });
const fail: Completion = { type: 'fail' };
const info: Completion = { type: 'info' };
const put = (key: string, value: Json, ifVersion?: number): Invocation => ({
  f: 'put',
  key,
  value,
  ...(ifVersion === undefined ? {} : { ifVersion }),
});
const remove = (key: string, ifVersion?: number): Invocation => ({
  f: 'delete',
  key,
  ...(ifVersion === undefined ? {} : { ifVersion }),
});
const cas = (key: string, from: Json, to: Json): Invocation => ({ f: 'cas', key, value: [from, to] });
const get = (key: string): Invocation => ({ f: 'get', key });
const list = (key: string): Invocation => ({ f: 'list', key });

function operation(
  by: string,
  from: number,
  until: number,
  asked: Invocation,
  completion: Completion = ok(),
): TestOperation {
  return { by, from, until, asked, completion };
}

function historyOf(operations: readonly TestOperation[]): HistoryLine[] {
  const lines: HistoryLine[] = [];
  operations.forEach(({ by, from, until, asked, completion }, at) => {
    const { f, key, value = null, ifVersion } = asked;
    const line = (type: HistoryLine['type'], shown: Json, timeMs: number): HistoryLine => ({
      op: at + 1,
      process: by,
      type,
      f,
      key,
      value: shown,
      ...(ifVersion === undefined ? {} : { ifVersion }),
      timeMs,
    });
    lines.push(line('invoke', value, from));
    if (completion !== 'open')
      lines.push(
        line(
          completion.type,
          completion.type === 'ok' && completion.found !== undefined ? completion.found : value,
          until,
        ),
      );
  });
  return lines;
}

const expectVerdict =
  (verdict: string) =>
  (...operations: readonly TestOperation[]): void =>
    expect(checkLinearizability(historyOf(operations)).verdict).toBe(verdict);
const expectLinearizable = expectVerdict('linearizable');
const expectViolated = expectVerdict('violated');

describe('checkLinearizability accepts', () => {
  it('an empty history', () => {
    expectLinearizable();
  });

  it('sequential operations of one process', () => {
    expectLinearizable(
      operation('p', 0, 1, get('/a'), ok(null)),
      operation('p', 2, 3, put('/a', 1)),
      operation('p', 4, 5, get('/a'), ok(1)),
      operation('p', 6, 7, cas('/a', 1, { b: 2, a: 1 })),
      operation('p', 8, 9, cas('/a', { a: 1, b: 2 }, 3)),
      operation('p', 10, 11, cas('/a', 4, 5), fail),
      operation('p', 12, 13, remove('/a')),
      operation('p', 14, 15, get('/a'), ok(null)),
    );
  });

  it('two concurrent reads during a write, of which only the earlier one sees the new value', () => {
    expectLinearizable(
      operation('w', 0, 10, put('/a', 1)),
      operation('p', 1, 5, get('/a'), ok(1)),
      operation('q', 2, 6, get('/a'), ok(null)),
    );
  });

  it('a write of unknown outcome that takes effect long after its timeout', () => {
    expectLinearizable(
      operation('w', 0, 1, put('/a', 1), info),
      operation('p', 2, 3, get('/a'), ok(null)),
      operation('p', 4, 5, put('/a', 2)),
      operation('p', 6, 7, get('/a'), ok(1)),
    );
  });

  it('a write that never completes and never takes effect', () => {
    expectLinearizable(operation('w', 0, 0, put('/a', 1), 'open'), operation('p', 2, 3, get('/a'), ok(null)));
  });

  it('a key whose version restarts at 1 after it is deleted', () => {
    expectLinearizable(
      operation('p', 0, 1, put('/a', 1, 0)),
      operation('p', 2, 3, put('/a', 2, 1)),
      operation('p', 4, 5, put('/a', 3, 1), fail),
      operation('p', 6, 7, remove('/a', 2)),
      operation('p', 8, 9, put('/a', 4, 0)),
      operation('p', 10, 11, put('/a', 5, 1)),
    );
  });

  it('an unconditional write that the store rejected and that therefore has no effect', () => {
    expectLinearizable(operation('p', 0, 1, put('/a', 1), fail), operation('p', 2, 3, get('/a'), ok(null)));
  });

  it('`list` results that each match the state of the store at a single instant', () => {
    expectLinearizable(
      operation('p', 0, 1, put('/a/x', 1)),
      operation('p', 2, 10, put('/a/y/z', null)),
      operation('q', 3, 4, list('/a'), ok(['/a/x', '/a/y'])),
      operation('q', 5, 6, list('/'), ok(['/a'])),
      operation('q', 7, 8, list('/b'), ok([])),
    );
  });

  it('a read of the old value that starts at the same instant as the write completes', () => {
    expectLinearizable(operation('p', 0, 5, put('/a', 1)), operation('q', 5, 6, get('/a'), ok(null)));
  });

  it('a history in which a reopened tab reuses the id of an operation that never completed', () => {
    const lines = historyOf([
      operation('p', 0, 0, put('/a', 1), 'open'),
      operation('p', 5, 6, get('/a'), ok(1)),
    ]);
    expect(checkLinearizability(lines.map((line) => ({ ...line, op: 1 }))).verdict).toBe('linearizable');
  });
});

describe('checkLinearizability reports a violation', () => {
  it('for a stale read', () => {
    expectViolated(
      operation('p', 0, 1, put('/a', 1)),
      operation('p', 2, 3, put('/a', 2)),
      operation('q', 4, 5, get('/a'), ok(1)),
    );
  });

  it('for a lost update', () => {
    expectViolated(operation('p', 0, 1, put('/a', 1)), operation('q', 2, 3, get('/a'), ok(null)));
  });

  it('for a command that was applied twice', () => {
    expectViolated(
      operation('p', 0, 1, put('/a', 1)),
      operation('q', 2, 3, put('/a', 2)),
      operation('q', 4, 5, get('/a'), ok(2)),
      operation('q', 6, 7, get('/a'), ok(1)),
    );
  });

  it('for a command of unknown outcome that was applied twice', () => {
    expectViolated(
      operation('w', 0, 1, put('/a', 1), info),
      operation('p', 2, 3, get('/a'), ok(1)),
      operation('p', 4, 5, put('/a', 2)),
      operation('p', 6, 7, get('/a'), ok(2)),
      operation('p', 8, 9, get('/a'), ok(1)),
    );
  });

  it('for a read of a value that is only written later', () => {
    expectViolated(operation('q', 0, 1, get('/a'), ok(1)), operation('p', 2, 3, put('/a', 1)));
  });

  it('for a read of a value that was never written', () => {
    expectViolated(operation('p', 0, 3, put('/a', 1)), operation('q', 1, 2, get('/a'), ok(9)));
  });

  it('for a read that returns an older value than an earlier read', () => {
    expectViolated(
      operation('w', 0, 10, put('/a', 1)),
      operation('p', 1, 2, get('/a'), ok(1)),
      operation('q', 3, 4, get('/a'), ok(null)),
    );
  });

  it('for two processes that both win the same compare-and-set', () => {
    expectViolated(
      operation('p', 0, 1, put('/a', 0)),
      operation('p', 2, 5, cas('/a', 0, 1)),
      operation('q', 2, 5, cas('/a', 0, 2)),
    );
  });

  it('for a compare-and-set that failed although its condition held', () => {
    expectViolated(operation('p', 0, 1, put('/a', 1)), operation('p', 2, 3, cas('/a', 1, 2), fail));
  });

  it('for two processes that both create the same path', () => {
    expectViolated(operation('p', 0, 3, put('/a', 1, 0)), operation('q', 0, 3, put('/a', 2, 0)));
  });

  it('for a deletion that succeeds with an outdated version', () => {
    expectViolated(
      operation('p', 0, 1, put('/a', 1)),
      operation('p', 2, 3, put('/a', 2)),
      operation('q', 4, 5, remove('/a', 1)),
    );
  });

  it('for a `list` result that mixes the states of two different instants', () => {
    expectViolated(
      operation('p', 0, 1, put('/a', 1)),
      operation('q', 2, 20, list('/'), ok(['/b'])),
      operation('p', 3, 4, put('/b', 1)),
      operation('p', 5, 6, put('/c', 1)),
      operation('p', 7, 8, remove('/a')),
    );
  });

  it('for a list result that includes an unwritten path or omits a written one', () => {
    expectViolated(operation('p', 0, 1, list('/'), ok(['/ghost'])));
    expectViolated(operation('p', 0, 1, put('/a/b', 1)), operation('p', 2, 3, list('/a'), ok([])));
  });

  it('that names the one inconsistent key among many consistent ones', () => {
    const operations = [
      ...Array.from({ length: 5 }, (_, i) => operation('p', 10 * i, 10 * i + 1, put(`/fine/${i}`, i))),
      operation('p', 60, 61, put('/bad', 1)),
      operation('q', 62, 63, get('/bad'), ok('old')),
    ];
    const verdict = checkLinearizability(historyOf(operations));
    expect(verdict).toMatchObject({ verdict: 'violated', key: '/bad' });
    if (verdict.verdict !== 'violated') return;
    expect(verdict.reason).toBe(
      'get /bad (operation 7 of q) found "old", which no order of the operations explains: by then it held 1',
    );
    expect(verdict.operations.map(({ type }) => type)).toEqual(['invoke', 'ok']);
  });

  it("for a stale read whose timestamp ties with the write's, when line order decides", () => {
    const lines = historyOf([operation('p', 0, 5, put('/a', 1)), operation('q', 5, 6, get('/a'), ok(null))]);
    expect(checkLinearizability(lines, { order: 'lines' }).verdict).toBe('violated');
  });

  it('for a stale read that the allowed clock skew cannot explain', () => {
    const lines = historyOf([operation('p', 0, 5, put('/a', 1)), operation('q', 7, 8, get('/a'), ok(null))]);
    expect(checkLinearizability(lines).verdict).toBe('violated');
    expect(checkLinearizability(lines, { clockErrorMs: 1 }).verdict).toBe('linearizable');
    expect(checkLinearizability(lines, { clockErrorMs: 0.9 }).verdict).toBe('violated');
  });
});

describe('a history with many writes of unknown outcome whose values are never read', () => {
  // The conditional put makes the number of writes observable, so that none of them can be ignored.
  const timedOut = [
    operation('c', 0, 1, put('/a', 'conditional', 4), info),
    ...Array.from({ length: 30 }, (_, i) => operation(`w${i}`, 0, 1, put('/a', i), info)),
  ];

  it.each([
    ['linearizable', 2],
    ['violated', 5],
  ])('is found to be %s without trying every subset of them', (verdict, putInvokedAt) => {
    const lines = historyOf([
      ...timedOut,
      operation('p', putInvokedAt, 6, put('/a', 'slow')),
      operation('q', 3, 4, remove('/a')),
      operation('q', 7, 8, get('/a'), ok(null)),
      operation('q', 9, 10, remove('/a')),
    ]);
    expect(checkLinearizability(lines, { maxSteps: 20_000 }).verdict).toBe(verdict);
  });
});

describe('the limits on the linearizability search', () => {
  /**
   * A history that is expensive to check: many concurrent writes and a read of a value that none of them
   * wrote, so that every subset of the writes must be tried.
   */
  const hard = historyOf([
    ...Array.from({ length: 14 }, (_, i) => operation(`w${i}`, 0, 100, put('/a', i))),
    operation('q', 101, 102, get('/a'), ok('none of them')),
  ]);

  it('returns `undecided` instead of `linearizable` when the search exceeds the step limit', () => {
    expect(checkLinearizability(hard, { maxSteps: 1_000 })).toMatchObject({
      verdict: 'undecided',
      key: '/a',
    });
  });

  it("returns `undecided` when the caller's deadline has passed", () => {
    expect(checkLinearizability(hard, { expired: () => true })).toMatchObject({ verdict: 'undecided' });
  });

  it('still reports a violation on one key when the search on another key is inconclusive', () => {
    const bad = historyOf([operation('q', 200, 201, get('/b'), ok('future'))]).map((line) => ({
      ...line,
      op: 99,
    }));
    expect(checkLinearizability([...hard, ...bad], { maxSteps: 1_000 })).toMatchObject({
      verdict: 'violated',
      key: '/b',
    });
  });
});

describe('checkLinearizability throws for an inconsistent history with', () => {
  const [invoked, completed] = historyOf([operation('p', 0, 1, put('/a', 1))]);
  if (invoked === undefined || completed === undefined) throw new Error('two lines');

  it.each([
    ['a completion without an invocation', [completed], 'never invoked'],
    ['a second completion', [invoked, completed, completed], 'completes twice'],
    ['a completion for a different path', [invoked, { ...completed, key: '/b' }], 'was invoked as put /a'],
    ['a completion before its invocation', [invoked, { ...completed, timeMs: -1 }], 'before it is invoked'],
    ['a get that failed', historyOf([operation('p', 0, 1, get('/a'), fail)]), 'no condition'],
    [
      'a list result that is not an array of paths',
      historyOf([operation('p', 0, 1, list('/a'), ok(1))]),
      'must return an array of paths',
    ],
    ['a cas without two values', [{ ...invoked, f: 'cas' as const }], '[from, to]'],
  ])('%s', (_, lines, reason) => {
    expect(() => checkLinearizability(lines)).toThrow(InvalidHistoryError);
    expect(() => checkLinearizability(lines)).toThrow(reason);
  });
});
