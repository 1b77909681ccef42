/** `json` is null if the body is not JSON. */
type JsonResponse = { readonly status: number; readonly json: unknown };

/**
 * Fetches a URL and parses the response as JSON. Resolves to null if the request fails. Requests to a machine that
 * is switched off hang instead of failing, so they need a timeout.
 */
export async function fetchJson(url: URL, timeoutMs = 8_000): Promise<JsonResponse | null> {
  try {
    const response = await fetch(url, { cache: 'no-store', signal: AbortSignal.timeout(timeoutMs) });
    return { status: response.status, json: parseJsonOrNull(await response.text()) };
  } catch (cause) {
    console.warn(`${url.origin} did not respond:`, cause);
    return null;
  }
}

function parseJsonOrNull(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
