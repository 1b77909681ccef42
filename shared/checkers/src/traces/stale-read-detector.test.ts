import { multiPaxos } from '@quorate/protocols/multi-paxos';
import type { TraceEvent, TraceEventBody } from '@quorate/runtime/trace';
import { expect, it } from 'vitest';
import { listTraceInvariants } from '../registry.js';
import { TraceInvariantChecker } from './trace-checker.js';
import type { InvariantVerdict } from './verdict.js';

/**
 * Creates a stale-read checker for nodes whose clocks have the given offsets, in milliseconds. Each node's
 * trace events reach the checker after 20 ms by default.
 */
function createHarness(offsets: { readonly [node: string]: number }) {
  const checker = new TraceInvariantChecker(
    listTraceInvariants('multi-paxos', multiPaxos.parseOptions({ leaseReads: true })),
  );
  const reports = new Map<string, number>();
  const emit = (node: string, atMs: number, body: TraceEventBody, receivedMs = atMs + 20): void => {
    const report = (reports.get(node) ?? 0) + 1;
    reports.set(node, report);
    const wallMs = atMs + (offsets[node] ?? 0);
    const rest = { run: 'r', instance: 'server', clock: report, atMs, wallMs, count: report };
    checker.add({ ...body, ...rest, node, incarnation: 1, seq: report, report } as TraceEvent, receivedMs);
  };
  const verdict = (...byzantineNodes: string[]): InvariantVerdict | undefined =>
    checker.verdict(new Set(byzantineNodes)).invariants.find(({ invariant }) => invariant === 'fresh-reads');
  return { emit, verdict };
}

const applied = (last: number): TraceEventBody => ({ type: 'applied', first: last, last, digest: 'x' });
const read = (index: number): TraceEventBody => ({
  type: 'note',
  code: 'read-by-lease',
  data: { index, client: 'c' },
  isReport: true,
});

it('a read is reported as stale if it misses an entry that another node applied long before', () => {
  const { emit, verdict } = createHarness({ a: 3_600_000, b: -50_000 });
  emit('a', 1_000, applied(5));
  emit('b', 1_010, applied(5));
  emit('a', 2_000, read(5));
  expect(verdict()?.verdict).toBe('holds');
  emit('b', 4_000, applied(6));
  expect(verdict()?.verdict).toBe('holds');
  emit('a', 8_000, read(5));
  expect(verdict()).toMatchObject({ verdict: 'violated', count: 1, violations: [{ subject: 'c' }] });
  expect(verdict()?.violations[0]?.sides.map(({ value, nodes }) => [value, nodes])).toEqual([
    ['5', ['a']],
    ['6', ['b']],
  ]);
  expect(verdict('b')?.verdict).toBe('unchecked');
});

it('a node whose clock stopped during device sleep causes no false report of a stale read', () => {
  const offsets: { [node: string]: number } = {};
  const { emit, verdict } = createHarness(offsets);
  emit('a', 1_000, applied(5));
  emit('b', 1_000, applied(5));
  emit('a', 2_000, read(5));
  offsets['b'] = -60_000;
  emit('b', 62_500, applied(6));
  emit('a', 62_600, read(5));
  expect(verdict()?.verdict).toBe('holds');
});

it('a page that joins late judges no read in a backlog, and judges the later ones', () => {
  const { emit, verdict } = createHarness({});
  emit('b', 3_000, applied(6), 60_000);
  emit('a', 1_000, applied(5), 62_000);
  emit('a', 2_000, read(5), 62_000);
  expect(verdict()?.verdict).toBe('holds');
  emit('a', 65_000, read(5));
  expect(verdict()).toMatchObject({ verdict: 'violated', count: 1 });
});

it('finds one stale read among many fresh ones', () => {
  const { emit, verdict } = createHarness({});
  emit('a', 500, applied(5));
  emit('b', 1_000, applied(6));
  emit('a', 3_000, read(5));
  for (let i = 0; i < 100; i += 1) emit('a', 3_001 + i, read(6));
  expect(verdict()).toMatchObject({ verdict: 'violated', count: 1 });
});

it('a read is not reported as stale if it misses a write by less than the allowed clock error', () => {
  const { emit, verdict } = createHarness({});
  emit('a', 1_000, applied(5));
  emit('b', 2_000, applied(6));
  emit('a', 2_400, read(5));
  expect(verdict()?.verdict).toBe('holds');
});

it('stale reads are not checked when leader leases are disabled', () => {
  const invariants = listTraceInvariants('multi-paxos', multiPaxos.parseOptions({ leaseReads: false }));
  expect(invariants.map(({ name }) => name)).not.toContain('fresh-reads');
});
