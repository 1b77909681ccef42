import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js';
import { type Credentials, CredentialsSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';
import { createObserverIdentity, type UnclaimedIdentity } from '../../node/index.js';

const SessionSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({ seed: v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/)), ...CredentialsSchema.entries }),
);

type WatcherSession = {
  readonly identity: UnclaimedIdentity;
  /** The credentials from before the reload, if any. */
  readonly stored: Credentials | null;
  /** Saves the key and these credentials when the page closes. */
  keep(credentials: Credentials): void;
};

/**
 * Returns the identity of a watch-only page, which keeps its key and its ticket across reloads. They are in
 * `sessionStorage` only while the page is closed, so that a duplicate of the tab gets a key of its own.
 */
export async function openWatcherSession(code: string, hostKey: string | null): Promise<WatcherSession> {
  const key = `quorate.watcher.${code}.${hostKey}`;
  const session = v.safeParse(SessionSchema, swapItem(key, ''));
  const seed = session.success ? hexToBytes(session.output.seed) : crypto.getRandomValues(new Uint8Array(32));
  const stored = session.success ? session.output : null;
  let kept: Credentials | null = stored;
  window.addEventListener('pagehide', () => {
    swapItem(key, JSON.stringify({ seed: bytesToHex(seed), ticket: kept?.ticket, policy: kept?.policy }));
  });
  return {
    identity: await createObserverIdentity(seed),
    stored,
    keep: (credentials) => {
      kept = credentials;
    },
  };
}

/** Stores a value in `sessionStorage`, and returns the previous one. */
function swapItem(key: string, value: string): string | null {
  try {
    const before = sessionStorage.getItem(key);
    sessionStorage.setItem(key, value);
    return before;
  } catch (cause) {
    console.warn('This page must be admitted again after a reload:', cause);
    return null;
  }
}
