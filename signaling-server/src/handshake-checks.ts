import { type Refusal, signalingVersion } from '@quorate/runtime/wire';
import type { RefusalReason } from './bounds/logs.js';

/** Returns the normalised origin of an HTTP or HTTPS URL, or undefined if `text` is not such a URL. */
export function parseOrigin(text: string): string | undefined {
  if (!URL.canParse(text)) return undefined;
  const { protocol, origin } = new URL(text);
  return protocol === 'http:' || protocol === 'https:' ? origin : undefined;
}

/**
 * Returns the reason to reject a page's origin, or undefined if the origin is allowed.
 *
 * CORS does not apply to WebSockets, so without this check any website could use the server. Requests without
 * an Origin header are allowed, because a same-origin GET has none. Another site can send such a request, but
 * cannot read the session id in the response.
 */
export function checkOrigin(
  origin: string | undefined,
  host: string | undefined,
  allowed: readonly string[],
): RefusalReason | undefined {
  if (origin === undefined) return undefined;
  const parsed = parseOrigin(origin);
  // Parsing drops a default port, which some proxies add. The scheme is the origin's, because a proxy may terminate TLS.
  const isOwn = parsed !== undefined && parseOrigin(`${new URL(parsed).protocol}//${host ?? ''}`) === parsed;
  if (isOwn || (parsed !== undefined && allowed.includes(parsed))) return undefined;
  const message =
    'This origin is not allowed. Start the server with --origin to allow it. A reverse proxy must forward the Host header.';
  return { code: 'foreign-origin', message, origin: parsed };
}

/**
 * Returns a refusal if the client uses another version of the signaling protocol, and otherwise undefined.
 * `auth` is the unvalidated handshake payload.
 */
export function checkProtocolVersion(auth: unknown): Refusal | undefined {
  const version = typeof auth === 'object' && auth !== null && 'version' in auth ? auth.version : undefined;
  if (version === signalingVersion) return undefined;
  return {
    code: 'version-mismatch',
    message: `This server uses version ${signalingVersion} of the signaling protocol. Reload the page to update it.`,
  };
}
