import {
  getChangeableRules,
  hasChangedQuorum,
  judgeQuorums,
  noRuleChanges,
  type QuorumSizes,
  type RuleChanges,
  type SafetyRule,
} from '@quorate/protocols/core';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { requireProtocol } from '../../api/validation.js';
import { getProtocolName, getProtocolView } from '../../protocols/registry.js';
import { getRule } from '../../protocols/rule-book.js';
import { Button } from '../../ui/Button.js';
import { commonText } from '../../ui/text/common.text.js';
import { useStores } from '../stores/index.js';
import type { CounterexampleTopic } from './counterexample-link.js';
import { areSameRules, explainQuorum } from './describe-rules.js';
import { ShowMeLink } from './ShowMeLink.js';
import { rulesText } from './text.js';
import '../../ui/styles/rule-switch.css';
import './rules-form.css';

type Props = {
  readonly protocol: string;
  /** The number of nodes that count towards a quorum. */
  readonly nodes: number;
  /** The changes that apply now. */
  readonly current: RuleChanges;
  readonly applyLabel: string;
  /** If it rejects, the page shows the error. */
  readonly onApply: (changes: RuleChanges) => unknown;
  /** Returns why these changes cannot be applied, or null if they can. */
  readonly findObstacle?: (changes: RuleChanges) => string | null;
  /** True if applying makes sense without a change of the rules. */
  readonly appliesUnchanged?: boolean;
  /** What applying erases. */
  readonly warning?: string | undefined;
  readonly isLocked?: boolean;
  /** Shown while a quorum is changed. */
  readonly quorumNote?: string | undefined;
  /** Lets the user choose `nodes`. */
  readonly nodesChoice?: Pick<StepperProps, 'min' | 'max' | 'onChange'> | undefined;
  /** Further controls in the footer. */
  readonly children?: ComponentChildren;
};

/** Lists a protocol's changeable rules and quorum sizes. Nothing takes effect before the user applies it. */
export function RulesForm(props: Props) {
  const { protocol, nodes, current, isLocked = false } = props;
  const text = rulesText.value;
  const [draft, setDraft] = useState(current);
  const heading = useRef<HTMLHeadingElement>(null);
  // The form may replace the editor in an open dialog, which has scrolled and has lost its focus.
  useEffect(() => heading.current?.focus(), []);
  const { rules, quorums } = getChangeableRules(requireProtocol(protocol));
  const book = getProtocolView(protocol).rules;
  const { disabledRules } = draft;
  // The teacher may reduce the number of nodes after choosing a size.
  const quorumSizes: QuorumSizes = Object.fromEntries(
    Object.entries(draft.quorumSizes).map(([option, size]) => [option, Math.min(size, nodes)]),
  );
  const toggle = (id: SafetyRule): void =>
    setDraft({
      quorumSizes,
      disabledRules: rules.filter((each) => disabledRules.includes(each) !== (each === id)),
    });
  // Only its lesson can stage the change of members that joint consensus is about.
  const listed = rules.filter((id) => id !== 'joint-consensus' || current.disabledRules.includes(id));
  return (
    <div class="rules-form" data-wide>
      <h2 ref={heading} tabIndex={-1}>
        {text.title(getProtocolName(protocol))}
      </h2>
      {!isLocked && <p class="muted">{text.intro}</p>}
      <ul>
        {quorums.length > 0 && (
          <QuorumItem
            {...props}
            sizes={quorumSizes}
            onChange={(sizes) => setDraft({ disabledRules, quorumSizes: sizes })}
          />
        )}
        {book !== undefined &&
          listed.map((id) => {
            const { name, statement, prevents } = getRule<string>(book, id);
            const isOn = !disabledRules.includes(id);
            return (
              <li key={id} data-unsafe={!isOn}>
                <header>
                  <h3>{name}</h3>
                  <button
                    type="button"
                    class="rule-switch"
                    role="switch"
                    aria-label={name}
                    aria-checked={isOn}
                    aria-disabled={isLocked}
                    onClick={isLocked ? undefined : () => toggle(id)}
                  >
                    {isOn ? text.on : text.off}
                  </button>
                </header>
                <p>{statement}</p>
                <Consequence protocol={protocol} topic={id} name={name}>
                  {prevents}
                </Consequence>
              </li>
            );
          })}
        <li>
          <header>
            <h3>{text.disk.name}</h3>
          </header>
          <Consequence protocol={protocol} topic="empty-disk" name={text.disk.name}>
            {text.disk.statement}
          </Consequence>
        </li>
      </ul>
      <Footer {...props} draft={{ disabledRules, quorumSizes }} onReset={() => setDraft(noRuleChanges)} />
    </div>
  );
}

