import { hasChangedQuorum, type RuleChanges, readRuleChanges, toRuleOptions } from '@quorate/protocols/core';
import type { Situation } from '@quorate/runtime/situation';
import { readSituation, writeSituation } from '@quorate/runtime/situation-text';
import { startRun } from '../frame/ProtocolMenu.js';
import { startSituation } from '../situation/actions.js';
import type { Stores } from '../stores/index.js';
import { replaceRules } from './describe-rules.js';
import { rulesText } from './text.js';

/** Replaces the displayed run with one that has these rules, and the same nodes or situation. */
export function changeRules(stores: Stores, changes: RuleChanges): Promise<void> {
  const { protocol, options } = stores.cluster.status.value;
  const situation = stores.cluster.situation.value?.situation;
  return situation === undefined
    ? startRun(stores, protocol ?? '', replaceRules(options, changes))
    : startSituation(stores, replaceSituationRules(situation, changes));
}

export function replaceSituationRules(
  { quorumSizes: _, ...situation }: Situation,
  changes: RuleChanges,
): Situation {
  const { disabledRules, quorumSizes } = readRuleChanges(toRuleOptions(changes));
  return { ...situation, disabledRules, ...(hasChangedQuorum(quorumSizes) && { quorumSizes }) };
}

/** Returns why a situation cannot have these rules, or null. Some states can arise only while a rule is off. */
export function findSituationObstacle(situation: Situation | undefined, changes: RuleChanges): string | null {
  const text = situation && writeSituation(replaceSituationRules(situation, changes));
  return text !== undefined && readSituation(text).situation === null ? rulesText.value.impossible : null;
}
