import { type ReportRule, ruleNamed } from '../../core/index.js';
import { rules } from './rules.js';

const rule = (name: string) => ruleNamed(rules, name);

/** The Paxos invariants that can be checked from the accepted and learned values in traces. */
export const reportRules: readonly ReportRule[] = [
  { ...rule('one-value-a-ballot'), kind: 'one-value', note: 'accepted', subject: 'ballot' },
  { ...rule('one-value-chosen'), kind: 'one-value', note: 'chosen', subject: null },
  { ...rule('promise-kept'), kind: 'reign-rises' },
];
