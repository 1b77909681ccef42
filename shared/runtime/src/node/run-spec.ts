import {
  assert,
  type InstanceName,
  type NodeId,
  type ProtocolInstance,
  type Removal,
  type RunId,
} from '@quorate/protocols/core';
import type { RunnableProtocol } from '../faults/index.js';
import type { Situation } from '../situation/index.js';

/**
 * The nodes that currently take part in a run. This is decided outside the protocol, by the host of the room.
 */
export type Membership = {
  /**
   * The nodes that run a server process: the initial voters, and every node that has since started one in
   * order to become a voter.
   */
  readonly servers: readonly NodeId[];
  /**
   * Servers that have lost their vote, or never obtained it. They may still redirect clients, but other
   * servers ignore them.
   */
  readonly retired?: readonly NodeId[];
  /** Set if this node's own server has lost its vote at some time, or may have. */
  readonly removal?: Removal;
  /** The only nodes that take part, as servers or as clients. If null, any node in the room may be a client. */
  readonly participants: readonly NodeId[] | null;
  /** Nodes that have been removed from the room, servers included. */
  readonly removed: readonly NodeId[];
  /** Nodes that share the rate limits of the member who runs them. */
  readonly spares?: readonly { readonly node: NodeId; readonly holder: NodeId }[];
};

/**
 * Describes what one node needs to start a protocol run: the protocol, its initial voters, and the processes
 * that this node runs.
 */
export type RunSpec = {
  readonly run: RunId;
  readonly protocol: RunnableProtocol;
  readonly voters: readonly NodeId[];
  /** The result of `protocol.parseOptions`. */
  readonly options: unknown;
  readonly instances: readonly InstanceName[];
  /** The state from which the run starts. Each of `voters` plays the line at its position. */
  readonly situation?: Situation | undefined;
  /** Whether someone has restarted this node, if the situation has it crashed. By default, every later start is a restart. */
  readonly isRestarted?: boolean | undefined;
  /** How often this node has been restarted with an empty disk in this run. Raising it erases the node's data of the run. */
  readonly diskLosses?: number | undefined;
};

/**
 * Returns the definition of the protocol's process with this name. Throws if the protocol does not define it,
 * or a process that it depends on.
 */
export function getProcessDefinition(
  { instances }: RunnableProtocol,
  name: InstanceName,
): ProtocolInstance<unknown, unknown, unknown> {
  const definition = instances[name];
  assert(definition !== undefined, `this protocol has an instance ${name}`);
  for (const below of definition.detectors ?? [])
    assert(instances[below] !== undefined, `this protocol has the instance ${below}, which ${name} uses`);
  return definition;
}

/** Returns the servers that take part in a run now. `RunSpec.voters` lists only the initial ones. */
export function listCurrentServers(
  { protocol, voters }: RunSpec,
  membership?: Membership | null,
): readonly NodeId[] {
  if (!protocol.voters.canChange || !membership) return voters;
  return membership.servers.filter((node) => !membership.retired?.includes(node));
}

/** Returns whether each command has a log entry of its own, as it does by default. */
export function isUnbatched({ options }: RunSpec): boolean {
  return (
    typeof options === 'object' &&
    options !== null &&
    'oneEntryPerCommand' in options &&
    options.oneEntryPerCommand === true
  );
}
