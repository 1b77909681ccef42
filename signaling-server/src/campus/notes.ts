import type { MemberLeft } from '@quorate/shared/wire';
import type { Claim } from '../rooms/rooms.js';

type Between = { readonly code: string; readonly from: string; readonly to: string };

/**
 * A signal or relay packet from one room member to another. Signal data is carried as JSON text, because
 * MessagePack rejects some keys that JSON allows.
 */
export type Mail =
  | (Between & { readonly kind: 'signal'; readonly generation: number; readonly json: string })
  | (Between & { readonly kind: 'packet'; readonly packet: Uint8Array });

/**
 * A message that a server broadcasts to the other servers. Different releases run side by side during an
 * upgrade, so add new kinds and fields but never change existing ones.
 */
export type Note =
  | { readonly kind: 'mail'; readonly server: string; readonly mail: Mail }
  | { readonly kind: 'sat'; readonly claim: Claim }
  | ({ readonly kind: 'stood'; readonly code: string } & MemberLeft)
  /** The full list of memberships on the sending server. */
  | { readonly kind: 'seats'; readonly claims: readonly Claim[] };

/** This server's interface to the other signaling servers that share its rooms. */
export type Campus = {
  /** Broadcasts a message to all other servers. Delivery is in order and at most once. */
  tell(note: Note): void;
  /**
   * Whether Redis is unreachable or congested, in which case signals and packets for other servers should be
   * refused.
   */
  readonly isBusy: boolean;
  /**
   * Resolves to true once this server has all the state that the other servers had at the time of the call,
   * or to false if that cannot be confirmed.
   */
  catchUp(): Promise<boolean>;
  /** Number of reachable servers, including this one. */
  readonly serverCount: number;
  /** Whether the connection to Redis is down. */
  readonly isCutOff: boolean;
  close(): void;
};

/** The no-op cluster of a server that runs without Redis. */
export const alone: Campus = {
  tell: () => undefined,
  isBusy: false,
  catchUp: () => Promise.resolve(true),
  serverCount: 1,
  isCutOff: false,
  close: () => undefined,
};
