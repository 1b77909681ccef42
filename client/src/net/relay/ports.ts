/** Sends packets to other tabs and receives theirs, through the signaling server or other tabs. Any packet may be lost. */
export type RelayPacketTransport = {
  readonly self: string;
  send(to: string, packet: Uint8Array<ArrayBuffer>): void;
  /**
   * Registers the packet handler. `from` is not authenticated. The handler calls `onAuthentic`, before it replies,
   * if the packet proves to be a new one from that tab.
   */
  onPacket(handler: (from: string, packet: Uint8Array, onAuthentic?: () => void) => void): void;
  /**
   * Registers a handler for when the path to one peer, or by default to all, is restored. The most recent
   * packets may not have arrived.
   */
  onReconnect(handler: (peer?: string) => void): void;
  /** Reports that an acknowledgement from the peer is overdue, for the `count`th time in a row. */
  reportTimeout?(peer: string, count: number): void;
};

/** The pages' X25519 public keys, in hexadecimal. The directory must authenticate them. */
export type SignalKeyDirectory = {
  publish(ownKey: string): void;
  keyOf(peer: string): string | undefined;
};

/** An ephemeral X25519 key pair (RFC 7748) for one connection, or for one page's signals. */
export type EphemeralKeyPair = {
  /** The public key, 32 bytes. */
  readonly publicKey: Uint8Array;
  /**
   * Calls `done` with the secret shared with the owner of `otherKey`, or with null if that key is invalid.
   */
  agree(otherKey: Uint8Array, done: (secret: Uint8Array | null) => void): void;
};

/** Generates a key pair asynchronously and calls `done` with it, or with null if the browser fails. */
export type EphemeralKeyPairFactory = (done: (share: EphemeralKeyPair | null) => void) => void;
