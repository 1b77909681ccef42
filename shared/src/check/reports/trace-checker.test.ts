import { describe, expect, test } from 'vitest';
import { pbft } from '../../consensus/pbft/index.js';
import { raft } from '../../consensus/raft/index.js';
import { findProtocol } from '../../registry.js';
import type { TraceBody, TraceEvent } from '../../trace/index.js';
import { maxClaims, maxContestedSubjects } from './claims.js';
import { type InvariantVerdict, TraceChecker } from './trace-checker.js';

const noNodes: ReadonlySet<string> = new Set();

/** Creates a checker and a function that emits reports to it, numbered per node and incarnation. */
function createHarness(protocol: string, options: unknown = {}) {
  const found = findProtocol(protocol);
  const checker = new TraceChecker(found?.invariants.traceInvariants?.(found.parseOptions(options)) ?? []);
  const reports = new Map<string, number>();
  const emit = (node: string, body: TraceBody, incarnation = 1, skip = 0, instance = 'server'): void => {
    const key = `${node} ${incarnation}`;
    const report = (reports.get(key) ?? 0) + 1 + skip;
    reports.set(key, report);
    const rest = { run: 'r', instance, clock: report, atMs: report, wallMs: report, count: report };
    checker.add({ ...body, ...rest, node, incarnation, seq: report, report } as TraceEvent);
  };
  const invariant = (name: string, byzantineNodes = noNodes): InvariantVerdict => {
    const found = checker.verdict(byzantineNodes).invariants.find((each) => each.invariant === name);
    if (found === undefined) throw new Error(`Unknown invariant ${name}.`);
    return found;
  };
  return { checker, emit, invariant };
}

const role = (name: string, epoch: number): TraceBody => ({ type: 'role', role: name, epoch, leader: null });
const applied = (first: number, last: number, digest: string): TraceBody => ({
  type: 'applied',
  first,
  last,
  digest,
});
const vote = (to: string, term: number): TraceBody => ({
  type: 'note',
  code: 'vote-granted',
  data: { to, term },
  isReport: true,
});
const delivery = (sequence: number, digest = 'd', isRecovered = false): TraceBody => ({
  type: 'delivery',
  origin: 'a',
  originIncarnation: 1,
  sequence,
  bytes: 1,
  digest,
  preview: '',
  isRecovered,
});

test('an invariant is unchecked until a relevant report arrives, and then holds', () => {
  const { emit, invariant } = createHarness('raft');
  expect(invariant('election-safety').verdict).toBe('unchecked');
  emit('a', role('leader', 1));
  expect(invariant('election-safety').verdict).toBe('holds');
  expect(invariant('state-machine-safety').verdict).toBe('unchecked');
});

