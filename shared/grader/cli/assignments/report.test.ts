import { expect, it } from 'vitest';
import { assignmentsText, type Failure, type StepEvent } from '../../src/assignments/index.js';
import type { NodeState } from '../../src/sdk/index.js';
import { formatFailedRun, formatVerdict, formatViolation } from './report.js';

const tick = (before: NodeState['volatile'], after = before): StepEvent => ({
  kind: 'step',
  node: 'n1',
  timeMs: 0,
  input: { kind: 'timer', name: 'tick' },
  actions: [{ kind: 'setTimer', name: 'tick', delayMs: 10 }],
  sent: null,
  before: { durable: {}, volatile: before, display: {} },
  after: { durable: {}, volatile: after, display: {} },
});
const failure: Failure = {
  kind: 'safety',
  spec: { test: 'any', seed: 1, nodeCount: 4, only: null },
  violation: { title: '', explanation: '', nodes: [] },
  stall: null,
  scriptedNodes: [],
  events: [],
  omittedEventCount: 0,
  omittedLaterCount: 0,
  cause: null,
  faultCount: 0,
};
const report = (fields: Partial<Failure>, events = 12, full = false) =>
  formatFailedRun({ ...failure, ...fields }, { events, full }, assignmentsText.en.harness).join('\n');

const log = Array.from({ length: 40 }, (_, term) => ({ term }));
const long = 'x'.repeat(300);

it.each([
  ['a log', log, log.slice(0, -1), 'a[39]: { term: 39 } → undefined'],
  ['a nested object', { b: { long, votes: 1 } }, { b: { long, votes: 2 } }, 'a.b.votes: 1 → 2'],
  ['a string', `${long}old`, `${long}new`, /a: …x+old" → …x+new"/],
  ['a cleared log', log, [], 'and 20 more'],
])('shows the part of %s that changed', (_, before, after, expected) => {
  expect(report({ events: [tick({ a: before }, { a: after })] })).toMatch(expected);
});

it.each<Partial<Failure>>([
  { scriptedNodes: ['n2'] },
  { events: [{ kind: 'scripted', timeMs: 0, from: 'n2', to: 'n1', message: { type: 'Echo' } }] },
])('does not report "no faults" for a run with %j', (fields) => {
  expect(report(fields)).toContain('4 nodes. The test controls the messages from n2.');
});

it('omits idle ticks, but keeps one that changes state or does not set its timer again', () => {
  const events = [
    tick({ commitIndex: 0 }, { commitIndex: 1 }),
    { ...tick({}), node: 'n2', actions: [] },
    ...log.map((_, i) => tick({ elapsed: i }, { elapsed: i + 1 })),
    ...log.map(() => tick({})),
  ];
  expect(report({ events })).toMatch(/omitted below: 78 \(--events 82.*commitIndex: 0 → 1.*n2's tick/s);
  expect(report({ events }, 82).match(/timer fires/g)).toHaveLength(82);
});

it('prints a broadcast once with its caller, and a long message in full on request', () => {
  const send = (to: string, last: number) =>
    ({ kind: 'send', to, message: { type: 'Long', long, last }, line: 8, callerLine: 85 }) as const;
  const events = [{ ...tick({}), actions: [send('n2', 1), send('n3', 1), send('n4', 1), send('n5', 2)] }];
  expect(report({ events })).toMatch(/called from 85: send\("n2".*, also to n3, n4\n.*"n5".*\n.*--full/);
  expect(report({ events }, 12, true)).toMatch(/last: 2 }\)$/);
});

it('quotes the line of a violation and its caller', () => {
  const lines = formatViolation(
    { ...failure.violation, line: 1, callerLine: 2 },
    'a.js',
    'send();\nhelper();',
  );
  expect(lines.slice(1)).toEqual(['  a.js:1  send();', '  called from a.js:2  helper();']);
});

it('ends a report at the cause, and names the cause in the verdict', () => {
  const events = log.map((_, i) => ({ ...tick({ term: `t${i}` }, { term: `t${i + 1}` }), timeMs: i }));
  const late = { ...failure, events, cause: { index: 20, reason: 'noReaction' } } as const;
  expect(report(late)).toMatch(
    / 20 ms {2}n1's tick timer fires {2}← the cause\n.*\n.*\n {2}… 19 later events/,
  );
  expect(report(late, 40)).toMatch(/← the cause.* 39 ms/s);
  expect(formatVerdict(late, 'a.js', '', assignmentsText.en.harness).join()).toContain('Look at 20 ms');
});

it('prints a change from null to NaN', () => {
  expect(report({ events: [tick({ term: null }, { term: NaN })] })).toMatch(/volatile.term.*null.*NaN/);
});
