import { signal } from '@preact/signals';

/** Whether the browser grants a screen wake lock. It does not over plain HTTP or when the battery is low. */
export const canKeepScreenOn = signal(typeof navigator !== 'undefined' && 'wakeLock' in navigator);

/**
 * Holds a screen wake lock while the page is visible, because a sleeping phone drops out of the cluster.
 * Releases it when `until` aborts. Resolves once the first request has been granted or refused.
 */
export async function keepScreenAwake(until = new AbortController().signal): Promise<void> {
  if (!('wakeLock' in navigator)) return;
  let lock: WakeLockSentinel | undefined;
  let isRequesting = false;
  const release = (): void =>
    void lock?.release().catch((cause: unknown) => console.warn('Could not release the wake lock:', cause));
  const request = async (): Promise<void> => {
    if (document.hidden || isRequesting || lock?.released === false) return;
    isRequesting = true;
    try {
      lock = await navigator.wakeLock.request('screen');
      canKeepScreenOn.value = true;
      // The browser also releases the lock when the page is hidden. It is requested again when the page
      // becomes visible.
      lock.onrelease = () => {
        canKeepScreenOn.value = document.hidden;
      };
      if (until.aborted) release();
    } catch (cause) {
      canKeepScreenOn.value = false;
      console.warn('Could not acquire a wake lock, so the screen may turn off:', cause);
    } finally {
      isRequesting = false;
    }
  };
  // Safari grants the lock only right after a user gesture.
  for (const event of ['visibilitychange', 'pointerup'])
    document.addEventListener(event, request, { signal: until });
  until.addEventListener('abort', release);
  await request();
}
