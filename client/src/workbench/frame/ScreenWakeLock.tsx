import { useEffect } from 'preact/hooks';
import { keepScreenAwake, playWakeLockVideo } from '../../ui/platform/wake-lock.js';
import { useRoom } from '../stores/index.js';

/** Keeps the screen on for as long as it is mounted. Renders nothing. */
export function ScreenWakeLock() {
  const isInRoom = useRoom() !== null;
  useEffect(() => {
    const unmounted = new AbortController();
    void keepScreenAwake(unmounted.signal);
    if (isInRoom) playWakeLockVideo(unmounted.signal);
    return () => unmounted.abort();
  }, [isInRoom]);
  return null;
}
