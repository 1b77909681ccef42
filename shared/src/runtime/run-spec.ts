import {
  type AnyProtocol,
  assert,
  type InstanceName,
  type NodeId,
  type ProtocolInstance,
  type RunId,
} from '../core/index.js';
import { decodeFrame } from '../wire/index.js';

/**
 * The current participants of a run. Membership comes from outside the protocol: in a live room, from the
 * signed room document.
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
  /** True if only the servers take part in the run. If false, any other node in the room may be a client. */
  readonly isGroup: boolean;
  /** Nodes that have been removed from the room, servers included. */
  readonly removed: readonly NodeId[];
};

/** Describes a run on one node: the protocol, its initial voters, and the instances that this node runs. */
export type RunSpec = {
  readonly run: RunId;
  readonly protocol: AnyProtocol;
  readonly voters: readonly NodeId[];
  /** The result of `protocol.parseOptions`. */
  readonly options: unknown;
  readonly instances: readonly InstanceName[];
};

/** Returns the definition of an instance. Throws if the protocol lacks it, or an instance that it uses. */
export function getInstanceDefinition(
  { instances }: AnyProtocol,
  name: InstanceName,
): ProtocolInstance<unknown, unknown, unknown> {
  const definition = instances[name];
  assert(definition !== undefined, `this protocol has an instance ${name}`);
  for (const below of Object.keys(definition.uses ?? {}))
    assert(instances[below] !== undefined, `this protocol has the instance ${below}, which ${name} uses`);
  return definition;
}

/** Parses the message in a frame that was delivered to this instance earlier. */
export function parseFrameMessage(protocol: AnyProtocol, name: InstanceName, bytes: Uint8Array): unknown {
  const frame = decodeFrame(bytes);
  assert(frame.kind === 'message', 'a delivered frame is a message frame');
  return protocol.parseMessage(frame.body, name);
}
