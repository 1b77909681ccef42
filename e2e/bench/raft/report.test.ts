import { expect, test } from 'vitest';
import { machine } from '../example-machine.js';
import { summariseSamples } from '../statistics.js';
import { buildReportRows, formatRaftReport, type RaftResult, type StorageSetupResult } from './report.js';

function originOf(
  origin: StorageSetupResult['origin'],
  commitMs: number,
  commitsPerSecond: number,
): StorageSetupResult {
  return {
    origin,
    meshMs: [2_000],
    leader: { ...summariseSamples([commitMs]), elections: 0 },
    follower: { ...summariseSamples([2 * commitMs]), elections: 0 },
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
      roundTripMs: summariseSamples([1]),
      workerRoundTripMs: summariseSamples([1.2]),
      quorumMs: summariseSamples([2]),
      flushMs: summariseSamples([0.2]),
      valuesPerSecond: 20_000,
    },
    origins: [originOf('opfs', 3.4, 8_000), originOf('indexeddb', 7, 7_999)],
    failoverMs: { closed: summariseSamples([200, 499, 800]), killed: summariseSamples([500]) },
    ...overrides,
  };
}

function met(given: RaftResult, start: string): readonly (boolean | null)[] {
  return buildReportRows(given)
    .filter(({ name }) => name.startsWith(start))
    .map((line) => line.met);
}

test('sets the commit latency target as a storage-dependent multiple of the quorum round-trip time', () => {
  expect(met(figures(), 'commit from the leader')).toEqual([true, true]);
  const slow = figures({ origins: [originOf('opfs', 3.5, 1), originOf('indexeddb', 7.1, 1)] });
  expect(met(slow, 'commit from the leader')).toEqual([false, false]);
});

test('counts the throughput target as met when the result equals it exactly', () => {
  expect(met(figures(), 'commits per second, 256 in flight at the leader')).toEqual([true, false]);
});

test('checks the median failover time and also shows the worst', () => {
  expect(met(figures(), 'failover')).toEqual([true, false]);
  expect(buildReportRows(figures()).find(({ name }) => name.includes('closed'))?.details).toBe(
    'worst 800 ms of 3',
  );
});

test('shows neither pass nor fail for a report row that has no target', () => {
  expect(met(figures(), 'commit from another tab')).toEqual([null, null]);
  expect(met(figures(), 'raw')).toEqual([null, null, null, null, null]);
});

test('mentions leader changes in the report only if there were any', () => {
  const stable = formatRaftReport(figures());
  expect(stable).toContain('Chromium 1 on 2 cores (a processor)');
  expect(stable).not.toContain('Leaders changed');
  const opfs = originOf('opfs', 3, 9_000);
  const withElections = formatRaftReport(
    figures({ origins: [{ ...opfs, leader: { ...opfs.leader, elections: 2 } }] }),
  );
  expect(withElections).toContain('Leaders changed 2 times');
});
