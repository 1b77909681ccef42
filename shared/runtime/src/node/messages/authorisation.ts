import {
  clientInstanceName,
  type InstanceName,
  type NodeId,
  type PermittedSender,
} from '@quorate/protocols/core';
import type { Frame } from '../../wire/index.js';
import type { RuntimeOptions } from '../options.js';
import type { RunSpec } from '../run-spec.js';

/**
 * The nodes that may send each kind of frame. For a protocol message, including one that accompanies a
 * snapshot, the protocol may restrict the senders further.
 */
const frameSenders: { readonly [Kind in Frame['kind']]: PermittedSender } = {
  message: 'participant',
  snapshotChunk: 'server',
  snapshotAck: 'participant',
  statementRequest: 'server',
  statements: 'server',
};

/**
 * Decides whether a node is allowed to send a given message in a protocol run. It trusts only the node id
 * that the link has authenticated, never the sender that a message names.
 */
export class SenderAuthorisation {
  private readonly spec: RunSpec;
  private readonly runtime: RuntimeOptions;

  constructor(spec: RunSpec, runtime: RuntimeOptions) {
    this.spec = spec;
    this.runtime = runtime;
  }

  permitsFrame(from: NodeId, { kind }: Frame): boolean {
    return this.is(from, frameSenders[kind]);
  }

  permitsMessage(from: NodeId, to: InstanceName, message: unknown): boolean {
    const { protocol, options } = this.spec;
    // A new client knows only the initial voters, so it depends on retired servers to find the current ones.
    const allowsRetired = to === clientInstanceName;
    if (!this.is(from, protocol.senderOf(message, options), allowsRetired)) return false;
    // A new co-host's request may arrive before the room document that appoints it. Its client retries.
    const requester = protocol.voters.changeRequestedBy?.(message) ?? null;
    return requester === null || (this.runtime.isAdministrator?.(requester) ?? true);
  }

  /** Whether the node has been removed from the room. */
  isRemoved(node: NodeId): boolean {
    return this.runtime.membershipOf?.(this.spec.run)?.removed.includes(node) ?? false;
  }

  /** Whether the node may send what is reserved for this kind of sender. */
  is(node: NodeId, sender: PermittedSender, allowsRetired = false): boolean {
    if (sender === 'nobody' || this.isRemoved(node)) return false;
    const { run, protocol, voters } = this.spec;
    const { servers = voters, retired = [], participants } = this.runtime.membershipOf?.(run) ?? {};
    if (participants?.includes(node) === false) return false;
    if (sender === 'participant') return true;
    if (retired.includes(node) && !allowsRetired) return false;
    return servers.includes(node) && (protocol.voters.canChange || voters.includes(node));
  }
}
