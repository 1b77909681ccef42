import { pbft } from '@quorate/protocols/pbft';
import { raft } from '@quorate/protocols/raft';
import { findProtocol } from '@quorate/runtime/registry';
import type { TraceEvent, TraceEventBody } from '@quorate/runtime/trace';
import { describe, expect, test } from 'vitest';
import { listTraceInvariants } from '../registry.js';
import { maxRetainedConflicts, maxStoredReports } from './conflicting-report-store.js';
import { TraceInvariantChecker } from './trace-checker.js';
import type { InvariantVerdict } from './verdict.js';

const noNodes: ReadonlySet<string> = new Set();

/**
 * Creates a trace checker and a function that feeds it trace events, numbered consecutively for each node and
 * incarnation.
 */
function createHarness(protocol: string, options: unknown = {}) {
  const found = findProtocol(protocol);
  const checker = new TraceInvariantChecker(listTraceInvariants(protocol, found?.parseOptions(options)));
  const reports = new Map<string, number>();
  const emit = (node: string, body: TraceEventBody, incarnation = 1, skip = 0, instance = 'server'): void => {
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

const role = (name: string, epoch: number): TraceEventBody => ({
  type: 'role',
  role: name,
  epoch,
  leader: null,
});
const applied = (first: number, last: number, digest: string): TraceEventBody => ({
  type: 'applied',
  first,
  last,
  digest,
});
const vote = (to: string, term: number): TraceEventBody => ({
  type: 'note',
  code: 'vote-granted',
  data: { to, term },
  isReport: true,
});
const delivery = (sequence: number, digest = 'd', isRecovered = false): TraceEventBody => ({
  type: 'delivery',
  origin: 'a',
  originIncarnation: 1,
  sequence,
  bytes: 1,
  digest,
  preview: '',
  isRecovered,
});

test('an invariant has the verdict `unchecked` until a relevant trace event arrives, and `holds` afterwards', () => {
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

  test('two nodes that name different leaders for one term are a violation, unless one is Byzantine', () => {
    const { emit, invariant } = createHarness('raft');
    emit('a', role('leader', 3));
    emit('a', { type: 'note', code: 'second-leader', data: { from: 'b', term: 3 }, isReport: true });
    expect(invariant('election-safety').unless).toEqual(['a', 'b']);
    expect(invariant('election-safety', new Set(['b'])).verdict).toBe('unchecked');
  });

  test('two votes by one node in one term are a violation, unless the node restarted between them', () => {
    const { emit, invariant } = createHarness('raft');
    emit('a', vote('b', 1));
    emit('a', vote('c', 1), 2);
    expect(invariant('one-vote-per-term').verdict).toBe('holds');
    emit('a', vote('b', 1), 2);
    expect(invariant('one-vote-per-term')).toMatchObject({ verdict: 'violated', unless: ['a'] });
  });

  test('different entries at one log index are a violation, even in the middle of an applied batch', () => {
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
    expect(invariant('state-machine-safety')).toMatchObject({
      verdict: 'violated',
      unless: ['a', 'c'],
      count: 1,
    });
  });

  test('a node must apply log entries consecutively, except after a snapshot or a lost trace event', () => {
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

  test('a node that leaves and rejoins the cluster may apply its log again without having restarted', () => {
    const { emit, invariant } = createHarness('raft');
    for (const first of [1, 20, 1]) {
      emit('a', { type: 'started', recovered: first > 1 });
      emit('a', applied(first, first, `${first}`));
      emit('a', applied(first + 1, 20 + first, 'x'));
      emit('a', { type: 'stopped' });
    }
    expect(invariant('commit-monotonic').verdict).toBe('holds');
  });

  test("a node's term may decrease across a crash, but never while the node keeps running", () => {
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

  test('an agreement violation disappears once the node that caused it is marked as Byzantine', () => {
    const { invariant } = split();
    expect(invariant('agreement')).toMatchObject({ verdict: 'violated', unless: ['d'] });
    expect(invariant('agreement', new Set(['d'])).verdict).toBe('holds');
  });

  test('the checker blames no single node when at least two nodes support each conflicting value', () => {
    const { invariant, emit } = split();
    emit('e', applied(1, 1, 'false'));
    expect(invariant('agreement')).toMatchObject({ verdict: 'violated', unless: [] });
    expect(invariant('agreement', new Set(['d']))).toMatchObject({ verdict: 'violated', unless: ['e'] });
  });

  test('the checker blames no single node when different nodes cause two violations', () => {
    const { invariant, emit } = split();
    for (const node of ['a', 'b', 'd']) emit(node, applied(2, 2, 'true'));
    emit('c', applied(2, 2, 'false'));
    expect(invariant('agreement')).toMatchObject({ count: 2, unless: [] });
  });
});

describe('a broadcast', () => {
  test('may be delivered only once, although a restarted node may report it again as recovered', () => {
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

test('the checker counts trace events that never arrived, except those of Byzantine nodes', () => {
  const { checker, emit } = createHarness('raft');
  emit('a', role('follower', 1), 1, 2);
  emit('b', role('follower', 1), 1, 1);
  expect(checker.verdict(noNodes).missing).toBe(3);
  expect(checker.verdict(new Set(['b'])).missing).toBe(2);
});

test("the checker counts trace events as missing if none arrived from before a node's restart", () => {
  const { checker, emit } = createHarness('raft');
  emit('a', { type: 'started', recovered: true }, 2);
  emit('a', { type: 'started', recovered: true }, 3);
  expect(checker.verdict(noNodes).missing).toBe(1);
  emit('a', { type: 'started', recovered: false }, 1);
  expect(checker.verdict(noNodes).missing).toBe(0);
});

test('the checker counts no missing trace events for a node that runs only a client', () => {
  const { checker, emit } = createHarness('raft');
  emit('a', { type: 'started', recovered: false }, 1, 999, 'client');
  expect(checker.verdict(noNodes).missing).toBe(0);
  emit('a', { type: 'started', recovered: false });
  expect(checker.verdict(noNodes).missing).toBe(999);
});

test('the checker keeps its detected violations when it evicts old log indexes to save memory', () => {
  const { emit, invariant } = createHarness('raft');
  emit('a', applied(1, 1, 'x'));
  emit('b', applied(1, 1, 'y'));
  for (let index = 2; index <= maxStoredReports + maxRetainedConflicts; index++)
    emit('a', applied(index, index, 'x'));
  const { forgotten, verdict, count } = invariant('state-machine-safety');
  expect(forgotten).toBeGreaterThan(0);
  expect({ verdict, count }).toEqual({ verdict: 'violated', count: 1 });
});

test('every Raft and PBFT trace invariant has a description', () => {
  for (const protocol of [raft, pbft]) {
    const descriptions = listTraceInvariants(protocol.name, {}).map(({ description }) => description);
    expect(descriptions).not.toEqual([]);
    expect(descriptions).not.toContain('');
  }
});

test('PBFT: two different batches for one view and sequence number are a violation only if both are prepared', () => {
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

test('an invariant has the verdict `unchecked` when fewer than two non-Byzantine nodes remain', () => {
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

test('does not store a report that is too long to be from a correct node', () => {
  const { checker, emit } = createHarness('raft');
  for (const letter of 'xy') emit('a', vote(letter.repeat(4_096), 1));
  expect(checker.verdict(noNodes).invariants.flatMap(({ violations }) => violations).length).toBe(0);
});