describe('Raft', () => {
  test('two leaders in one term violate election safety, unless one of them is Byzantine', () => {
    const { emit, invariant } = createHarness('raft');
    emit('a', role('leader', 3));
    emit('b', role('leader', 3));
    const { verdict, unless, violations } = invariant('election-safety');
    expect({ verdict, unless }).toEqual({ verdict: 'violated', unless: ['a', 'b'] });
    expect(violations[0]?.subject).toBe('3');
    expect(violations[0]?.sides.map(({ value, event }) => [value, event.node, event.seq])).toEqual([
      ['a', 'a', 1],
      ['b', 'b', 1],
    ]);
  });

  test("a leader's report of a second leader counts only if both nodes are trusted", () => {
    const { emit, invariant } = createHarness('raft');
    emit('a', role('leader', 3));
    emit('a', { type: 'note', code: 'second-leader', data: { from: 'b', term: 3 }, isReport: true });
    expect(invariant('election-safety').unless).toEqual(['a', 'b']);
    expect(invariant('election-safety', new Set(['b'])).verdict).toBe('unchecked');
  });

  test('two votes in one term violate the invariant within an incarnation, but not across a restart', () => {
    const { emit, invariant } = createHarness('raft');
    emit('a', vote('b', 1));
    emit('a', vote('c', 1), 2);
    expect(invariant('one-vote-per-term').verdict).toBe('holds');
    emit('a', vote('b', 1), 2);
    expect(invariant('one-vote-per-term')).toMatchObject({ verdict: 'violated', unless: ['a'] });
  });

  test('different digests at one index violate state machine safety, including earlier indexes in a report', () => {
    const { emit, invariant } = createHarness('raft');
    emit('a', {
      type: 'applied',
      first: 1,
      last: 3,
      digest: 'z',
      earlier: [
        [1, 'x'],
        [2, 'y'],
      ],
    });
    emit('b', applied(1, 2, 'y'));
    expect(invariant('state-machine-safety').verdict).toBe('holds');
    emit('c', applied(1, 1, 'other'));
    expect(invariant('state-machine-safety')).toMatchObject({ verdict: 'violated', unless: ['a', 'c'], count: 1 });
  });

  test('an incarnation must apply entries consecutively, except after a snapshot or a lost report', () => {
    const { emit, invariant } = createHarness('raft');
    emit('a', applied(1, 2, 'x'));
    emit('a', { type: 'snapshot', phase: 'installed', index: 9, peer: null, bytes: 1 });
    emit('a', applied(9, 9, 'y'));
    emit('a', applied(12, 12, 'z'), 1, 1);
    emit('a', applied(1, 1, 'w'), 2);
    expect(invariant('commit-monotonic').verdict).toBe('holds');
    emit('a', applied(14, 14, 'v'));
    expect(invariant('commit-monotonic')).toMatchObject({ verdict: 'violated', unless: ['a'] });
  });

  test('a node that rejoins its group may apply its log again within the same incarnation', () => {
    const { emit, invariant } = createHarness('raft');
    for (const first of [1, 20, 1]) {
      emit('a', { type: 'started', recovered: first > 1 });
      emit('a', applied(first, first, `${first}`));
      emit('a', applied(first + 1, 20 + first, 'x'));
      emit('a', { type: 'stopped' });
    }
    expect(invariant('commit-monotonic').verdict).toBe('holds');
  });

  test('a term may decrease across a crash, but never within an incarnation', () => {
    const { emit, invariant } = createHarness('raft');
    emit('a', role('candidate', 4));
    emit('a', role('follower', 3), 2);
    expect(invariant('term-monotonic').verdict).toBe('holds');
    emit('a', role('follower', 2), 2);
    expect(invariant('term-monotonic').verdict).toBe('violated');
  });
});

describe('with a Byzantine node', () => {
  function split() {
    const made = createHarness('pbft');
    for (const node of ['a', 'b', 'c']) made.emit(node, applied(1, 1, 'true'));
    made.emit('d', applied(1, 1, 'false'));
    return made;
  }

  test('agreement is violated while the node is secret, and holds once its reports are excluded', () => {
    const { invariant } = split();
    expect(invariant('agreement')).toMatchObject({ verdict: 'violated', unless: ['d'] });
    expect(invariant('agreement', new Set(['d'])).verdict).toBe('holds');
  });

  test('no single node explains a conflict with at least two nodes on each side', () => {
    const { invariant, emit } = split();
    emit('e', applied(1, 1, 'false'));
    expect(invariant('agreement')).toMatchObject({ verdict: 'violated', unless: [] });
    expect(invariant('agreement', new Set(['d']))).toMatchObject({ verdict: 'violated', unless: ['e'] });
  });

  test('no single node explains two violations that have different suspects', () => {
    const { invariant, emit } = split();
    for (const node of ['a', 'b', 'd']) emit(node, applied(2, 2, 'true'));
    emit('c', applied(2, 2, 'false'));
    expect(invariant('agreement')).toMatchObject({ count: 2, unless: [] });
  });
});

describe('a broadcast', () => {
  test('may be delivered only once per incarnation, but may be reported again after a restart', () => {
    const { emit, invariant } = createHarness('reliable');
    emit('b', delivery(1));
    emit('b', delivery(1, 'd', true), 2);
    expect(invariant('no-duplication').verdict).toBe('holds');
    emit('b', delivery(1));
    expect(invariant('no-duplication')).toMatchObject({ verdict: 'violated', unless: ['b'] });
  });

  test('must have the same content on every node', () => {
    const { emit, invariant } = createHarness('best-effort');
    emit('b', delivery(1));
    emit('c', delivery(1, 'other'));
    expect(invariant('integrity').verdict).toBe('violated');
  });

  test("must be delivered in its origin's order if FIFO is enabled", () => {
    const { emit, invariant } = createHarness('reliable', { fifo: true });
    emit('b', delivery(1));
    emit('b', delivery(3));
    expect(invariant('fifo-order').verdict).toBe('holds');
    emit('b', delivery(2));
    expect(invariant('fifo-order').verdict).toBe('violated');
    expect(() => createHarness('reliable').invariant('fifo-order')).toThrow();
  });
});

