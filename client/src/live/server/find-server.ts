import { type ServerConfig, ServerConfigSchema, signalingVersion } from '@quorate/shared/wire';
import * as v from 'valibot';
import { QuorateError } from '../../api/error.js';

/** The signaling server of a page. */
export type Server = {
  /** Base URL, with a trailing slash: `https://school.example/quorate/`. */
  readonly url: string;
  /** Null if the server has not responded. */
  readonly config: ServerConfig | null;
};

/** The `config.json` of a static copy of the page. */
const CopyConfigSchema = v.object({ server: v.string() });

/** Requests to a machine that is switched off are not refused, so they need a timeout. */
const defaultTimeoutMs = 8_000;

/** Returns an http or https URL with a trailing slash and without query, or null for any other text. */
function parseBaseUrl(text: string): string | null {
  try {
    const { protocol, origin, pathname } = new URL(text);
    return protocol === 'http:' || protocol === 'https:' ? origin + pathname.replace(/\/?$/, '/') : null;
  } catch {
    return null;
  }
}

/** Resolves to null if the request fails. `json` is null if the body is not JSON. */
async function fetchJson(
  url: URL,
  timeoutMs = defaultTimeoutMs,
): Promise<{ readonly status: number; readonly json: unknown } | null> {
  try {
    const response = await fetch(url, { cache: 'no-store', signal: AbortSignal.timeout(timeoutMs) });
    const text = await response.text();
    const json = v.safeParse(v.pipe(v.string(), v.parseJson()), text);
    return { status: response.status, json: json.success ? json.output : null };
  } catch (cause) {
    console.warn(`${url.origin} does not answer:`, cause);
    return null;
  }
}

function parseConfig(json: unknown): ServerConfig | null {
  const config = v.safeParse(ServerConfigSchema, json);
  return config.success ? config.output : null;
}

/** Fetches the configuration of the server at this base URL. Resolves to null if there is none. */
export async function fetchConfig(url: string): Promise<ServerConfig | null> {
  return parseConfig((await fetchJson(new URL('config.json', url)))?.json);
}

/** Checks that a static copy can use the server that it names. */
async function checkRemoteServer(url: string): Promise<Server> {
  if (location.protocol === 'https:' && url.startsWith('http:'))
    throw new QuorateError('no-server', `A page that came by https can’t use ${url}: it needs https, too.`);
  const response = await fetchJson(new URL('config.json', url));
  if (response?.status === 403)
    throw new QuorateError('no-server', `${url} has to be started with --origin ${location.origin}.`);
  const config = parseConfig(response?.json);
  if (config !== null && config.version !== signalingVersion)
    throw new QuorateError('no-server', `${url} runs another version of Quorate: copy its page again.`);
  return { url, config };
}

/**
 * Finds this page's server from the `config.json` in the client's folder. A signaling server generates that file itself; in a
 * static copy it names a server. Rejects if a copy is misconfigured, but not if the server is offline.
 */
export async function findServer(
  folder = new URL('.', location.href),
  timeoutMs = defaultTimeoutMs,
): Promise<Server> {
  const file = new URL('config.json', folder);
  const response = await fetchJson(file, timeoutMs);
  if (response === null || response.status >= 500) return { url: folder.href, config: null };
  const config = parseConfig(response.json);
  if (config !== null) return { url: folder.href, config };
  const url = v.is(CopyConfigSchema, response.json) ? parseBaseUrl(response.json.server) : null;
  if (url === null)
    throw new QuorateError('no-server', `${file} has to say {"server": "https://quorate.school.example"}.`);
  return checkRemoteServer(url);
}
