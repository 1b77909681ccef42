import { assert } from './assert.js';
import type { InstanceName, NodeId } from './ids.js';
import type { Process } from './process.js';

/**
 * Name of the instance that orders commands and applies them to the store. Invariant checkers and views
 * observe it.
 */
export const serverInstanceName: InstanceName = 'server';
/**
 * Name of the instance that handles the local user's requests. If a protocol has no client, its server
 * handles them.
 */
export const clientInstanceName: InstanceName = 'client';

/** The output of a failure detector: it now suspects a node, or trusts it again. */
export type SuspicionChange = { readonly type: 'suspect' | 'trust'; readonly node: NodeId };

/**
 * The output of a lower-layer process, such as a failure detector, converted to an input event for the
 * process above it. The runtime adds the timestamp.
 */
export type LowerLayerEvent =
  | SuspicionChange
  | { readonly type: 'indicated'; readonly from: InstanceName; readonly output: unknown };

/** Describes one Process of a protocol: the nodes on which it runs and the instances on which it depends. */
export type ProtocolInstance<State, Message, Options> = {
  readonly process: Process<State, Message, Options>;
  /**
   * The nodes that run this process: `servers` means the current and prospective voters, and `all` means
   * every node.
   */
  readonly runsAt: 'servers' | 'all';
  /**
   * The local instances that this one depends on, each with a function that converts its outputs to events,
   * such as `toSuspicionEvent` or `toIndicatedEvent`. This instance receives only outputs emitted after its
   * own `start`.
   */
  readonly uses?: {
    readonly [below: InstanceName]: (output: unknown, from: InstanceName) => LowerLayerEvent;
  };
};

/**
 * A protocol's Processes by name. The names `server` and `client` are fixed, and the protocol names any
 * others. Broadcast protocols have no client, because each node's own server handles its user's requests.
 */
export type ProtocolInstances<State, ClientState, Message, Options> = {
  readonly server: ProtocolInstance<State, Message, Options>;
  readonly client?: ProtocolInstance<ClientState, Message, Options>;
  readonly [name: InstanceName]: ProtocolInstance<unknown, Message, Options>;
};

/** Maps each instance name of a protocol to the nodes on which the instance runs. */
export type InstancePlacement = {
  readonly [name: InstanceName]: Pick<ProtocolInstance<unknown, unknown, unknown>, 'runsAt'>;
};

/** Converts a failure detector's output to a `suspect` or `trust` event. */
export function toSuspicionEvent(output: unknown): LowerLayerEvent {
  assert(isSuspicion(output), 'a failure detector outputs only suspect or trust indications');
  return { type: output.type, node: output.node };
}

/** Wraps an output, such as a delivered broadcast, in an `indicated` event without changing it. */
export function toIndicatedEvent(output: unknown, from: InstanceName): LowerLayerEvent {
  return { type: 'indicated', from, output };
}

/**
 * Returns the names of the instances that run on a server node or a non-server node, in the protocol's order.
 */
export function getInstanceNamesForNode(
  { instances }: { readonly instances: InstancePlacement },
  isServer: boolean,
): InstanceName[] {
  return Object.keys(instances).filter((name) => isServer || instances[name]?.runsAt === 'all');
}

function isSuspicion(output: unknown): output is SuspicionChange {
  if (typeof output !== 'object' || output === null || !('type' in output && 'node' in output)) return false;
  return (output.type === 'suspect' || output.type === 'trust') && typeof output.node === 'string';
}
