/**
 * Returns the tag for one case of a check that repeats over a long list, such as every lesson. The full suite runs the
 * representative cases, and `npm run test:sweep` runs all of them. Make a case representative once it has failed.
 */
export function fullOrSweep(isRepresentative: boolean): string {
  return isRepresentative ? '@full @sweep' : '@sweep';
}
