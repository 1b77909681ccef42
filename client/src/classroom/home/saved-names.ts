import { loadPreference, savePreference } from '../../preferences.js';
import { homeText } from './text.js';

const hostNameKey = 'quorate.host-name';
const participantNameKey = 'quorate.participant-name';

/** The name under which a visitor without a saved name starts a cluster. They choose their own on first inviting. */
export const placeholderName = 'Ada';

/** Returns the name that the user last chose as a host, or a default in the current language. */
export function loadHostName(): string {
  return loadPreference(hostNameKey) ?? homeText.value.defaultHostName;
}

export function saveHostName(name: string): void {
  savePreference(hostNameKey, name.trim());
}

/** Returns the name under which the user last joined a room, or an empty string. */
export function loadParticipantName(): string {
  return loadPreference(participantNameKey) ?? '';
}

export function saveParticipantName(name: string): void {
  savePreference(participantNameKey, name);
}
