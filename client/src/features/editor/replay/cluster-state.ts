import { formatValue, type Recording, type StateField, type StepEvent } from '@quorate/shared/assignments';
import { listNodeIds, type NodeState } from '@quorate/shared/sdk';

export type ReplayedNode = {
  readonly id: string;
  status: 'running' | 'crashed' | 'scripted' | 'unknown';
  state: NodeState | null;
  readonly timers: Map<string, { readonly delayMs: number; readonly dueMs: number }>;
};

export type ClusterState = {
  readonly nodes: readonly ReplayedNode[];
  /** The nodes on one side of the network partition. Empty if the network is not partitioned. */
  readonly side: readonly string[];
};

/** Returns the state of the cluster after the event at `index`, as far as the recorded events show it. */
export function getClusterState({ spec, events, scriptedNodes }: Recording, index: number): ClusterState {
  const nodes = listNodeIds(spec.nodeCount).map(
    (id): ReplayedNode => ({
      id,
      status: scriptedNodes.includes(id) ? 'scripted' : 'unknown',
      state: null,
      timers: new Map(),
    }),
  );
  let side: readonly string[] = [];
  for (const event of events.slice(0, index + 1)) {
    if (event.kind === 'partition') side = event.side;
    if (event.kind === 'heal') side = [];
    const node = 'node' in event ? nodes.find(({ id }) => id === event.node) : undefined;
    if (node === undefined) continue;
    if (event.kind === 'step') applyStep(node, event);
    if (event.kind === 'crash') crash(node);
  }
  return { nodes, side };
}

function applyStep(node: ReplayedNode, { input, actions, after, timeMs }: StepEvent): void {
  if (after === null) return crash(node);
  node.status = 'running';
  node.state = after;
  if (input.kind === 'timer') node.timers.delete(input.name);
  for (const action of actions) {
    if (action.kind === 'clearTimer') node.timers.delete(action.name);
    if (action.kind === 'setTimer')
      node.timers.set(action.name, { delayMs: action.delayMs, dueMs: timeMs + action.delayMs });
  }
}

function crash(node: ReplayedNode): void {
  node.status = 'crashed';
  node.state &&= { durable: node.state.durable, volatile: {}, display: {} };
  node.timers.clear();
}

const shortValueLength = 60;

/** Reduces a change in a long array or object, such as a store, to the elements that changed. */
export function listChangedElements(field: StateField): StateField[] {
  const { name, before, after, hasChanged } = field;
  if (!hasChanged || !(before instanceof Object && after instanceof Object)) return [field];
  if ([before, after].every((value) => formatValue(value).length <= shortValueLength)) return [field];
  const [old, current] = [new Map(Object.entries(before)), new Map(Object.entries(after))];
  const changes = [...new Set([...old.keys(), ...current.keys()])]
    .filter((key) => JSON.stringify(old.get(key)) !== JSON.stringify(current.get(key)))
    .map((key) => ({
      name: Array.isArray(after) ? `${name}[${key}]` : `${name}.${key}`,
      before: old.get(key),
      after: current.get(key),
      hasChanged,
    }));
  return changes.length > 0 ? changes : [field];
}
