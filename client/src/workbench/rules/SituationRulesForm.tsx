import { type RuleChanges, readRuleChanges } from '@quorate/protocols/core';
import { getSituationOptions, type Situation } from '@quorate/runtime/situation';
import { replaceRuleLines } from '@quorate/runtime/situation-text';
import { Button } from '../../ui/Button.js';
import { findSituationObstacle, replaceSituationRules } from './change-rules.js';
import { RulesForm } from './RulesForm.js';
import { rulesText } from './text.js';

type Props = {
  readonly text: string;
  /** What `text` says. */
  readonly situation: Situation;
  /** Returns to the editor with this text. */
  readonly onDone: (text: string) => void;
};

/** The rules of a situation that is being typed. It edits the text's lines, and starts nothing. */
export function SituationRulesForm({ text, situation, onDone }: Props) {
  const words = rulesText.value;
  const apply = (changes: RuleChanges): void =>
    onDone(replaceRuleLines(text, replaceSituationRules(situation, changes)));
  return (
    <RulesForm
      protocol={situation.protocol}
      nodes={situation.nodes.length}
      current={readRuleChanges(getSituationOptions(situation))}
      applyLabel={words.writeLines}
      findObstacle={(changes) => findSituationObstacle(situation, changes)}
      onApply={apply}
    >
      <Button onClick={() => onDone(text)}>← {words.back}</Button>
    </RulesForm>
  );
}
