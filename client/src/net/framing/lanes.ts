/**
 * A priority class for frames. `control` carries room management messages, `protocol` the consensus
 * protocol's messages, and `bulk` telemetry and snapshots. Frames within a lane arrive in order. `control` is
 * sent before `protocol`; `bulk` has its own data channel and blocks neither.
 */
export type FrameLane = 'control' | 'protocol' | 'bulk';

/** The names of a link's two data channels. */
export type ChannelName = 'main' | 'bulk';

export const linkViolationCodes = [
  'wrong-version',
  'malformed',
  'oversized',
  'unexpected-lane',
  'out-of-sequence',
  'not-binary',
  'bad-signal',
  'too-often',
] as const;
export type LinkViolationCode = (typeof linkViolationCodes)[number];

/** A violation of the link protocol by a peer. The error message says what the sender must do instead. */
export class PeerProtocolViolation extends Error {
  override readonly name = 'PeerProtocolViolation';
  readonly code: LinkViolationCode;

  constructor(code: LinkViolationCode, message: string) {
    super(message);
    this.code = code;
  }
}
