import { identityDatabase } from './store.js';

/*
 * The newest tab of a browser runs a node. It does not wait for the previous tab, which may be frozen. That is safe,
 * because the node's disk accepts only one writer.
 */

export type Takeover = {
  /** The fencing token: a number higher than that of every tab that ran this node before. */
  readonly generation: number;
  /** Stops watching for a newer tab. */
  release(): void;
};

/** Makes this tab the holder of a name in a room. Calls `onSuperseded` once, when a newer tab does the same. */
export async function takeOver(room: string, name: string, onSuperseded?: () => void): Promise<Takeover> {
  const generation = await incrementGeneration(room, name);
  const channel = openChannel(`quorate/${room}/${name}`);
  let isHeld = true;
  const release = (): void => {
    isHeld = false;
    channel?.close();
    document.removeEventListener('visibilitychange', onVisibility);
  };
  const compare = (newest = 0): void => {
    if (!isHeld || newest <= generation) return;
    release();
    onSuperseded?.();
  };
  const check = (): Promise<void> =>
    identityDatabase
      .use((database) => {
        // A waking phone may abort the transaction, and `database.get` would leave that rejection unhandled.
        const transaction = database.transaction('leases');
        const read = async () => transaction.store.get([room, name]);
        return Promise.all([read(), transaction.done]);
      })
      .then(
        ([holder]) => compare(holder?.generation),
        (cause: unknown) => console.warn('Could not check for a newer tab:', cause),
      );
  // A suspended page may have missed the message. A hidden page could freeze during the check, and block other tabs.
  const onVisibility = (): void => {
    if (!document.hidden) void check();
  };
  document.addEventListener('visibilitychange', onVisibility);
  channel?.addEventListener('message', ({ data }) => compare(data));
  channel?.postMessage(generation);
  // A tab that opened at the same time may have announced itself before the channel existed.
  await check();
  return { generation, release };
}

function incrementGeneration(room: string, name: string): Promise<number> {
  return identityDatabase.use(async (database) => {
    const { store, done } = database.transaction('leases', 'readwrite', { durability: 'strict' });
    const write = async (): Promise<number> => {
      const generation = ((await store.get([room, name]))?.generation ?? 0) + 1;
      await store.put({ room, name, generation });
      return generation;
    };
    const [generation] = await Promise.all([write(), done]);
    return generation;
  });
}

/** Returns null if the browser refuses. The signaling server then stops the older tab. */
function openChannel(name: string): BroadcastChannel | null {
  try {
    return new BroadcastChannel(name);
  } catch (cause) {
    console.warn('Cannot contact this browser’s other tabs:', cause);
    return null;
  }
}
