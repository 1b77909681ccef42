import { strings } from '../../strings/index.js';
import { staysOn } from '../keep-awake.js';

/** Asks the user to keep the screen on if their phone grants no wake lock, for example over plain HTTP. */
export function KeepOn() {
  if (staysOn.value || !matchMedia('(pointer: coarse)').matches) return null;
  return <p class="soft">{strings.value.lobby.keepOn}</p>;
}