type ConsequenceProps = Pick<Props, 'protocol' | 'children'> & {
  readonly topic: CounterexampleTopic;
  readonly name: string;
};

/** What can go wrong, beside the link that shows it. */
function Consequence({ protocol, topic, name, children }: ConsequenceProps) {
  return (
    <div class="rule-consequence">
      <p class="muted">{children}</p>
      {topic !== 'joint-consensus' && <ShowMeLink protocol={protocol} topic={topic} name={name} />}
    </div>
  );
}

type QuorumProps = Props & { readonly sizes: QuorumSizes; readonly onChange: (sizes: QuorumSizes) => void };

function QuorumItem({ protocol, nodes, sizes, onChange, isLocked, quorumNote, nodesChoice }: QuorumProps) {
  const text = rulesText.value.quorum;
  const manifest = requireProtocol(protocol);
  const verdict = judgeQuorums(manifest, nodes, sizes);
  const [outcome, condition] = explainQuorum(verdict, judgeQuorums(manifest, nodes, {}), nodes);
  const isChanged = hasChangedQuorum(sizes);
  return (
    <li class="quorum-item" data-unsafe={!verdict.isSafe}>
      <header>
        <h3>{text.title}</h3>
      </header>
      {verdict.quorums.map(({ option, size, standard }) => (
        <Stepper
          key={option}
          name={text.names[option]}
          note={text.standard(standard)}
          value={size}
          min={1}
          max={nodes}
          isLocked={isLocked === true}
          onChange={(next) => onChange({ ...sizes, [option]: next === standard ? 0 : next })}
        >
          {text.of(size, nodes)}
        </Stepper>
      ))}
      <p role="status">
        <strong>{verdict.isSafe ? `✓ ${text.safe}` : `✗ ${text.unsafe}`}.</strong> {outcome}
      </p>
      <Consequence protocol={protocol} topic="quorum" name={text.title}>
        {condition}
      </Consequence>
      {isChanged && nodesChoice && (
        <Stepper name={text.nodes} value={nodes} {...nodesChoice}>
          {nodes}
        </Stepper>
      )}
      {isChanged && quorumNote !== undefined && <p class="muted">{quorumNote}</p>}
    </li>
  );
}

type StepperProps = {
  readonly name: string;
  readonly note?: string;
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly isLocked?: boolean;
  readonly onChange: (value: number) => void;
  readonly children: ComponentChildren;
};

function Stepper({ name, note, value, min, max, isLocked, onChange, children }: StepperProps) {
  const { quorum: text, locked } = rulesText.value;
  const renderStep = (next: number, label: string, sign: string) => (
    <Button
      label={label}
      disabledReason={isLocked ? locked : next < min || next > max ? text.atLimit : null}
      onClick={() => onChange(next)}
    >
      {sign}
    </Button>
  );
  return (
    <div class="rule-stepper">
      <span>
        {name} <small class="muted">{note}</small>
      </span>
      {renderStep(value - 1, text.decrease(name), '−')}
      <output aria-label={name}>{children}</output>
      {renderStep(value + 1, text.increase(name), '+')}
    </div>
  );
}

function Footer(props: Props & { readonly draft: RuleChanges; readonly onReset: () => void }) {
  const { current, draft, findObstacle, warning } = props;
  const { commands } = useStores();
  const text = rulesText.value;
  const [isBusy, setBusy] = useState(false);
  const apply = (changes: RuleChanges): void => {
    setBusy(true);
    commands.act(async () => {
      try {
        await props.onApply(changes);
      } finally {
        setBusy(false);
      }
    });
  };
  const isStandard = areSameRules(current, noRuleChanges);
  const isUnchanged = areSameRules(current, draft) && props.appliesUnchanged !== true;
  const obstacle = findObstacle?.(draft) ?? null;
  const working = isBusy ? commonText.value.working : null;
  const restore = (): void => {
    props.onReset();
    // With an obstacle, the draft stays and the footer explains it.
    if (!isStandard && !findObstacle?.(noRuleChanges)) apply(noRuleChanges);
  };
  const remark = props.isLocked ? text.locked : (obstacle ?? warning);
  return (
    <footer class="buttons">
      {remark !== undefined && <p role="status">{remark}</p>}
      {props.children}
      {!props.isLocked && (
        <Button
          kind="main"
          disabledReason={working ?? obstacle ?? (isUnchanged ? text.unchanged : null)}
          onClick={() => apply(draft)}
        >
          {props.applyLabel}
        </Button>
      )}
      {!props.isLocked && (
        <Button
          disabledReason={working ?? (isStandard && areSameRules(current, draft) ? text.unchanged : null)}
          onClick={restore}
        >
          {text.restore}
        </Button>
      )}
    </footer>
  );
}
