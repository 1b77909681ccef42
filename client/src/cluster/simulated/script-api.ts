import type { ClientApi, NodeInfo, QuorateApi, RunControlApi } from '../../api/types.js';
import type { SimulatedCluster } from './simulated-cluster.js';

/** The type of `window.quorate` on a page with a simulated cluster. It has nothing that concerns a room. */
export type SimulationApi = ClientApi &
  RunControlApi &
  Pick<QuorateApi, 'nodeId' | 'submitAt' | 'broadcastAt' | 'proposeAt' | 'safety' | 'trace' | 'evidence'> & {
    nodes(): readonly NodeInfo[];
    /** Skips ahead by `ms` of virtual time. */
    advance(ms: number): void;
  };

/** Returns the scripting API of a simulated cluster. Requests go through the user's own node. */
export function createSimulationApi(cluster: SimulatedCluster): SimulationApi {
  const {
    submit,
    broadcast,
    propose,
    clientOf,
    isAllowed: _,
    setOwnNode: __,
    ...runControl
  } = cluster.control;
  const client = (): ClientApi => {
    const own = clientOf(cluster.ownNode);
    if (own === null) throw new Error('Every simulated node must have a client.');
    return own;
  };
  return {
    ...runControl,
    submitAt: submit,
    broadcastAt: broadcast,
    proposeAt: propose,
    submit: (command) => client().submit(command),
    broadcast: (value) => client().broadcast(value),
    propose: (value) => client().propose(value),
    history: () => client().history(),
    nodeId: () => cluster.ownNode,
    nodes: () => cluster.nodes.peek(),
    status: () => cluster.readStatus(),
    safety: () => cluster.safety(),
    trace: (since) => cluster.trace(since),
    evidence: () => cluster.evidence.peek(),
    advance: (ms) => cluster.advance(ms),
  };
}
