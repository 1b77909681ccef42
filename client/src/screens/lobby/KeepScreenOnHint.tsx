import { strings } from '../../strings/index.js';
import { canKeepScreenOn } from '../../ui/platform/keep-awake.js';

/** Asks the user to keep the screen on if their phone grants no wake lock, for example over plain HTTP. */
export function KeepScreenOnHint() {
  if (canKeepScreenOn.value || !matchMedia('(pointer: coarse)').matches) return null;
  return <p class="muted">{strings.value.lobby.keepScreenOn}</p>;
}
