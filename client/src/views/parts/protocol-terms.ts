import { type ProtocolText, runStrings } from '../../strings/index.js';
import type { ProtocolProfile } from '../protocol-profiles.js';
import { useScreen } from '../screen.js';

/** Returns the UI strings that are specific to a protocol, in the current language. */
export function protocolTermsOf(profile: ProtocolProfile): ProtocolText {
  return runStrings.value.protocolText[profile.terminology];
}

/** Returns the protocol-specific UI strings for the displayed run. */
export function useProtocolTerms(): ProtocolText {
  return protocolTermsOf(useScreen().profile);
}
