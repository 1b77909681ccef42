import { expect, test } from 'vitest';
import { machine } from '../example-machine.js';
import { summariseSamples } from '../statistics.js';
import {
  type ClusterBenchmarkResult,
  checkPbftPerformanceTargets,
  formatProtocolsReport,
  type ProtocolResult,
  type ProtocolVariant,
} from './report.js';

function runOf(
  kind: ProtocolVariant,
  origin: ProtocolResult['origin'],
  commitMs: number,
  perSecond: number,
): ProtocolResult {
  return {
    kind,
    origin,
    leader: { ...summariseSamples([commitMs]), elections: 0 },
    other: { ...summariseSamples([2 * commitMs]), elections: 0 },
    sentPerCommit: { bytes: 2_048, messages: 27 },
    perSecond,
  };
}

/**
 * Builds a sample benchmark result in which the network round trip to a quorum takes 1 ms for Raft and 2 ms
 * for PBFT.
 */
function clusterOf(tabs: number, runs: readonly ProtocolResult[]): ClusterBenchmarkResult {
  const quorums = {
    majority: { quorum: 4, ...summariseSamples([1]) },
    byzantine: { quorum: 5, ...summariseSamples([2]) },
  };
  return { tabs, quorums, runs };
}

const verdicts = (cluster: ClusterBenchmarkResult) =>
  checkPbftPerformanceTargets([cluster]).map(({ met }) => met);

test('checks the results of a four-tab PBFT cluster against the latency and throughput targets', () => {
  const runs = [runOf('pbft', 'opfs', 10, 3_000), runOf('tentative', 'opfs', 8, 1)];
  expect(verdicts(clusterOf(4, runs))).toEqual([true, true, true]);
  const slow = [runOf('pbft', 'opfs', 10.1, 2_999), runOf('tentative', 'opfs', 8.1, 1)];
  expect(verdicts(clusterOf(4, slow))).toEqual([false, false, false]);
});

test('sets no performance targets for Raft, for plain HTTP or for clusters of more than four tabs', () => {
  const elsewhere = [runOf('raft', 'opfs', 1, 1), runOf('pbft', 'indexeddb', 1, 1)];
  expect(verdicts(clusterOf(4, elsewhere))).toEqual([]);
  expect(verdicts(clusterOf(7, [runOf('pbft', 'opfs', 1, 1)]))).toEqual([]);
});

test("reports each protocol's latency as a multiple of the round trip to its own quorum", () => {
  const runs = [runOf('raft', 'opfs', 3, 1), runOf('pbft', 'indexeddb', 12, 1_234)];
  const lines = formatProtocolsReport({ machine, size: 'full', clusters: [clusterOf(7, runs)] }).split('\n');
  expect(lines).toContainEqual(
    expect.stringMatching(/majority, 4 of 7: 1\.0 ms.*PBFT's quorum, 5 of 7: 2\.0 ms/),
  );
  expect(lines).toContainEqual(expect.stringMatching(/^Raft, http:.* 3\.0 ms +3\.0 ms +3\.00 +6\.0 ms/));
  expect(lines).toContainEqual(
    expect.stringMatching(/^PBFT, plain http.* 12\.0 ms +12\.0 ms +6\.00 .*1,234\/s +27\.0 +2\.0 KiB$/),
  );
});

test('mentions leader changes only if there were any', () => {
  const run = runOf('pbft', 'opfs', 10, 1);
  const withElections = { ...run, other: { ...run.other, elections: 2 } };
  const textOf = (given: ProtocolResult) =>
    formatProtocolsReport({ machine, size: 'full', clusters: [clusterOf(7, [given])] });
  expect(textOf(run)).not.toContain('leaders changed');
  expect(textOf(withElections)).toContain('leaders changed 2 times');
});
