import type { NodeId } from '@quorate/shared/core';
import { findFirstDivergence } from '../../model/view-state/digests.js';
import { findAgreementViolation } from '../../screens/cluster/safety/violation.js';
import type { Stores } from '../../stores/index.js';
import type { KnownByzantineNodes } from './templates/index.js';

/**
 * The scripted scenarios that secretly make some nodes Byzantine.
 * Only during these may a button hint that such nodes exist, because students may see the screen on the
 * projector.
 */
const secretByzantineScenarios: ReadonlySet<string | null> = new Set(['silent', 'collusion']);

/**
 * Returns what this tab knows about the Byzantine nodes in the displayed run. It reads signals, so a calling
 * component renders again on changes.
 */
export function getByzantineKnowledge(
  stores: Stores<'cluster' | 'viewStore' | 'roster' | 'commands'>,
): KnownByzantineNodes {
  const { cluster, viewStore, roster, commands } = stores;
  const { run } = cluster.status.value;
  const byzantineNodes = cluster.byzantineNodes.value;
  const secret = new Map<NodeId, readonly string[]>();
  for (const { node, strategy, revealed, ended } of byzantineNodes)
    if (!revealed && !ended && secretByzantineScenarios.has(commands.scenarioName.value))
      secret.set(node, [...(secret.get(node) ?? []), strategy]);
  const evidence = cluster.evidence.value.filter((each) => each.run === run);
  return {
    secret,
    revealed: new Set(byzantineNodes.flatMap(({ node, revealed }) => (revealed ? [node] : []))),
    proved: new Set(evidence.flatMap(({ kind, sender }) => (kind === 'signed' ? [sender] : []))),
    unsignedClaims: evidence.flatMap((each) => {
      if (each.kind === 'signed') return [];
      const [first, second] = each.claims;
      return [[each.sender, first.reportedBy, second.reportedBy] as const];
    }),
    hasDiverged:
      findFirstDivergence(viewStore.now.value.stores, roster.nodes.value) !== null ||
      findAgreementViolation(stores) !== null,
  };
}
