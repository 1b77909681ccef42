/** Returns this machine's wall-clock time in fractional ms since the Unix epoch. */
export function wallNowMs(): number {
  return performance.timeOrigin + performance.now();
}
