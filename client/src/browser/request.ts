/** Thrown when a browser API that the page needs rejects a request or does not respond. */
export class BrowserError extends Error {
  override readonly name = 'BrowserError';
  readonly code: 'browser-refused' | 'browser-timeout';

  constructor(code: BrowserError['code'], cause?: unknown) {
    super(
      code === 'browser-refused'
        ? `This browser denied access to a feature that the node needs: ${cause instanceof Error ? cause.message : String(cause)}`
        : 'The browser did not respond.',
      { cause },
    );
    this.code = code;
  }
}

const defaultTimeoutMs = 10_000;

/**
 * Rejects with `browser-timeout` unless the promise settles in time. Use it only where there is a fallback:
 * on a busy device any request can take this long and still succeed.
 */
export function withTimeout<Result>(promise: Promise<Result>, timeoutMs = defaultTimeoutMs): Promise<Result> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new BrowserError('browser-timeout')), timeoutMs);
    promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/**
 * Makes an idempotent request and retries it once if it fails, as requests do on a phone that wakes up. There
 * is no timeout. Calls `onFailure` after each failed attempt, and throws `BrowserError` after the second.
 */
export async function retryOnce<Result>(
  request: () => Promise<Result>,
  onFailure: () => void = () => undefined,
): Promise<Result> {
  try {
    return await request();
  } catch (cause) {
    onFailure();
    if (cause instanceof BrowserError) throw cause;
  }
  try {
    return await request();
  } catch (cause) {
    onFailure();
    throw cause instanceof BrowserError ? cause : new BrowserError('browser-refused', cause);
  }
}
