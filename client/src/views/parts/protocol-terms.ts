import { type ProtocolText, runStrings } from '../../strings/index.js';
import type { ProtocolProfile } from '../protocol-profiles.js';
import { useScreen } from '../screen.js';

/** Returns the UI strings that are specific to a protocol, in the current language. */
export function protocolTermsOf(profile: ProtocolProfile): ProtocolText {
  return runStrings.value.protocolText[profile.terminology];
}

/** Returns `runStrings` in the protocol's own terms: PBFT has a primary, and Multi-Paxos chooses values. */
export function protocolStringsOf({ terminology }: ProtocolProfile): typeof runStrings.value {
  const text = runStrings.value;
  const variant = text.variants[terminology];
  if (variant === undefined) return text;
  return {
    ...text,
    narration: { ...text.narration, ...variant.narration },
    submit: { ...text.submit, ...variant.submit },
    offline: { ...text.offline, ...variant.offline },
    groups: { ...text.groups, ...variant.groups },
    logs: { ...text.logs, ...variant.logs },
    cluster: { ...text.cluster, ...variant.cluster },
    step: { ...text.step, milestones: { ...text.step.milestones, ...variant.milestones } },
    branches: { ...text.branches, comparison: { ...text.branches.comparison, ...variant.comparison } },
  };
}

/** Returns the protocol-specific UI strings for the displayed run. */
export function useProtocolTerms(): ProtocolText {
  return protocolTermsOf(useScreen().profile);
}
