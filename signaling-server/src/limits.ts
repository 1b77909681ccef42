/** The server's resource limits. Each one can be overridden in the options of `createSignalingServer`. */
export type Limits = {
  /** Maximum number of non-empty rooms in the whole server cluster. */
  readonly roomsMax: number;
  /** Maximum number of members in one room, including watchers. */
  readonly membersMax: number;
  readonly connectionsMax: number;
  /**
   * How long an empty room is kept, so that its last member can reload the page without losing the room code.
   */
  readonly emptyRoomGraceMs: number;
  /** Rate limit of one connection, in points per window. A message costs 1 point, or 11 if it is refused. */
  readonly messagePointsMax: number;
  readonly messageWindowMs: number;
  /**
   * Maximum number of opened rooms and wrong room codes per window. Beyond the limit, a connection's attempts
   * are refused and an IP address's attempts are delayed.
   */
  readonly connectionAttemptsMax: number;
  readonly addressAttemptsMax: number;
  readonly attemptsWindowMs: number;
  /**
   * Delay for each attempt from an IP address that is over its limit. It must stay below the client's request
   * timeout of 8 seconds.
   */
  readonly slowAttemptMs: number;
  /** Maximum number of refusals per IP address and window that are logged as warnings. */
  readonly refusalLinesMax: number;
  readonly refusalLinesWindowMs: number;
  /**
   * Maximum relay rates in bytes per second, for one tab, one room and the whole server. Each packet counts
   * as its size plus 2 KiB.
   */
  readonly relayTabRateMax: number;
  readonly relayRoomRateMax: number;
  readonly relayRateMax: number;
  /**
   * Maximum number of bytes queued for one slow connection, and for all connections together. Beyond these
   * limits, signals are refused and relay packets are dropped.
   */
  readonly waitingBytesMax: number;
  readonly waitingBytesInAllMax: number;
  /**
   * Maximum number of bytes from one sender that may be queued for one member, enough for a few relay
   * windows. It prevents one sender from filling a member's whole queue.
   */
  readonly waitingBytesOfOneMax: number;
  /**
   * How long TURN credentials are valid for new links. Members receive fresh credentials after a third of
   * this time.
   */
  readonly turnCredentialsLifeMs: number;
};

const mebibyte = 1024 * 1024;

/**
 * The default limits. When every other member requests a link at once, a voter sends each one a session
 * description and about ten ICE candidates. That is 2,800 messages in the largest possible room (256
 * members), and the message limit allows twice as many.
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

/** A connection is closed when it exceeds its message rate limit by this factor. */
export const floodFactor = 5;

/**
 * Extra rate-limit points charged for a refused message, so that a client that sends invalid messages is
 * throttled about ten times sooner.
 */
export const refusalCost = 10;

/** Maximum number of unanswered messages on a connection that has not joined a room. */
export const waitingMessagesMax = 32;

/**
 * Maximum total length of the signal data in the unanswered messages of a connection that has not joined a
 * room.
 */
export const waitingSignalsLengthMax = 128 * 1024;
