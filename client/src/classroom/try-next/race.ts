import type { NodeId } from '@quorate/protocols/core';
import { type Cluster, getProtocolKind, toleratesByzantine } from '../../cluster/cluster.js';
import { type Action, controlRun } from '../../workbench/actions/action.js';

/** In a faster run, the backups would replace the primary before this page could release its messages. */
const maxStagedSpeed = 1 / 20;

/** Makes several nodes submit a value each, so that the values compete for the same place. */
export function race(requests: readonly (readonly [NodeId, string])[]): Pick<Action, 'perform'> {
  return {
    perform: controlRun(async (control, run, { cluster }) => {
      const method = getProtocolKind(cluster) === 'decision' ? 'propose' : 'broadcast';
      const send = () => Promise.all(requests.map(([node, value]) => control[method](node, value, run)));
      const { leader: primary, speed } = cluster.status.value;
      if (primary === null || !toleratesByzantine(cluster) || speed > maxStagedSpeed) return send();
      // A primary cannot invent a request, so it can lie with the second value only if that arrives before it proposes
      // the first. If this tab closes meanwhile, a view change ends the wait.
      const on = { event: 'send', kind: 'PrePrepare' } as const;
      const hold = await control.breakpoints.add({ action: 'hold', on, nodes: [primary] }, run);
      const arrival = awaitRequests(cluster, requests.length);
      const results = send();
      try {
        await Promise.race([arrival, results]);
      } finally {
        await control.breakpoints.remove(hold);
      }
      return results;
    }),
  };
}

/** Resolves once every Byzantine replica has this many requests, or the run or its primary has been replaced. */
function awaitRequests(cluster: Cluster, count: number): Promise<void> {
  const before = cluster.readStatus();
  const liars = cluster.byzantineNodes.peek().filter(({ ended }) => !ended);
  return new Promise((resolve) => {
    const unsubscribe = cluster.onTrace(() => {
      const { run, leader } = cluster.readStatus();
      const table = cluster.readNodes(run);
      const haveArrived = liars.every(
        ({ node }) => Number(table.get(node)?.observation?.detail['waiting']) >= count,
      );
      if (!haveArrived && run === before.run && leader === before.leader) return;
      unsubscribe();
      resolve();
    });
  });
}
