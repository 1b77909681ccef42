import { canKeepScreenOn } from '../../ui/platform/keep-awake.js';
import { lobbyText } from './text.js';

/** Asks the user to keep the screen on if their phone grants no wake lock, for example over plain HTTP. */
export function KeepScreenOnHint() {
  if (canKeepScreenOn.value || !matchMedia('(pointer: coarse)').matches) return null;
  return <p class="muted">{lobbyText.value.keepScreenOn}</p>;
}
