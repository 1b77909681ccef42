import type { SafetyRule } from '@quorate/protocols/core';
import type { Claim, ClaimKind } from '../../protocols/claim.js';
import { findRunRules, getQuorumConfig } from '../run-protocol.js';
import { listLostDisks } from '../safety/lost-disks.js';
import type { Stores } from '../stores/index.js';

/** The claims that describe a rule at work. */
const describedRules: { readonly [Kind in ClaimKind]?: SafetyRule } = {
  prepared: 'commit-phase',
  'voted-twice-for': 'commit-phase',
  deduplicated: 'deduplication',
  'leader-timeout': 'most-recent-history',
  'won-by-history': 'most-recent-history',
};

/**
 * Returns a headline's reason as it is true of the displayed run. Narrators describe a protocol as published, and none of
 * its guarantees can be promised once a rule is changed or a disk is lost.
 */
export function limitToRun(stores: Stores, why: readonly Claim[]): readonly Claim[] {
  const rules = findRunRules(stores.cluster);
  if (rules === undefined && listLostDisks(stores).length === 0) return why;
  const { voters, needed } = getQuorumConfig(stores);
  return why.flatMap((claim): readonly Claim[] => {
    const rule = describedRules[claim.kind];
    if (rule === undefined || !rules?.disabledRules.includes(rule))
      return omitGuarantee(claim, { kind: 'quorum-size', needed, of: voters.length });
    const off: Claim = { kind: 'unsafe-rules', rules: { ...rules, disabledRules: [rule], quorumSizes: {} } };
    return claim.kind === 'voted-twice-for' ? [{ ...claim, kind: 'voted-once-for' }, off] : [off];
  });
}

/** Reduces a claim to what has happened, without what the protocol as published concludes from that. */
function omitGuarantee(claim: Claim, quorumSize: Claim): readonly Claim[] {
  switch (claim.kind) {
    case 'permanent':
      return [{ ...claim, kind: 'stored' }];
    case 'chosen-for-slot':
    case 'majority-accepted':
    case 'outbid':
    case 'too-late':
      return [{ kind: 'quorum-accepted', value: claim.value }];
    case 'first-view':
    case 'over-limit':
    case 'only-one':
    case 'superseded':
      return [quorumSize];
    case 'nothing-lost':
    case 'safe-on-disk':
    case 'cannot-replace':
    case 'already-chosen':
      return [];
    default:
      return [claim];
  }
}
