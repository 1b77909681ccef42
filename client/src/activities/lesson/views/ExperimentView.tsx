import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { estimateWidth } from '../../../figure/shapes.js';
import { Button } from '../../../ui/Button.js';
import { stripMarkup } from '../../../ui/text/sentence.js';
import { useCommands } from '../../../workbench/stores/index.js';
import type { ExperimentSession } from '../experiment-session.js';
import type { ExperimentValue } from '../lesson.js';
import { hasNode } from '../node-set.js';
import { markUpExampleValues } from '../step-text.js';
import { playerText } from '../text.js';
import { ColouredSentence } from './StepView.js';
import '../../../ui/styles/rule-switch.css';
import './experiment.css';

export type ExperimentControls = {
  /** Whether a group shares the controls. A new choice must then wait for the current trial to end. */
  readonly isShared?: boolean;
  /** Whether no other page follows the choices. A slider then stays at its outcome when it is released. */
  readonly isPrivate?: boolean;
  choose(value: ExperimentValue): void;
  skip(): void;
};

type Props = {
  readonly experiment: ExperimentSession;
  /** Null on a page that only follows someone else's choices. */
  readonly controls: ExperimentControls | null;
  readonly children?: ComponentChildren;
};
type ControlProps = {
  readonly experiment: ExperimentSession;
  readonly label: string;
  readonly value: ExperimentValue;
  readonly disabledReason: string | null;
  readonly controls: ExperimentControls;
};

const controlViews = { target: TargetButtons, slider: Slider, rule: RuleSwitch, nodes: NodeToggles };

/** Shows an experiment's control. */
export function ExperimentView({ experiment, controls, children }: Props) {
  const text = playerText.value;
  const { definition, isPlaying, value } = experiment;
  const { label } = experiment;
  if (label === undefined) return null;
  const chosen = experiment.chosen.value;
  const Control = controlViews[definition.control];
  const isSet = chosen !== undefined || definition.control !== 'target';
  const isShared = controls?.isShared === true;
  const disabledReason = isShared && isPlaying ? text.sharedTrial : null;
  return (
    <div class="experiment" aria-live="off" data-playing={isPlaying}>
      <div class={`experiment-control ${experiment.isUnsafe(value) ? 'unsafe' : ''}`}>
        {controls === null ? (
          <Setting label={label} value={isSet ? experiment.formatValue(value) : ''} />
        ) : (
          <Control {...{ experiment, label, value, disabledReason, controls }} />
        )}
        {controls === null && !isSet && (
          <p>{stripMarkup(definition.values.map((each) => experiment.formatValue(each)).join(' | '))}</p>
        )}
        {controls !== null && <RunButton {...{ experiment, controls }} />}
      </div>
      {isShared && <small class="muted">{disabledReason ?? text.sharedChoice}</small>}
      {children}
    </div>
  );
}

/** Leads from the first value to a second one. Until that has been tried, it is the page's main button. */
function RunButton({ experiment, controls }: Pick<ControlProps, 'experiment' | 'controls'>) {
  const text = playerText.value;
  const { definition, value, isPlaying, isTried } = experiment;
  const [first, second = first] = definition.values;
  const run = (label: string, chosen: ExperimentValue) => (
    <Button kind={isTried ? 'plain' : 'main'} onClick={() => controls.choose(chosen)}>
      {label}
    </Button>
  );
  if (isPlaying) return <Button onClick={() => controls.skip()}>{text.skip}</Button>;
  if (isTried || value !== first) return run(text.runAgain, value);
  // The lesson's steps have already shown the run with the rule switched on.
  if (definition.control === 'rule') return run(text.switchOff, second);
  return experiment.chosen.value === undefined ? run(text.runTrial, first) : run(text.tryAnother, second);
}

function Setting({ label, value }: { readonly label: string; readonly value: string }) {
  return (
    <span class="experiment-setting">
      <span>{stripMarkup(label)}</span> <span>{stripMarkup(value)}</span>
    </span>
  );
}

/** The width that a row's labels have beside the Run button, in the units of a figure. On two lines, they have twice that. */
const rowWidth = 160;

