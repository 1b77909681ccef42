import {
  judgeQuorums,
  type QuorumVerdict,
  type RuleChanges,
  readRuleChanges,
  toRuleOptions,
} from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import { getSituationOptions, type Situation } from '@quorate/runtime/situation';
import { findChangedRules } from '../../api/changed-rules.js';
import type { ChangedRules } from '../../api/cluster.js';
import type { GroupRunReport } from '../../api/groups.js';
import type { Json } from '../../api/types.js';
import { getProtocolView } from '../../protocols/registry.js';
import { getRule } from '../../protocols/rule-book.js';
import { joinSentences } from '../../ui/text/sentence.js';
import { rulesText } from './text.js';

export function findSituationRules(situation: Situation): ChangedRules | undefined {
  return findChangedRules(situation.protocol, getSituationOptions(situation), situation.nodes.length);
}

export function areSameRules(one: RuleChanges, other: RuleChanges): boolean {
  const encode = (changes: RuleChanges): string => JSON.stringify(readRuleChanges(toRuleOptions(changes)));
  return encode(one) === encode(other);
}

/** Returns a run's options with `changes` in place of the changes that they have. */
export function replaceRules(options: unknown, changes: RuleChanges): Json {
  const replaced = toRuleOptions(readRuleChanges(options));
  const kept = Object.entries<Json>(Object(options)).filter(([name]) => !(name in replaced));
  return { ...Object.fromEntries(kept), ...toRuleOptions(changes) };
}

/** Names every change, and says whether it is unsafe. */
export function describeRules(rules: ChangedRules): { readonly text: string; readonly isUnsafe: boolean } {
  const { rulesOff, safeQuorum, unsafeQuorum } = rulesText.value.notice;
  const [names, quorum] = [nameDisabledRules(rules), judgeChangedQuorum(rules)];
  return {
    text: joinSentences(
      names.length > 0 ? rulesOff(names) : '',
      quorum ? (quorum.isSafe ? safeQuorum : unsafeQuorum)(listSizes(quorum), rules.nodes) : '',
    ),
    isUnsafe: isUnsafe(rules),
  };
}

/** How many of a run's `nodes` have been restarted with an empty disk. A table's report has no `names`. */
export type LostDisks = NonNullable<GroupRunReport['lostDisks']> & { readonly names?: readonly string[] };

/** Names the lost disks, and compares them with the protocol's fault model. */
export function describeLostDisks({
  protocol,
  nodes,
  count,
  names,
}: LostDisks): ReturnType<typeof describeRules> {
  const { notice } = rulesText.value;
  const loss = notice.lostDisks(names, count);
  const f = findManifest(protocol)?.faultModel.maxByzantineNodes?.(nodes);
  if (f === undefined) return { text: notice.outsideModel(loss), isUnsafe: true };
  return { text: notice[count > f ? 'beyondTolerance' : 'withinTolerance'](loss, f), isUnsafe: count > f };
}

export function isUnsafe(rules: ChangedRules): boolean {
  return rules.disabledRules.length > 0 || judgeChangedQuorum(rules)?.isSafe === false;
}

/** Names the changes that can cause a violation. A safe quorum is not among them. */
export function describeUnsafeRules(rules: ChangedRules): string {
  const { cause } = rulesText.value;
  const [names, quorum] = [nameDisabledRules(rules), judgeChangedQuorum(rules)];
  const count = names.length + Number(quorum?.isSafe === false);
  return joinSentences(
    // A violation does not show which of several changes has caused it.
    count > 1 ? cause.several : '',
    names.length > 0 ? cause.rulesOff(names) : '',
    quorum?.isSafe === false ? cause.quorum(listSizes(quorum), rules.nodes) : '',
  );
}

/** Says what a quorum's safety depends on, with its numbers, and what it costs if it is safe. */
export function explainQuorum(verdict: QuorumVerdict, standard: QuorumVerdict, n: number): readonly string[] {
  const text = rulesText.value.quorum;
  const { f, isSafe, overlap } = verdict;
  const [q, q2] = listSizes(verdict);
  const sign = isSafe ? '>' : '≤';
  const [general, actual] =
    f !== null
      ? ['2q − n > f', `2 × ${q} − ${n} ${sign} ${f}`]
      : q2 === undefined
        ? ['2q > n', `2 × ${q} ${sign} ${n}`]
        : ['q1 + q2 > n', `${q} + ${q2} ${sign} ${n}`];
  const keepTogether = (formula: string): string => formula.replaceAll(' ', '\u00a0');
  const risk = overlap === 0 ? text.disjoint : text.onlyByzantine;
  return [
    isSafe ? text.survives(verdict.crashesTolerated, standard.crashesTolerated) : risk,
    joinSentences(
      f === null ? '' : text.byzantine(n, f),
      text.condition(keepTogether(general), keepTogether(actual)),
    ),
  ];
}

function listSizes({ quorums }: QuorumVerdict): readonly number[] {
  return quorums.map(({ size }) => size);
}

function judgeChangedQuorum({ protocol, nodes, quorumSizes }: ChangedRules): QuorumVerdict | undefined {
  const manifest = findManifest(protocol);
  const verdict = manifest && judgeQuorums(manifest, nodes, quorumSizes);
  return verdict?.quorums.some(({ option }) => quorumSizes[option]) ? verdict : undefined;
}

/** Another tab's report can name any protocol, and a rule that it does not have. */
function nameDisabledRules({ protocol, disabledRules }: ChangedRules): readonly string[] {
  const book = findManifest(protocol) === null ? undefined : getProtocolView(protocol).rules;
  return disabledRules.map((id) =>
    book && Object.hasOwn(book.table, id) ? getRule<string>(book, id).name : id,
  );
}
