import { type ReportRule, ruleNamed } from '../../core/index.js';
import { type RuleName, rules } from './rules.js';

const rule = (name: RuleName) => ruleNamed(rules, name);

/** The Multi-Paxos invariants that can be checked from the roles and digests in traces. */
export const reportRules: readonly ReportRule[] = [
  { ...rule('agreement'), kind: 'applied' },
  { ...rule('commit-never-back'), kind: 'in-order' },
  { ...rule('promise-kept'), kind: 'reign-rises' },
];
