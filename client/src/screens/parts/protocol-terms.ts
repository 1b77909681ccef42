import { useCluster } from '../../stores/index.js';
import { type ProtocolText, runStrings } from '../../strings/index.js';
import type { ProtocolDisplayProfile } from '../protocol-profiles.js';
import { getRunProfile } from '../protocol-profiles.js';

/** Returns the UI strings that are specific to a protocol, in the current language. */
export function getProtocolTerms(profile: ProtocolDisplayProfile): ProtocolText {
  return runStrings.value.protocolText[profile.terminology];
}

/**
 * Returns the UI text for a run, with the protocol's own terms substituted, such as "primary" for "leader" in
 * PBFT and "chosen" for "committed" in Multi-Paxos.
 */
export function getProtocolStrings({ terminology }: ProtocolDisplayProfile): typeof runStrings.value {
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
  const cluster = useCluster();
  return getProtocolTerms(getRunProfile(cluster));
}
