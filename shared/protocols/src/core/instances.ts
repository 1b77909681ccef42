import type { InstanceName, NodeId } from './ids.js';
import type { Process } from './process.js';

/** Name of a protocol's main process on each node, which orders commands and applies them to the store. */
export const serverInstanceName: InstanceName = 'server';
/**
 * Name of the process that handles requests from a node's own user. If a protocol has no such process, its
 * `server` process handles them.
 */
export const clientInstanceName: InstanceName = 'client';

/** The output of a failure detector: it now suspects a node, or trusts it again. */
export type SuspicionChange = { readonly type: 'suspect' | 'trust'; readonly node: NodeId };

/** Describes one of a protocol's processes: which nodes run it, and which other processes it depends on. */
export type ProtocolInstance<State, Message, Options> = {
  readonly process: Process<State, Message, Options>;
  /**
   * The nodes that run this process: `servers` means the current and prospective voters, and `all` means
   * every node.
   */
  readonly runsAt: 'servers' | 'all';
  /** The failure detectors on the same node whose output this process receives as `suspect` and `trust` events. */
  readonly detectors?: readonly InstanceName[];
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
