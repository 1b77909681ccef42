/**
 * Names of the errors that reject invalid input. Any other error indicates a bug, even if a boundary catches
 * it.
 */
const refusals: ReadonlySet<string> = new Set([
  'WireError',
  'MessageError',
  'DetectorMessageError',
  'ValiError',
]);

export function isRefusal(error: unknown): boolean {
  return error instanceof Error && refusals.has(error.name);
}
