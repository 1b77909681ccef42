import { type ServerConfig, ServerConfigSchema, signalingVersion } from '@quorate/shared/wire';
import * as v from 'valibot';
import { QuorateError } from '../../../api/error.js';
import { fetchJson } from './fetch-json.js';

/** The location and configuration of the signaling server that a page uses. */
export type SignalingServerInfo = {
  /** Base URL, with a trailing slash: `https://school.example/quorate/`. */
  readonly url: string;
  /** The server's configuration, or null if the server has not responded. */
  readonly config: ServerConfig | null;
};

/** The `config.json` of a statically hosted client, which names its signaling server. */
const StaticHostConfigSchema = v.object({ server: v.string() });

/** Returns an http or https URL with a trailing slash and without query, or null for any other text. */
function parseBaseUrl(text: string): string | null {
  try {
    const { protocol, origin, pathname } = new URL(text);
    return protocol === 'http:' || protocol === 'https:' ? origin + pathname.replace(/\/?$/, '/') : null;
  } catch {
    return null;
  }
}

function parseConfig(json: unknown): ServerConfig | null {
  const config = v.safeParse(ServerConfigSchema, json);
  return config.success ? config.output : null;
}

/** Fetches the configuration of the server at this base URL. Resolves to null if there is none. */
export async function fetchServerConfig(url: string): Promise<ServerConfig | null> {
  return parseConfig((await fetchJson(new URL('config.json', url)))?.json);
}

/** Checks that a statically hosted client can use the server named in its configuration. */
async function checkRemoteServer(url: string): Promise<SignalingServerInfo> {
  if (location.protocol === 'https:' && url.startsWith('http:'))
    throw new QuorateError('no-server', `An HTTPS page cannot use ${url}: the server needs HTTPS too.`);
  const response = await fetchJson(new URL('config.json', url));
  if (response?.status === 403)
    throw new QuorateError('no-server', `${url} must be started with --origin ${location.origin}.`);
  const config = parseConfig(response?.json);
  if (config !== null && config.version !== signalingVersion)
    throw new QuorateError(
      'no-server',
      `${url} runs a different version of Quorate. Copy the client files from it again.`,
    );
  return { url, config };
}

/**
 * Locates the signaling server from the `config.json` in the client's directory. A signaling server generates
 * this file itself, while a statically hosted client has one that names a remote server. Rejects if that file
 * is misconfigured, but not if the server is offline.
 */
export async function findSignalingServer(
  folder = new URL('.', location.href),
  request = fetchJson,
): Promise<SignalingServerInfo> {
  const file = new URL('config.json', folder);
  const response = await request(file);
  if (response === null || response.status >= 500) return { url: folder.href, config: null };
  const config = parseConfig(response.json);
  if (config !== null) return { url: folder.href, config };
  const url = v.is(StaticHostConfigSchema, response.json) ? parseBaseUrl(response.json.server) : null;
  if (url === null)
    throw new QuorateError('no-server', `${file} must contain {"server": "https://quorate.school.example"}.`);
  return checkRemoteServer(url);
}
