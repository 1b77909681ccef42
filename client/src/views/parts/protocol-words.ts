import { type ProtocolWords, runStrings } from '../../strings/index.js';
import type { Profile } from '../protocols.js';
import { useScreen } from '../screen.js';

/** Returns the UI strings that are specific to a protocol, in the current language. */
export function wordsOf(profile: Profile): ProtocolWords {
  return runStrings.value.words[profile.words];
}

/** Returns the protocol-specific UI strings for the displayed run. */
export function useWords(): ProtocolWords {
  return wordsOf(useScreen().profile);
}
