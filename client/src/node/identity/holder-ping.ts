/*
 * Pings the other tabs of this browser to find out whether one of them holds a name. A live holder replies
 * immediately, even in a hidden tab, because messages are not throttled like timers. A frozen or dead holder
 * does not reply.
 */
type Message = { readonly type: 'who' | 'me'; readonly key: string; readonly question: string };

const channelName = 'quorate-holders';

/** Opens the BroadcastChannel. Returns null if the browser does not support it or site data is blocked. */
function openChannel(): BroadcastChannel | null {
  try {
    return new BroadcastChannel(channelName);
  } catch (cause) {
    console.warn('Cannot contact this browser’s other tabs to check which names are in use:', cause);
    return null;
  }
}

/**
 * Replies to other tabs' pings for the lock `key`, to show that this tab holds it and is alive. Returns a
 * function that stops replying.
 */
export function respondToPings(key: string): () => void {
  const channel = openChannel();
  if (channel === null) return () => undefined;
  channel.onmessage = ({ data }: MessageEvent<Message>) => {
    if (data.type !== 'who' || data.key !== key) return;
    channel.postMessage({ type: 'me', key, question: data.question } satisfies Message);
  };
  return () => channel.close();
}

/**
 * Pings the tab that holds the lock `key`, and calls `onHeld` if it replies. Returns a function that stops
 * waiting.
 */
export function pingLockHolder(key: string, onHeld: () => void): () => void {
  const channel = openChannel();
  if (channel === null) return () => undefined;
  const question = crypto.getRandomValues(new Uint32Array(4)).join();
  channel.onmessage = ({ data }: MessageEvent<Message>) => {
    if (data.type === 'me' && data.question === question) onHeld();
  };
  channel.postMessage({ type: 'who', key, question } satisfies Message);
  return () => channel.close();
}

/** Resolves to true if the tab that holds the lock `key` replies to a ping within `timeoutMs`. */
export function isLockHolderAlive(key: string, timeoutMs: number): Promise<boolean> {
  return new Promise((resolve) => {
    const end = (answered: boolean): void => {
      clearTimeout(timer);
      stop();
      resolve(answered);
    };
    const timer = setTimeout(() => end(false), timeoutMs);
    const stop = pingLockHolder(key, () => end(true));
  });
}
