import type { ChangedRules } from '../../api/majorities.js';
import { findRunRules } from '../run-protocol.js';
import { useCluster } from '../stores/index.js';
import { describeRules } from './describe-rules.js';
import './rules-notice.css';

/** Names a run's changed rules. Every picture of a run or a situation has one. */
export function RulesNotice({ rules }: { readonly rules: ChangedRules | undefined }) {
  if (rules === undefined) return null;
  const { text, isUnsafe } = describeRules(rules);
  return (
    <p class="rules-notice" role="note" data-unsafe={isUnsafe}>
      {text}
    </p>
  );
}

export function RunRulesNotice() {
  return <RulesNotice rules={findRunRules(useCluster())} />;
}
