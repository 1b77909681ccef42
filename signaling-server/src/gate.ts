import { type Refusal, signalingVersion } from '@quorate/shared/wire';
import type { Reason } from './bounds/refusals.js';

/** The origin of a URL as browsers write it, or undefined for what is none. */
export function parseOrigin(text: string): string | undefined {
  if (!URL.canParse(text)) return undefined;
  const { protocol, origin } = new URL(text);
  return protocol === 'http:' || protocol === 'https:' ? origin : undefined;
}

/**
 * Why a browser page may not connect, or undefined if it may. WebSocket is not covered by CORS: without this check any page
 * on the web could use a class's server. A request without Origin comes from no browser and could claim what it likes.
 */
export function refuseOrigin(
  origin: string | undefined,
  host: string | undefined,
  allowed: readonly string[],
): Reason | undefined {
  if (origin === undefined) return undefined;
  const parsed = parseOrigin(origin);
  // Parsing drops a default port, which some proxies add. The scheme is the origin's, because a proxy may terminate TLS.
  const isOwn = parsed !== undefined && parseOrigin(`${new URL(parsed).protocol}//${host ?? ''}`) === parsed;
  if (isOwn || (parsed !== undefined && allowed.includes(parsed))) return undefined;
  const message =
    'This origin may not connect. Start the server with --origin to allow it. A reverse proxy must pass the Host header on.';
  return { code: 'foreign-origin', message, origin: parsed };
}

/** Why a handshake is refused, or undefined for a welcome. `auth` is whatever the other side sent. */
export function refuseVersion(auth: unknown): Refusal | undefined {
  const version = typeof auth === 'object' && auth !== null && 'version' in auth ? auth.version : undefined;
  if (version === signalingVersion) return undefined;
  return {
    code: 'version-mismatch',
    message: `This server speaks version ${signalingVersion} of the signaling protocol. Reload the page to get the same.`,
  };
}
