/**
 * A priority class for frames. `control` carries the control plane, `protocol` the data plane, and `bulk`
 * telemetry and snapshots. Frames within a lane arrive in order. `control` is sent before `protocol`; `bulk`
 * has its own data channel and blocks neither.
 */
export type Lane = 'control' | 'protocol' | 'bulk';

/** The names of a link's two data channels. */
export type ChannelName = 'main' | 'bulk';

export const violationCodes = [
  'wrong-version',
  'malformed',
  'oversized',
  'unexpected-lane',
  'out-of-sequence',
  'not-binary',
  'bad-signal',
  'too-often',
] as const;
export type ViolationCode = (typeof violationCodes)[number];

/** A violation of the link protocol by a peer. The error message says what the sender must do instead. */
export class MeshViolation extends Error {
  override readonly name = 'MeshViolation';
  readonly code: ViolationCode;

  constructor(code: ViolationCode, message: string) {
    super(message);
    this.code = code;
  }
}
