import type { InstanceName, NodeId } from './ids.js';
import type { Process } from './process.js';
import { assert } from './util/assert.js';

/** Name of a protocol's main process on each node, which orders commands and applies them to the store. */
export const serverInstanceName: InstanceName = 'server';
/**
 * Name of the process that handles requests from a node's own user. If a protocol has no such process, its
 * `server` process handles them.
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

/** Describes one of a protocol's processes: which nodes run it, and which other processes it depends on. */
export type ProtocolInstance<State, Message, Options> = {
  readonly process: Process<State, Message, Options>;
  /**
   * The nodes that run this process: `servers` means the current and prospective voters, and `all` means
   * every node.
   */
  readonly runsAt: 'servers' | 'all';
  /**
   * The lower-layer processes on the same node that this process depends on, by name. Each entry is a
   * function that converts that layer's output into an event for this process. Outputs from before this
   * process's `start` event are not delivered.
   */
  readonly uses?: {
    readonly [below: InstanceName]: (output: unknown, from: InstanceName) => LowerLayerEvent;
  };
};

/**
 * The processes that make up a protocol, by name. Every protocol has a `server`. It may also have a `client`
 * and helper processes, such as a failure detector.
 */
export type ProtocolInstances<State, ClientState, Message, Options> = {
  readonly server: ProtocolInstance<State, Message, Options>;
  readonly client?: ProtocolInstance<ClientState, Message, Options>;
  readonly [name: InstanceName]: ProtocolInstance<unknown, Message, Options>;
};

/** Specifies which nodes run each of a protocol's processes, by process name. */
export type ProcessPlacement = {
  readonly [name: InstanceName]: Pick<ProtocolInstance<unknown, unknown, unknown>, 'runsAt'>;
};

/** Converts a failure detector's output to a `suspect` or `trust` event. */
export function toSuspicionEvent(output: unknown): LowerLayerEvent {
  assert(isSuspicion(output), 'a failure detector outputs only suspect or trust indications');
  return { type: output.type, node: output.node };
}

/**
 * Wraps a lower layer's output, such as a delivered broadcast, in an `indicated` event for the process above
 * it.
 */
export function toLowerLayerOutputEvent(output: unknown, from: InstanceName): LowerLayerEvent {
  return { type: 'indicated', from, output };
}

/**
 * Returns the names of the protocol's processes that a node must run, depending on whether the node is a
 * server.
 */
export function getProcessNamesForNode(
  { instances }: { readonly instances: ProcessPlacement },
  isServer: boolean,
): InstanceName[] {
  return Object.keys(instances).filter((name) => isServer || instances[name]?.runsAt === 'all');
}

function isSuspicion(output: unknown): output is SuspicionChange {
  if (typeof output !== 'object' || output === null || !('type' in output && 'node' in output)) return false;
  return (output.type === 'suspect' || output.type === 'trust') && typeof output.node === 'string';
}
