/** The server's bounds; every one can be given to `createSignalingServer`. */
export type Limits = {
  /** Rooms with members, at all servers together. All else is of one server. */
  readonly roomsMax: number;
  /** Members of one room, watchers included. */
  readonly membersMax: number;
  readonly connectionsMax: number;
  /** An empty room keeps its code for this long, so that a reload does not lose it. */
  readonly emptyRoomGraceMs: number;
  /** Messages of one connection in each window; a refused one counts for eleven. */
  readonly messagePointsMax: number;
  readonly messageWindowMs: number;
  /** Rooms opened and codes missed in each window, beyond which a connection is refused, and an IP address is slowed down. */
  readonly connectionAttemptsMax: number;
  readonly addressAttemptsMax: number;
  readonly attemptsWindowMs: number;
  /** How long each attempt of such an address waits. A tab waits 8 seconds for its answer. */
  readonly slowAttemptMs: number;
  /** Refusals of one IP address that are logged as warnings in each window. */
  readonly refusalLinesMax: number;
  readonly refusalLinesWindowMs: number;
  /** Bytes a second into the relay from one tab, one room and all rooms. Each packet counts for 2 KiB more than it has. */
  readonly relayTabRateMax: number;
  readonly relayRoomRateMax: number;
  readonly relayRateMax: number;
  /** What may wait for a member whose network stalls, and for all such, before signals are refused and packets dropped. */
  readonly waitingBytesMax: number;
  readonly waitingBytesInAllMax: number;
  /** One sender's share of what waits for a member: some windows of the relay. Without it one classmate could shut all others out. */
  readonly waitingBytesOfOneMax: number;
  /** TURN credentials make new links for so long; members get the next after a third of it. */
  readonly turnCredentialsLifeMs: number;
};

const mebibyte = 1024 * 1024;

/**
 * A voter whom all others of a room ask for a link at once answers each with a description and about ten candidates: 2,800
 * messages in the largest room that the wire can list (256). The defaults leave room for twice that.
 */
export const defaultLimits: Limits = {
  roomsMax: 5000,
  membersMax: 128,
  connectionsMax: 10_000,
  emptyRoomGraceMs: 60_000,
  messagePointsMax: 6000,
  messageWindowMs: 10_000,
  connectionAttemptsMax: 20,
  addressAttemptsMax: 600,
  attemptsWindowMs: 60_000,
  slowAttemptMs: 3000,
  refusalLinesMax: 60,
  refusalLinesWindowMs: 60_000,
  relayTabRateMax: 12 * mebibyte,
  relayRoomRateMax: 32 * mebibyte,
  relayRateMax: 64 * mebibyte,
  waitingBytesMax: 2 * mebibyte,
  waitingBytesInAllMax: 128 * mebibyte,
  waitingBytesOfOneMax: mebibyte / 4,
  turnCredentialsLifeMs: 3_600_000,
};

/** A connection that goes on at this many times its limit is dropped. */
export const floodFactor = 5;

/** The price of a refused message beyond its own point: it takes a tenth as many to be slowed down. */
export const refusalCost = 10;

/** Messages that a connection without a seat may send before the first of them is answered. */
export const waitingMessagesMax = 32;

/** Maximum total length of the signal data in those messages. */
export const waitingSignalsLengthMax = 128 * 1024;
