import { type ReportRule, ruleNamed } from '../../core/index.js';
import { rules } from './rules.js';

const rule = (name: string) => ruleNamed(rules, name);

/**
 * The Raft invariants that can be checked from the roles, votes and digests in traces. Votes and terms are
 * compared only within an incarnation.
 */
export const reportRules: readonly ReportRule[] = [
  { ...rule('election-safety'), kind: 'leads', role: 'leader', seconds: 'second-leader' },
  { ...rule('one-vote-a-term'), kind: 'votes', note: 'vote-granted' },
  { ...rule('state-machine-safety'), kind: 'applied' },
  { ...rule('commit-never-back'), kind: 'in-order' },
  { ...rule('term-never-back'), kind: 'reign-rises' },
];
