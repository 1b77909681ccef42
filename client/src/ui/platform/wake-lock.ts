import { signal } from '@preact/signals';
import { isMobileDevice } from './device.js';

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

/**
 * Plays an invisible, silent video on a phone that has no Wake Lock API, as over plain HTTP. Chromium holds a wake
 * lock while a stream plays inside the viewport. Other browsers may not, and a page cannot find out, so the screens
 * still ask the user to keep the phone on. The video is removed when `until` aborts.
 */
export function playWakeLockVideo(until: AbortSignal): void {
  if ('wakeLock' in navigator || !isMobileDevice()) return;
  const canvas = Object.assign(document.createElement('canvas'), { width: 2, height: 2 });
  const context = canvas.getContext('2d');
  const video = Object.assign(document.createElement('video'), {
    muted: true,
    playsInline: true,
    inert: true,
  });
  video.style.cssText = 'position: fixed; top: 50%; left: 50%; width: 1px; height: 1px; opacity: 0';
  document.body.append(video);
  const play = async (): Promise<void> => {
    if (document.hidden || !video.paused) return;
    try {
      video.srcObject ??= canvas.captureStream();
      // A stream starts to play with its first frame, and needs no more.
      context?.fillRect(0, 0, 2, 2);
      await video.play();
    } catch (cause) {
      console.warn('Could not play the video that keeps the screen on:', cause);
    }
  };
  // A phone may pause the video while it is locked, or allow it only after a tap.
  for (const event of ['visibilitychange', 'pointerup'])
    document.addEventListener(event, play, { signal: until });
  until.addEventListener('abort', () => {
    video.srcObject = null;
    video.remove();
  });
  void play();
}
