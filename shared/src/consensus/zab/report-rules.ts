import { type ReportRule, ruleNamed } from '../../core/index.js';
import { type RuleName, rules } from './rules.js';

const rule = (name: RuleName) => ruleNamed(rules, name);

/** The ZAB invariants that can be checked from the roles, promises and digests in traces. */
export const reportRules: readonly ReportRule[] = [
  { ...rule('one-leader-an-epoch'), kind: 'leads', role: 'leading' },
  { ...rule('one-promise-an-epoch'), kind: 'votes', note: 'epoch-promised' },
  { ...rule('agreement'), kind: 'applied' },
  { ...rule('commit-never-back'), kind: 'in-order' },
  { ...rule('epoch-never-back'), kind: 'reign-rises' },
];
