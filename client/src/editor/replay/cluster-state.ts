import type { Recording, StepEvent } from '@quorate/grader/assignments';
import { listNodeIds, type NodeState } from '@quorate/grader/sdk';
import { clipText } from '@quorate/protocols/core';

export type ReplayedNode = {
  readonly id: string;
  status: 'running' | 'crashed' | 'scripted' | 'unknown';
  state: NodeState | null;
  /** The latest value that the node has output. */
  value?: string | undefined;
  /** The highest log index that the node has output as committed since its latest start. */
  commitIndex: number;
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
      commitIndex: 0,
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
    if (action.kind === 'output') {
      node.value = findField(action.output, 'value') ?? node.value;
      if (action.output.type === 'committed')
        node.commitIndex = Math.max(node.commitIndex, Number(findField(action.output, 'index')) || 0);
    }
    if (action.kind === 'clearTimer') node.timers.delete(action.name);
    if (action.kind === 'setTimer')
      node.timers.set(action.name, { delayMs: action.delayMs, dueMs: timeMs + action.delayMs });
  }
}

function crash(node: ReplayedNode): void {
  node.status = 'crashed';
  node.state &&= { durable: node.state.durable, volatile: {}, display: {} };
  node.commitIndex = 0;
  node.timers.clear();
}

const maxFieldLength = 40;

/** Returns a string or number with this name in a program's data, which may be nested `depth` levels deep. */
export function findField(data: unknown, name: string, depth = 3): string | undefined {
  if (typeof data !== 'object' || data === null || depth < 0) return undefined;
  const own: unknown = Reflect.get(data, name);
  if (typeof own === 'string' || typeof own === 'number') return clipText(`${own}`, maxFieldLength);
  for (const part of Object.values(data).reverse()) {
    const found = findField(part, name, depth - 1);
    if (found !== undefined) return found;
  }
  return undefined;
}
