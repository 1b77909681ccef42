import { createLogApplyProgress, type LogApplyProgress } from '@quorate/protocols/common/log/apply-state.js';
import { createLog, type Log } from '@quorate/protocols/common/log/log.js';
import { type Effect, emptyDisk, type Index, type ProcessEvent } from '@quorate/protocols/core';
import { describe, expect, test } from 'vitest';
import { LogChecker, type LogCheckerSpec } from './log-checker.js';

type State = LogApplyProgress<null> & { readonly log: Log<unknown, unknown> };

/** A checker for the voters `a`, `b` and `c`, with no invariants of its own. */
class PlainChecker extends LogChecker<State, never, object> {
  readonly forgotten: Index[] = [];

  constructor(spec: Partial<LogCheckerSpec> = {}) {
    super(['a', 'b', 'c'], {
      invariants: [],
      agreement: 'agreement',
      comparesEpochs: true,
      hasSpareNodes: false,
      ...spec,
    });
  }

  /** Checks a step after which the node has the given progress. Returns the violated invariant, or null. */
  check(
    node: string,
    progress: Partial<State>,
    effects: Effect<never>[] = [],
    event = timeout,
  ): string | null {
    const state: State = { ...createLogApplyProgress<null>(), log: createLog(null, 9), ...progress };
    return this.afterStep(node, state, event, effects)?.invariant ?? null;
  }

  protected getLog({ log }: State): State['log'] {
    return log;
  }

  protected createHistory(): object {
    return {};
  }

  protected checkStep(): null {
    return null;
  }

  protected forget(index: Index): void {
    this.forgotten.push(index);
  }
}

const timeout: ProcessEvent<never> = { type: 'timeout', now: 0, timer: 'any' };
const snapshotAt = (index: Index) => ({ index, meta: null });
const startFrom = (index: Index): ProcessEvent<never> => ({
  type: 'start',
  now: 0,
  disk: { ...emptyDisk, snapshot: snapshotAt(index) },
});
const commit = (index: Index, epoch = 1, byte: number | null = 1): Effect<never>[] => [
  { type: 'commit', entries: [{ index, epoch, command: byte === null ? null : Uint8Array.of(byte) }] },
];

describe('agreement', () => {
  test.each([
    ['the same entry', commit(1), null],
    ['another command', commit(1, 1, 2), 'agreement'],
    ['a no-op', commit(1, 1, null), 'agreement'],
    ['the same command from another epoch', commit(1, 2), 'agreement'],
    ['an entry after a gap', commit(2), 'agreement'],
  ])('checks a second node that applies %s', (_what, effects, expected) => {
    const checker = new PlainChecker();
    expect(checker.check('a', {}, commit(1))).toBeNull();
    expect(checker.check('b', {}, effects)).toBe(expected);
  });

  test('ignores epochs if the protocol lets them differ', () => {
    const checker = new PlainChecker({ comparesEpochs: false });
    checker.check('a', {}, commit(1));
    expect(checker.check('b', {}, commit(1, 2))).toBeNull();
  });

  test.each<ProcessEvent<never>>([startFrom(4), { type: 'snapshotInstalled', now: 0, index: 4 }])(
    'continues after the snapshot on a $type event',
    (event) => {
      const progress = { snapshot: snapshotAt(4), appliedIndex: 4, commitIndex: 5 };
      expect(new PlainChecker().check('a', progress, commit(5), event)).toBeNull();
    },
  );
});

test.each([{ snapshot: snapshotAt(1) }, { appliedIndex: 1 }, { commitIndex: 10 }])(
  'reports indexes that are out of order: %j',
  (progress) => {
    expect(new PlainChecker().check('a', progress)).toBe('index-order');
  },
);

test('lets the commit and applied indexes decrease only in a restart', () => {
  const checker = new PlainChecker();
  checker.check('a', { commitIndex: 3, appliedIndex: 2 });
  expect(checker.check('a', { commitIndex: 2, appliedIndex: 2 })).toBe('commit-monotonic');
  expect(checker.check('a', { commitIndex: 2, appliedIndex: 1 })).toBe('commit-monotonic');
  expect(checker.check('a', {}, [], startFrom(0))).toBeNull();
});

test.each([
  [false, []],
  [true, [1, 2]],
])('prunes past a node with an empty log only if there are spare nodes (%s)', (hasSpareNodes, forgotten) => {
  const checker = new PlainChecker({ hasSpareNodes });
  for (const node of ['a', 'b']) checker.check(node, { log: createLog(null, 2) }, [], startFrom(2));
  expect(checker.forgotten).toEqual(forgotten);
});
