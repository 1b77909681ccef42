import type { InstanceName, NodeId } from './ids.js';

/**
 * A signed statement that any node can verify, even when it is relayed. A Process creates it with `signature:
 * null`. The sending runtime signs the room, run, `instance`, `statement` (the type name) and `body`. The
 * receiving runtime verifies all signatures, including nested ones, before `deliver`. The signer may differ
 * from the sender, so the protocol must check that the signer is the expected one.
 */
export type Signed<Body> = {
  readonly signer: NodeId;
  /**
   * The name of the process on the signing node that made the statement. It prevents a statement by a node's
   * client from passing as one by its server.
   */
  readonly instance: InstanceName;
  readonly statement: string;
  readonly body: Body;
  readonly signature: Uint8Array | null;
};
