/**
 * Names of the errors that reject invalid input. Any other error indicates a bug, even if a boundary catches
 * it.
 */
const validationErrorNames: ReadonlySet<string> = new Set([
  'WireError',
  'MessageError',
  'DetectorMessageError',
  'ValiError',
]);

export function isValidationError(error: unknown): boolean {
  return error instanceof Error && validationErrorNames.has(error.name);
}
