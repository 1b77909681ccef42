/**
 * Thrown when an internal assertion fails. The runtime crashes the node, and the simulator reports the seed.
 */
export class AssertionFailed extends Error {
  override readonly name = 'AssertionFailed';
}

/** Throws `AssertionFailed` unless `condition` is true. `message` states the condition that must hold. */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new AssertionFailed(message);
}

/** Marks an unreachable branch. The call stops compiling when a new member of the union is not handled. */
export function unreachable(value: never): never {
  throw new AssertionFailed(`unreachable: ${JSON.stringify(value)}`);
}