/** Returns a number of columns that fills every row, so that four labels are one row or two pairs. */
function countColumns(labels: readonly string[]): number {
  const count = labels.length;
  const width = count * Math.max(...labels.map((label) => estimateWidth(stripMarkup(label))));
  if (width > rowWidth && count % 2 === 0) return 2;
  return width > 2 * rowWidth ? 1 : count;
}

type Target = { readonly label: string; readonly value: ExperimentValue; readonly isPressed: boolean };

function Targets(props: ControlProps & { readonly targets: readonly Target[] }) {
  const { label, targets, disabledReason, controls } = props;
  return (
    <fieldset
      class="experiment-targets"
      style={{ '--columns': countColumns(targets.map((each) => each.label)) }}
    >
      <legend>{stripMarkup(label)}</legend>
      {targets.map((target, i) => (
        <Button
          key={i}
          pressed={target.isPressed}
          disabledReason={disabledReason}
          onClick={() => controls.choose(target.value)}
        >
          {stripMarkup(target.label)}
        </Button>
      ))}
    </fieldset>
  );
}

function TargetButtons(props: ControlProps) {
  const { experiment } = props;
  const targets = experiment.definition.values.map((value) => ({
    label: experiment.formatValue(value),
    value,
    isPressed: value === props.value,
  }));
  return <Targets {...props} targets={targets} />;
}

/** A button for each node that can be clicked in the figure. */
function NodeToggles(props: ControlProps) {
  const { experiment } = props;
  const targets = experiment.names.flatMap((label, position) => {
    const value = experiment.findClickedValue(position);
    return value === undefined ? [] : { label, value, isPressed: hasNode(Number(props.value), position) };
  });
  return <Targets {...props} targets={targets} />;
}

/** A slider whose value's outcome is shown while the thumb is dragged. Other pages follow when it is released. */
function Slider({ experiment, label, value, disabledReason, controls }: ControlProps) {
  const commands = useCommands();
  const { values } = experiment.definition;
  const position = values.indexOf(value);
  useEffect(() => commands.actInBackground(() => experiment.prepare()), [experiment]);
  const format = (index: number): string => stripMarkup(experiment.formatValue(values.at(index) ?? value));
  return (
    <>
      <Setting label={label} value={format(position)} />
      <div class="experiment-slider">
        <input
          type="range"
          max={values.length - 1}
          value={position}
          disabled={disabledReason !== null}
          aria-label={stripMarkup(label)}
          aria-valuetext={format(position)}
          onInput={({ currentTarget: { valueAsNumber } }) =>
            commands.act(() => experiment.choose(values[valueAsNumber], false))
          }
          onChange={controls.isPrivate ? undefined : () => controls.choose(experiment.value)}
        />
        <span>{format(0)}</span>
        <span>{format(-1)}</span>
      </div>
    </>
  );
}

function RuleSwitch({ experiment, label, value, disabledReason, controls }: ControlProps) {
  const isOn = !experiment.isUnsafe(value);
  return (
    <>
      <Setting label={label} value="" />
      <button
        type="button"
        class="rule-switch"
        role="switch"
        aria-label={stripMarkup(label)}
        aria-checked={isOn}
        aria-disabled={disabledReason !== null}
        onClick={disabledReason === null ? () => controls.choose(isOn ? 'off' : 'on') : undefined}
      >
        {experiment.formatValue(value)}
      </button>
    </>
  );
}

/** Lists an experiment's outcomes so far. */
export function TrialList({ experiment, controls }: Props) {
  const title = playerText.value[controls === null || controls.isShared ? 'classTried' : 'youTried'];
  const { outcomes } = experiment;
  if (outcomes.length === 0) return null;
  return (
    <section class="trial-list" aria-live="off">
      <h2>{title}</h2>
      <ul>
        {outcomes.map(({ value, summary, isViolation }) => (
          <li key={value}>
            <span>{stripMarkup(experiment.formatValue(value))}</span>{' '}
            <strong class={isViolation ? 'trial-violation' : ''}>
              <ColouredSentence text={markUpExampleValues(summary)} />
            </strong>
          </li>
        ))}
      </ul>
    </section>
  );
}
