import type { NodeId } from '@quorate/shared/core';
import type { ByzantineKnowledge } from '../../narration/index.js';
import { agreementViolationOf } from '../cluster/violation.js';
import { findFirstDivergence } from '../model/digests.js';
import type { Screen } from '../screen.js';

/**
 * The scenarios that start with secret Byzantine nodes. Outside them, no button may hint at a secret node,
 * because the cluster view may be projected.
 */
const secretByzantineScenarios: ReadonlySet<string | null> = new Set(['silent', 'collusion']);

/** Returns this tab's knowledge of the Byzantine nodes in the displayed run. Reads signals. */
export function byzantineKnowledgeOf(screen: Screen): ByzantineKnowledge {
  const { run } = screen.app.status.value;
  const byzantineNodes = screen.app.room.value?.byzantineNodes ?? [];
  const secret = new Map<NodeId, readonly string[]>();
  for (const { node, strategy, revealed, ended } of byzantineNodes)
    if (!revealed && !ended && secretByzantineScenarios.has(screen.scenarioName.value))
      secret.set(node, [...(secret.get(node) ?? []), strategy]);
  const evidence = screen.app.evidence.value.filter((each) => each.run === run);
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
      findFirstDivergence(screen.store.now.value.stores, screen.nodes.value) !== null ||
      agreementViolationOf(screen) !== null,
  };
}