test('counts missing reports, except those of Byzantine nodes', () => {
  const { checker, emit } = createHarness('raft');
  emit('a', role('follower', 1), 1, 2);
  emit('b', role('follower', 1), 1, 1);
  expect(checker.verdict(noNodes).missing).toBe(3);
  expect(checker.verdict(new Set(['b'])).missing).toBe(2);
});

test('counts an unseen earlier incarnation as missing when a later one recovers from its disk', () => {
  const { checker, emit } = createHarness('raft');
  emit('a', { type: 'started', recovered: true }, 2);
  emit('a', { type: 'started', recovered: true }, 3);
  expect(checker.verdict(noNodes).missing).toBe(1);
  emit('a', { type: 'started', recovered: false }, 1);
  expect(checker.verdict(noNodes).missing).toBe(0);
});

test('counts no missing reports for a node without a server, whatever its report number', () => {
  const { checker, emit } = createHarness('raft');
  emit('a', { type: 'started', recovered: false }, 1, 999, 'client');
  expect(checker.verdict(noNodes).missing).toBe(0);
  emit('a', { type: 'started', recovered: false });
  expect(checker.verdict(noNodes).missing).toBe(999);
});

test('evicts old subjects at capacity and counts them, but keeps detected violations', () => {
  const { emit, invariant } = createHarness('raft');
  emit('a', applied(1, 1, 'x'));
  emit('b', applied(1, 1, 'y'));
  for (let index = 2; index <= maxClaims + maxContestedSubjects; index++)
    emit('a', applied(index, index, 'x'));
  const { forgotten, verdict, count } = invariant('state-machine-safety');
  expect(forgotten).toBeGreaterThan(0);
  expect({ verdict, count }).toEqual({ verdict: 'violated', count: 1 });
});

test('every Raft and PBFT trace invariant has a description', () => {
  for (const protocol of [raft, pbft])
    for (const { description } of protocol.invariants.traceInvariants?.({} as never) ?? [])
      expect(description).not.toBe('');
});

test('two batches prepared at one view and sequence number are a violation, and unprepared batches are ignored', () => {
  const { checker, invariant } = createHarness('pbft');
  let seq = 0;
  const show = (node: string, digest: string, prepares: number, epoch = 0): void => {
    seq += 1;
    const slot = {
      sequence: 7,
      phase: 'prepared',
      epoch,
      prepares,
      commits: 0,
      digest,
      isNull: false,
    } as const;
    const slots = { low: 0, high: 8, executed: 0, last: 7, quorum: 3, shown: [slot] };
    const log = { firstIndex: 1, lastIndex: 0, commitIndex: 0, appliedIndex: 0, logEpochs: [] };
    const observation = { role: 'backup', epoch, leader: 'a', ...log, slots, detail: {} };
    const envelope = { run: 'r', instance: 'server', clock: seq, atMs: seq, wallMs: seq, count: seq };
    checker.add({ type: 'state', observation, timers: {}, ...envelope, node, incarnation: 1, seq });
  };
  show('b', 'x', 3);
  show('c', 'y', 2);
  show('c', 'y', 3, 1);
  expect(invariant('one-prepared')).toMatchObject({ verdict: 'holds', checked: 2 });
  show('c', 'y', 3);
  const { verdict, violations, unless } = invariant('one-prepared');
  expect({ verdict, unless }).toEqual({ verdict: 'violated', unless: ['b', 'c'] });
  expect(violations[0]).toMatchObject({ subject: '0 7', sides: [{ nodes: ['b'] }, { nodes: ['c'] }] });
  expect(checker.verdict(noNodes).missing).toBe(0);
});

test('an invariant is unchecked when fewer than two trusted nodes remain', () => {
  const { checker, emit } = createHarness('pbft');
  for (const [node, digest] of Object.entries({ a: 'x', b: 'x', c: 'x', d: 'y' }))
    emit(node, applied(1, 1, digest));
  const verdicts = (...byzantineNodes: string[]): unknown => {
    const { invariants, reporters } = checker.verdict(new Set(byzantineNodes));
    return [reporters, invariants.find(({ invariant }) => invariant === 'agreement')?.verdict];
  };
  expect(verdicts('a', 'b')).toEqual([2, 'violated']);
  expect(verdicts('a', 'b', 'c')).toEqual([1, 'unchecked']);
  expect(verdicts('a', 'b', 'c', 'd')).toEqual([0, 'unchecked']);
  expect(verdicts('d')).toEqual([3, 'holds']);
});
