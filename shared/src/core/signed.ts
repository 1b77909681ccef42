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
   * The signer's Process that made the statement. It prevents a client's statement from passing as that of
   * the server on the same node.
   */
  readonly instance: InstanceName;
  readonly statement: string;
  readonly body: Body;
  readonly signature: Uint8Array | null;
};
