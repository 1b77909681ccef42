import type { ChangedRules } from '../../api/cluster.js';
import { joinSentences } from '../../ui/text/sentence.js';
import { findRunRules } from '../run-protocol.js';
import { listLostDisks } from '../safety/lost-disks.js';
import { useStores } from '../stores/index.js';
import { describeLostDisks, describeRules, type LostDisks } from './describe-rules.js';
import './rules-notice.css';

type Props = { readonly rules: ChangedRules | undefined; readonly lostDisks?: LostDisks | undefined };

/** Names a run's changed rules and lost disks. Every picture of a run or a situation has one. */
export function RulesNotice({ rules, lostDisks }: Props) {
  const parts = [rules && describeRules(rules), lostDisks && describeLostDisks(lostDisks)].flatMap(
    (part) => part ?? [],
  );
  if (parts.length === 0) return null;
  return (
    <p class="rules-notice" role="note" data-unsafe={parts.some(({ isUnsafe }) => isUnsafe)}>
      {joinSentences(...parts.map(({ text }) => text))}
    </p>
  );
}

export function RunRulesNotice() {
  const stores = useStores();
  const { cluster, roster } = stores;
  const { protocol, voters } = cluster.status.value;
  const names = listLostDisks(stores).map((node) => roster.nameOf(node));
  const lostDisks = { protocol: protocol ?? '', nodes: voters.length, count: names.length, names };
  return <RulesNotice rules={findRunRules(cluster)} lostDisks={names.length > 0 ? lostDisks : undefined} />;
}
