import { describe, expect, it } from 'vitest';
import { TestCluster } from './testing/index.js';

const minute = 60_000;

/** Expects that no node currently suspects another, and that none has since the given time. */
function expectPeace(cluster: TestCluster, since = 0): void {
  expect(cluster.suspicions()).toEqual([]);
  expect(cluster.said.filter(({ at, type }) => at > since && type === 'suspect')).toEqual([]);
}

describe('a running node', () => {
  it('is not suspected for long if it can reach the others only through one node', () => {
    const cluster = new TestCluster(6, { lambda: 1 });
    const [, ...leaves] = cluster.nodes;
    cluster.cutAll(leaves, leaves);
    cluster.pass(minute / 2);
    // The random choice of helpers can cause brief suspicions, which are then refuted.
    const lasting = new Set(cluster.suspicions());
    for (let i = 0; i < 15; i++) {
      cluster.pass(2_000);
      const now = cluster.suspicions();
      for (const one of lasting) if (!now.includes(one)) lasting.delete(one);
    }
    expect([...lasting]).toEqual([]);
  });

  it('is not suspected because of reports from a node that was partitioned', () => {
    for (const cutOffMs of [6_500, 30_000]) {
      const cluster = new TestCluster(6, { watchedMax: 3 });
      const [one = '', ...others] = cluster.nodes;
      cluster.cutAll([one], others);
      cluster.cutAll(others, [one]);
      cluster.pass(cutOffMs);
      cluster.heal();
      const healedAt = cluster.now;
      cluster.pass(8_000);
      const wrong = cluster.said.filter(
        ({ at, by, of, type }) => at >= healedAt && type === 'suspect' && by !== one && of !== one,
      );
      expect(wrong, `${cutOffMs} ms`).toEqual([]);
      expect(cluster.suspicions(), `${cutOffMs} ms`).toEqual([]);
    }
  });

  it('is trusted again promptly after being frozen for an hour, and suspects no other node', () => {
    const cluster = new TestCluster(4, { heartbeatMs: 10_000, intervalMaxMs: 20_000 });
    cluster.freeze('n4', 60 * minute);
    cluster.pass(60 * minute - 1);
    expect(cluster.suspicions()).toEqual(['n1 of n4', 'n2 of n4', 'n3 of n4']);
    const thawedAt = cluster.now;
    cluster.pass(1_000);
    expectPeace(cluster, thawedAt);
  });

  it.each(['deaf', 'mute'])(
    'that is %s for minutes causes no suspicions among the others, and is trusted again after healing',
    (what) => {
      const cluster = new TestCluster(4);
      const others = ['n1', 'n2', 'n3'];
      if (what === 'deaf') cluster.cutAll(others, ['n4']);
      else cluster.cutAll(['n4'], others);
      cluster.pass(2 * minute);
      expect(cluster.said.filter(({ by, of }) => by !== 'n4' && of !== 'n4')).toEqual([]);
      // The other nodes have refuted at most once, because the faulty node's later reports are outdated.
      for (const node of others) expect(cluster.state(node).incarnation.current).toBeLessThanOrEqual(2);
      cluster.heal();
      const healedAt = cluster.now;
      cluster.pass(3_000);
      expectPeace(cluster, healedAt);
    },
  );
});
