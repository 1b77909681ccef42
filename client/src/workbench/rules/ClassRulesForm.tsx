import {
  countQuorumMembers,
  hasChangedQuorum,
  type RuleChanges,
  readRuleChanges,
} from '@quorate/protocols/core';
import { getSituationOptions, situationLimits } from '@quorate/runtime/situation';
import { useState } from 'preact/hooks';
import type { GroupActivity } from '../../api/types.js';
import { requireProtocol } from '../../api/validation.js';
import { getMinVoterCount } from '../../cluster/state/membership/voters.js';
import { countUsualVoters } from '../../room/index.js';
import { findSituationObstacle, replaceSituationRules } from './change-rules.js';
import { replaceRules } from './describe-rules.js';
import { RulesForm } from './RulesForm.js';
import { rulesText } from './text.js';

type FreeActivity = Extract<GroupActivity, { kind: 'protocol' }>;

type Props = {
  readonly activity: FreeActivity;
  readonly groupSize: number;
  /** True if the tables are working on the activity. */
  readonly isRunning: boolean;
  readonly onStart: (activity: FreeActivity) => unknown;
};

/** The rules that a teacher gives to every table, and their lock. */
export function ClassRulesForm({ activity, groupSize, isRunning, onStart }: Props) {
  const text = rulesText.value;
  const { voterCount: assignedCount, ...base } = activity;
  const { protocol, situation } = activity;
  const initialCount = assignedCount ?? countUsualVoters(protocol, groupSize);
  const [chosenCount, setCount] = useState(initialCount);
  const [locksRules, setLock] = useState(activity.locksRules === true);
  const options = situation ? getSituationOptions(situation) : activity.options;
  const voterCount = situation?.nodes.length ?? chosenCount;
  const start = (changes: RuleChanges) =>
    onStart({
      ...base,
      locksRules,
      options: replaceRules(options, changes),
      ...(situation
        ? { situation: replaceSituationRules(situation, changes) }
        : hasChangedQuorum(changes.quorumSizes) && { voterCount }),
    });
  const max = Math.max(situationLimits.nodes, initialCount);
  return (
    <RulesForm
      protocol={protocol}
      nodes={countQuorumMembers(requireProtocol(protocol), voterCount, options)}
      current={readRuleChanges(options)}
      nodesChoice={situation ? undefined : { min: getMinVoterCount(protocol), max, onChange: setCount }}
      quorumNote={situation ? undefined : text.quorum.fixesClass(voterCount)}
      warning={isRunning ? text.erasesTables : undefined}
      applyLabel={text.sendToTables}
      appliesUnchanged
      findObstacle={(changes) => findSituationObstacle(situation, changes)}
      onApply={start}
    >
      <label>
        <input type="checkbox" checked={locksRules} onChange={() => setLock(!locksRules)} />
        {text.lock}
      </label>
    </RulesForm>
  );
}
