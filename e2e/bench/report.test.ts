import { expect, test } from 'vitest';
import { buildReportRows, formatRaftReport, type OriginResult, type RaftResult } from './report.js';
import { summarise } from './statistics.js';

const machine = {
  browser: 'Chromium 1',
  cpu: 'a processor',
  cores: 2,
  memoryGiB: 8,
  system: 'Linux 1',
  loadBefore: 0.1,
  node: 'v20',
  date: '2026-01-01',
};

function originOf(origin: OriginResult['origin'], commitMs: number, commitsPerSecond: number): OriginResult {
  return {
    origin,
    meshMs: [2_000],
    leader: { ...summarise([commitMs]), elections: 0 },
    follower: { ...summarise([2 * commitMs]), elections: 0 },
    leaderPerSecond: commitsPerSecond,
    followerPerSecond: commitsPerSecond,
  };
}

function figures(overrides: Partial<RaftResult> = {}): RaftResult {
  return {
    machine,
    tabs: 5,
    size: 'full',
    raw: {
      roundTripMs: summarise([1]),
      workerRoundTripMs: summarise([1.2]),
      quorumMs: summarise([2]),
      flushMs: summarise([0.2]),
      valuesPerSecond: 20_000,
    },
    origins: [originOf('opfs', 3.4, 8_000), originOf('indexeddb', 7, 7_999)],
    failoverMs: { closed: summarise([200, 499, 800]), killed: summarise([500]) },
    ...overrides,
  };
}

function met(given: RaftResult, start: string): readonly (boolean | null)[] {
  return buildReportRows(given)
    .filter(({ name }) => name.startsWith(start))
    .map((line) => line.met);
}

test('checks commit latency against a multiple of the quorum round trip that depends on the disk', () => {
  expect(met(figures(), 'commit from the leader')).toEqual([true, true]);
  const slow = figures({ origins: [originOf('opfs', 3.5, 1), originOf('indexeddb', 7.1, 1)] });
  expect(met(slow, 'commit from the leader')).toEqual([false, false]);
});

test('checks throughput against an absolute target, which is met at exactly that value', () => {
  expect(met(figures(), 'commits per second, 256 in flight at the leader')).toEqual([true, false]);
});

test('checks the median failover time and also shows the worst', () => {
  expect(met(figures(), 'failover')).toEqual([true, false]);
  expect(buildReportRows(figures()).find(({ name }) => name.includes('closed'))?.details).toBe(
    'worst 800 ms of 3',
  );
});

test('gives no verdict for rows without a target', () => {
  expect(met(figures(), 'commit from another tab')).toEqual([null, null]);
  expect(met(figures(), 'raw')).toEqual([null, null, null, null, null]);
});

test('describes the machine, and mentions leader changes only if there were any', () => {
  const stable = formatRaftReport(figures());
  expect(stable).toContain('Chromium 1 on 2 cores (a processor)');
  expect(stable).not.toContain('Leaders changed');
  const opfs = originOf('opfs', 3, 9_000);
  const withElections = formatRaftReport(
    figures({ origins: [{ ...opfs, leader: { ...opfs.leader, elections: 2 } }] }),
  );
  expect(withElections).toContain('Leaders changed 2 times');
});
