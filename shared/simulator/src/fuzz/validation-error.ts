/**
 * Names of the error classes that are thrown to reject invalid input. Any other error during fuzzing
 * indicates a bug, even if a caller would catch it.
 */
const validationErrorNames: ReadonlySet<string> = new Set([
  'WireError',
  'InvalidMessageError',
  'DetectorMessageError',
  'ValiError',
]);

export function isValidationError(error: unknown): boolean {
  return error instanceof Error && validationErrorNames.has(error.name);
}
