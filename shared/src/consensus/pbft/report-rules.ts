import { type ReportRule, ruleNamed } from '../../core/index.js';
import { rules } from './rules.js';

const rule = (name: string) => ruleNamed(rules, name);

/**
 * The PBFT invariants that can be checked from the roles, digests and slots in a trace. The view is checked
 * for monotonicity only within one incarnation.
 */
export const reportRules: readonly ReportRule[] = [
  { ...rule('agreement'), kind: 'applied' },
  { ...rule('one-prepared'), kind: 'prepared' },
  { ...rule('executed-in-order'), kind: 'in-order' },
  {
    name: 'one-primary-a-view',
    sentence: 'At most one replica is the primary of a view.',
    kind: 'leads',
    role: 'primary',
  },
  { ...rule('view-never-back'), kind: 'reign-rises' },
];
