import { describe, expect, it } from 'vitest';
import { DetectorCluster } from './cluster.js';

const minute = 60_000;

/** Expects that no node currently suspects another, and that none has since the given time. */
function expectNoSuspicions(cluster: DetectorCluster, since = 0): void {
  expect(cluster.suspicions()).toEqual([]);
  expect(cluster.indications.filter(({ at, type }) => at > since && type === 'suspect')).toEqual([]);
}

describe('suspicions of running nodes', () => {
  it('a node that is reachable only through one intermediary is not suspected for long', () => {
    const cluster = new DetectorCluster(6, { lambda: 1 });
    const [, ...leaves] = cluster.ids;
    cluster.cutAll(leaves, leaves);
    cluster.advanceTime(minute / 2);
    // The random choice of helpers can cause brief suspicions, which are then refuted.
    const lasting = new Set(cluster.suspicions());
    for (let i = 0; i < 15; i++) {
      cluster.advanceTime(2_000);
      const now = cluster.suspicions();
      for (const one of lasting) if (!now.includes(one)) lasting.delete(one);
    }
    expect([...lasting]).toEqual([]);
  });

  it('reports from a partitioned node do not make healthy nodes suspect each other', () => {
    for (const cutOffMs of [6_500, 30_000]) {
      const cluster = new DetectorCluster(6, { watchedMax: 3 });
      const [one = '', ...others] = cluster.ids;
      cluster.cutAll([one], others);
      cluster.cutAll(others, [one]);
      cluster.advanceTime(cutOffMs);
      cluster.heal();
      const healedAt = cluster.nowMs;
      cluster.advanceTime(8_000);
      const wrong = cluster.indications.filter(
        ({ at, by, of, type }) => at >= healedAt && type === 'suspect' && by !== one && of !== one,
      );
      expect(wrong, `${cutOffMs} ms`).toEqual([]);
      expect(cluster.suspicions(), `${cutOffMs} ms`).toEqual([]);
    }
  });

  it('a node that was frozen for an hour is trusted again promptly', () => {
    const cluster = new DetectorCluster(4, { heartbeatMs: 10_000, intervalMaxMs: 20_000 });
    cluster.freeze('n4', 60 * minute);
    cluster.advanceTime(60 * minute - 1);
    expect(cluster.suspicions()).toEqual(['n1 of n4', 'n2 of n4', 'n3 of n4']);
    const thawedAt = cluster.nowMs;
    cluster.advanceTime(1_000);
    expectNoSuspicions(cluster, thawedAt);
  });

  it.each(['deaf', 'mute'])(
    'a node whose links work in only one direction (%s) does not make others suspect each other',
    (what) => {
      const cluster = new DetectorCluster(4);
      const others = ['n1', 'n2', 'n3'];
      if (what === 'deaf') cluster.cutAll(others, ['n4']);
      else cluster.cutAll(['n4'], others);
      cluster.advanceTime(2 * minute);
      expect(cluster.indications.filter(({ by, of }) => by !== 'n4' && of !== 'n4')).toEqual([]);
      // The other nodes have refuted at most once, because the faulty node's later reports are outdated.
      for (const node of others) expect(cluster.state(node).incarnation.current).toBeLessThanOrEqual(2);
      cluster.heal();
      const healedAt = cluster.nowMs;
      cluster.advanceTime(3_000);
      expectNoSuspicions(cluster, healedAt);
    },
  );
});
