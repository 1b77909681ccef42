import { computed, signal } from '@preact/signals';
import { type ServerConfig, ServerConfigSchema, signalingVersion } from '@quorate/runtime/wire';
import * as v from 'valibot';
import { QuorateError } from '../../../api/error.js';
import type { SignalingClient } from '../../../net/index.js';
import { isLoopback } from '../../../net/loopback.js';
import { loadPreference, savePreference } from '../../../preferences.js';
import { fetchJson } from './fetch-json.js';

const choiceKey = 'quorate.invitation-address';
const pollMs = 2_000;
/** Timeout for retries. It is long because the first attempt may have timed out on a slow network. */
const retryTimeoutMs = 60_000;

/**
 * Locates this page's signaling server and tracks the URL to use in invitations. That is normally the page's
 * own URL. If the page was loaded over loopback, it is one of the server's LAN addresses, which can change
 * with the network.
 */
export class ServerLocator {
  readonly #folder: URL;
  /** LAN addresses in the server's order of preference. */
  readonly #ranked = signal<readonly string[]>([]);
  readonly #chosen = signal(loadPreference(choiceKey));

  /**
   * Resolves to the signaling server's base URL once the signaling client has been configured with it.
   * Rejects if `config.json` is misconfigured.
   */
  readonly found: Promise<string>;
  /**
   * The server's LAN addresses, with the user's choice first. Empty if invitations use the page's own URL.
   */
  readonly lanAddresses = computed(() => {
    const [ranked, chosen] = [this.#ranked.value, this.#chosen.value];
    return [...ranked.filter((url) => url === chosen), ...ranked.filter((url) => url !== chosen)];
  });
  /** URLs at which other devices can load the page. Invitations use the first. */
  readonly pages = computed(() => {
    const lan = this.lanAddresses.value;
    return lan.length > 0 ? lan : [this.#folder.href];
  });

  /** `folder` is the URL of the built client's root. */
  constructor(
    signaling: Pick<SignalingClient, 'setUrl'>,
    folder = new URL('.', location.href),
    firstRequest = fetchJson,
  ) {
    this.#folder = folder;
    this.found = findSignalingServer(folder, firstRequest).then(({ url, config }) => {
      signaling.setUrl(url);
      if (url === folder.href && isLoopback(folder)) this.#track(config);
      if (url === folder.href && config === null)
        this.#retry(signaling).catch((cause: unknown) => console.warn(cause));
      return url;
    });
    // The error is shown when the user tries to enter a room.
    this.found.catch((cause: unknown) => console.warn(cause));
  }

  /**
   * Makes all tabs of this browser prefer one of `lanAddresses`, for as long as the server has that address.
   */
  choose(url: string): void {
    // Choosing the server's top-ranked address clears the preference.
    savePreference(choiceKey, url === this.#ranked.peek()[0] ? null : url);
    this.#chosen.value = loadPreference(choiceKey);
  }

  /**
   * Retries until `config.json`, which names the signaling server, has loaded. Meanwhile the page assumes
   * that the server is at its own origin.
   */
  async #retry(signaling: Pick<SignalingClient, 'setUrl'>): Promise<void> {
    for (;;) {
      await new Promise((resolve) => setTimeout(resolve, pollMs));
      const { url, config } = await findSignalingServer(this.#folder, (file) =>
        fetchJson(file, retryTimeoutMs),
      );
      if (url !== this.#folder.href) return signaling.setUrl(url);
      if (config !== null) return;
    }
  }

  #track(config: ServerConfig | null): void {
    if (config !== null && config.lanAddresses.join() !== this.#ranked.peek().join())
      this.#ranked.value = config.lanAddresses;
    // The choice may have been made in another tab.
    this.#chosen.value = loadPreference(choiceKey);
    setTimeout(
      async () => this.#track(document.hidden ? null : await fetchServerConfig(this.#folder.href)),
      pollMs,
    );
  }
}

/** The location and configuration of the signaling server that a page uses. */
type SignalingServerInfo = {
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
async function fetchServerConfig(url: string): Promise<ServerConfig | null> {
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
async function findSignalingServer(folder: URL, request: typeof fetchJson): Promise<SignalingServerInfo> {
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
