/** The cause that a runtime reports to `onFailure` when a user's program has stopped its node. */
export class ProgramFailure extends Error {
  override readonly name = 'ProgramFailure';
}
