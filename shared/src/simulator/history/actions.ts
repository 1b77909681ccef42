import { type AdminAction, type NodeId, unreachable } from '../../core/index.js';
import type { ByzantineSpec, FaultWithId } from '../../faults/index.js';
import type { BreakpointWithId, ManualStep, ManualStepError, RequestResult } from '../../runtime/index.js';
import type { VirtualCluster } from '../cluster/virtual-cluster.js';

/** Something that a user does to a simulated cluster, as plain data. One gesture is one action. */
export type SimulationAction =
  | { readonly type: 'propose' | 'read'; readonly node: NodeId; readonly operation: Uint8Array }
  | { readonly type: 'control'; readonly node: NodeId; readonly request: AdminAction }
  | { readonly type: 'crash' | 'restart'; readonly node: NodeId }
  | { readonly type: 'addFaults'; readonly faults: readonly FaultWithId[] }
  | { readonly type: 'addBreakpoints'; readonly breakpoints: readonly BreakpointWithId[] }
  | { readonly type: 'removeFaults' | 'removeBreakpoints'; readonly ids: readonly string[] }
  | { readonly type: 'setByzantine'; readonly nodes: readonly NodeId[]; readonly spec: ByzantineSpec | null }
  | { readonly type: 'step'; readonly node: NodeId; readonly step: ManualStep }
  | { readonly type: 'setSpeed'; readonly speed: number }
  | { readonly type: 'pause' | 'resume' };

/** Returns whether an action only pauses or resumes the cluster, or changes its speed. */
export function isPlaybackAction({ type }: SimulationAction): boolean {
  return type === 'pause' || type === 'resume' || type === 'setSpeed';
}

/**
 * Applies an action to a cluster. A `propose`, `read` or `control` calls `onResult` once. Returns the reason
 * why a `step` is impossible, and null otherwise. Throws a `RangeError`, without changing the cluster, for an
 * unknown node, an invalid speed or an unsupported Byzantine strategy.
 */
export function applyAction(
  cluster: VirtualCluster,
  action: SimulationAction,
  onResult: (result: RequestResult) => void,
): ManualStepError | null {
  const { run } = cluster.options;
  switch (action.type) {
    case 'propose':
    case 'read':
      cluster.node(action.node).request(action.type, action.operation, run, onResult);
      return null;
    case 'control':
      control(cluster, action, onResult);
      return null;
    case 'crash':
      if (cluster.node(action.node).up) cluster.crash(cluster.node(action.node));
      return null;
    case 'restart':
      cluster.node(action.node).start();
      return null;
    case 'addFaults':
      cluster.setFaults([...cluster.faults, ...action.faults]);
      return null;
    case 'removeFaults':
      cluster.setFaults(cluster.faults.filter(({ id }) => !action.ids.includes(id)));
      return null;
    case 'addBreakpoints':
      cluster.setBreakpoints([...cluster.breakpoints, ...action.breakpoints]);
      return null;
    case 'removeBreakpoints':
      cluster.setBreakpoints(cluster.breakpoints.filter(({ id }) => !action.ids.includes(id)));
      return null;
    case 'setByzantine':
      for (const { id } of action.nodes.map((node) => cluster.node(node)))
        cluster.setByzantine(id, action.spec);
      return null;
    case 'step': {
      const { runtime } = cluster.node(action.node);
      return runtime === null ? 'not-pending' : runtime.step(run, action.step);
    }
    case 'setSpeed':
      cluster.setPlayback(action.speed, cluster.isPaused);
      return null;
    case 'pause':
    case 'resume':
      cluster.setPlayback(cluster.speed, action.type === 'pause');
      return null;
    default:
      return unreachable(action);
  }
}

function control(
  cluster: VirtualCluster,
  { node, request }: Extract<SimulationAction, { type: 'control' }>,
  onResult: (result: RequestResult) => void,
): void {
  const { run, protocol } = cluster.options;
  const requester = cluster.node(node);
  if (request.kind === 'reconfigure' && protocol.voters.canChange)
    for (const { id } of request.voters.map((voter) => cluster.node(voter))) cluster.addServer(id);
  requester.control(request, run, onResult);
}
