import type { Observation, SequenceNumberPhase } from '@quorate/shared/core';
import { expect, test } from 'vitest';
import { checkNarrationInSimulations } from '../../testing/narration/simulated.js';
import { getProtocolView } from './registry.js';

const phaseOf = (name: string) => getProtocolView(name).phase ?? expect.fail(`${name} has no phases`);

function observed(role: string, epoch: number, rest: object = {}): Observation {
  return { role, epoch, leader: null, detail: { f: 1 }, ...rest } as unknown as Observation;
}

/** Returns a PBFT replica in view 0 that has sequence number 1 in the given phase. */
function replica(role: string, phase: SequenceNumberPhase, prepares: number): Observation {
  const slots = { executed: phase === 'executed' ? 1 : 0, shown: [{ sequence: 1, phase, prepares }] };
  return observed(role, 0, { slots });
}

test('PBFT: follows a request through pre-prepare, prepare and commit', () => {
  const primary = replica('primary', 'pre-prepared', 1);
  expect(phaseOf('pbft').ofCluster([primary, observed('backup', 0)])).toBe('pre-prepare');
  expect(phaseOf('pbft').ofCluster([primary, replica('backup', 'pre-prepared', 2)])).toBe('prepare');
  expect(phaseOf('pbft').ofCluster([primary, replica('backup', 'prepared', 3)])).toBe('commit');
});

test('PBFT: the cluster is shown as idle once the primary has executed the request, even if a replica lags', () => {
  const behind = replica('backup', 'pre-prepared', 2);
  expect(phaseOf('pbft').ofNode(behind)).toBe('prepare');
  expect(phaseOf('pbft').ofCluster([replica('primary', 'executed', 3), behind])).toBeNull();
});

test('PBFT: the cluster is shown as changing view once it has no primary or more than f replicas have left the view', () => {
  const [primary, changing] = [observed('primary', 0), observed('view-change', 1)];
  expect(phaseOf('pbft').ofCluster([primary, changing])).toBeNull();
  expect(phaseOf('pbft').ofCluster([primary, changing, changing])).toBe('view-change');
  expect(phaseOf('pbft').ofCluster([observed('backup', 0), changing])).toBe('view-change');
  expect(phaseOf('pbft').ofCluster([observed('primary', 1), changing, changing])).toBeNull();
});

test('ZAB: the phase shown for the cluster ignores partitioned nodes and followers of a crashed leader', () => {
  const node = (role: string, phase: string): Observation => observed(role, 1, { detail: { phase } });
  const looking = node('looking', 'election');
  expect(phaseOf('zab').ofCluster([looking, node('leading', 'broadcast')])).toBe('broadcast');
  expect(phaseOf('zab').ofCluster([node('following', 'broadcast'), looking])).toBe('election');
});

test('ZAB: the cluster stays in its phase until a follower notices that the leader has crashed', () => {
  const follower = observed('following', 1, { detail: { phase: 'broadcast' } });
  expect(phaseOf('zab').ofCluster([follower, follower])).toBe('broadcast');
});

test.each(['paxos', 'multi-paxos', 'zab', 'pbft'])(
  '%s: every phase shown during a simulated run has a name',
  (name) => {
    const seen = new Set<string | null>();
    checkNarrationInSimulations(
      name,
      [1],
      ({ recent }) => {
        const running = [...(recent.at(-1)?.nodes.values() ?? [])].filter((state) => state !== null);
        seen.add(phaseOf(name).ofCluster(running));
      },
      600,
    );
    seen.delete(null);
    expect(seen.size).toBeGreaterThan(1);
    expect(Object.keys(getProtocolView(name).text.value.phases ?? {})).toEqual(
      expect.arrayContaining([...seen]),
    );
  },
);
