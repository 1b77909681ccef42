import type { Logger } from 'pino';

const intervalMs = 10_000;

/**
 * Returns a function that logs errors that clients can cause at will, such as a full file table or a forged
 * UDP source address. It writes at most one line every ten seconds, with the total number of errors so far.
 */
export function createThrottledErrorLog(log: Logger, message: string): (error: unknown) => void {
  let total = 0;
  let nextLineAtMs = 0;
  return (error) => {
    total += 1;
    if (performance.now() < nextLineAtMs) return;
    nextLineAtMs = performance.now() + intervalMs;
    // The message of a system error can contain a client's address, which must not be logged.
    const details =
      error instanceof Error && 'syscall' in error && 'code' in error
        ? { code: error.code, syscall: error.syscall }
        : { err: error };
    log.error({ ...details, total }, message);
  };
}
