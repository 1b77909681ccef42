import { type ServerConfig, ServerConfigSchema, signalingVersion } from '@quorate/shared/wire';
import * as v from 'valibot';
import { QuorateError } from '../../api/error.js';

/** A signaling server, as a page knows it. */
export type Server = {
  /** Its origin: `http://192.168.1.20:3000`. */
  readonly address: string;
  /** Where others get a page that meets at it, best first. */
  readonly pages: readonly string[];
  /** Null where it has not answered. */
  readonly config: ServerConfig | null;
};

/** What stands in `config.json` of a static copy of the page. */
const CopyConfigSchema = v.object({ server: v.string() });

/** A machine that is switched off refuses nothing: it is silent. */
const answerWithinMs = 8_000;

/** The origin of an http or https address; null for anything else. */
function originOf(address: string): string | null {
  try {
    const { protocol, origin } = new URL(address);
    return protocol === 'http:' || protocol === 'https:' ? origin : null;
  } catch {
    return null;
  }
}

/** The status and the JSON, which is null where it is none; null where nothing answers. */
async function fetchJson(url: URL): Promise<{ readonly status: number; readonly json: unknown } | null> {
  try {
    const response = await fetch(url, { cache: 'no-store', signal: AbortSignal.timeout(answerWithinMs) });
    const text = await response.text();
    const json = v.safeParse(v.pipe(v.string(), v.parseJson()), text);
    return { status: response.status, json: json.success ? json.output : null };
  } catch (cause) {
    console.warn(`${url.origin} does not answer:`, cause);
    return null;
  }
}

function serverAt(address: string, config: ServerConfig | null): Server {
  const others = config?.lanAddresses.flatMap((each) => originOf(each) ?? []) ?? [];
  return { address, pages: others.length > 0 ? others : [address], config };
}

/** Asks the server at this origin whether this page can meet at it; answers with it, or with why not. */
async function askServer(
  address: string,
): Promise<Server | 'silent' | 'needs-https' | 'foreign-origin' | 'other-version'> {
  // Browsers would block it.
  if (location.protocol === 'https:' && address.startsWith('http:')) return 'needs-https';
  const answer = await fetchJson(new URL('/config.json', address));
  if (answer?.status === 403) return 'foreign-origin';
  const config = v.safeParse(ServerConfigSchema, answer?.json);
  if (!config.success) return 'silent';
  return config.output.version === signalingVersion ? serverAt(address, config.output) : 'other-version';
}

/**
 * The server of this page, by the `config.json` in the client's folder. A signaling server answers that itself; beside a static copy it
 * is a file that names one. Rejects where a copy is set up wrongly, with what to mend; a server that is away is no error.
 */
export async function findServer(folder = new URL('.', location.href)): Promise<Server> {
  const file = new URL('config.json', folder);
  const answer = await fetchJson(file);
  if (answer === null || answer.status >= 500) return serverAt(location.origin, null);
  const own = v.safeParse(ServerConfigSchema, answer.json);
  if (own.success) return serverAt(location.origin, own.output);
  const address = v.is(CopyConfigSchema, answer.json) ? originOf(answer.json.server) : null;
  if (address === null)
    throw new QuorateError('no-server', `${file} has to say {"server": "https://quorate.school.example"}.`);
  const asked = await askServer(address);
  if (asked === 'needs-https')
    throw new QuorateError(
      'no-server',
      `A page that came by https can’t use ${address}: it needs https, too.`,
    );
  if (asked === 'foreign-origin')
    throw new QuorateError('no-server', `${address} has to be started with --origin ${location.origin}.`);
  if (asked === 'other-version')
    throw new QuorateError('no-server', `${address} runs another version of Quorate: copy its page anew.`);
  return { address, pages: [folder.href], config: asked === 'silent' ? null : asked.config };
}
