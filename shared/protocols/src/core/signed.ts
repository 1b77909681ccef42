import type { InstanceName, NodeId } from './ids.js';

/**
 * A signed part of a message, which any node can verify even after it has been relayed. A process creates it
 * with `signature: null`, and the runtime signs it on sending and verifies it on receipt. The signature
 * covers `body`, its type name (`statement`), `instance`, the room and the run. The protocol must still check
 * that the signer is the expected node.
 */
export type Signed<Body> = {
  readonly signer: NodeId;
  /**
   * The name of the signing process, such as `server` or `client`. It is signed too, so that a client's
   * signature cannot pass for that of the server on the same node.
   */
  readonly instance: InstanceName;
  readonly statement: string;
  readonly body: Body;
  readonly signature: Uint8Array | null;
};
