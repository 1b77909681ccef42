import { useLayoutEffect, useState } from 'preact/hooks';
import { Button } from '../../../ui/Button.js';
import { Sentence } from '../../../ui/Sentence.js';
import { stripMarkup } from '../../../ui/text/sentence.js';
import type { ExperimentSession } from '../experiment-session.js';
import type { ExperimentValue } from '../lesson.js';
import { playerText } from '../text.js';
import './experiment.css';

export type ExperimentControls = {
  /** Whether a group shares the controls. A new choice must then wait for the current trial to end. */
  readonly isShared?: boolean;
  choose(value: ExperimentValue): void;
  skip(): void;
};

type Props = {
  readonly experiment: ExperimentSession;
  /** Null on a page that only follows someone else's choices. */
  readonly controls: ExperimentControls | null;
};
type ControlProps = {
  readonly experiment: ExperimentSession;
  readonly label: string;
  readonly value: ExperimentValue;
  readonly disabledReason: string | null;
  readonly onChoose: (value: ExperimentValue) => void;
};

const controlViews = { target: TargetButtons, slider: Slider, rule: RuleSwitch };

/** Shows an experiment's control, and the outcomes so far. */
export function ExperimentView({ experiment, controls }: Props) {
  const text = playerText.value;
  const { definition, isPlaying } = experiment;
  const label = experiment.text?.label;
  if (label === undefined) return null;
  const chosen = experiment.chosen.value;
  const value = chosen ?? definition.values[0];
  const Control = controlViews[definition.control];
  const isSet = chosen !== undefined || definition.control !== 'target';
  const runLabel = chosen === undefined ? text.runTrial : text.runAgain;
  const isShared = controls?.isShared === true;
  const disabledReason = isShared && isPlaying ? text.sharedTrial : null;
  return (
    <div class="experiment" aria-live="off" data-playing={isPlaying}>
      <div class={`experiment-control ${experiment.isUnsafe(value) ? 'unsafe' : ''}`}>
        {controls === null ? (
          <Setting label={label} value={isSet ? experiment.formatValue(value) : ''} />
        ) : (
          <Control {...{ experiment, label, value, disabledReason }} onChoose={controls.choose} />
        )}
        {controls === null && !isSet && (
          <p>{stripMarkup(definition.values.map((each) => experiment.formatValue(each)).join(' | '))}</p>
        )}
        {controls !== null && (isPlaying || definition.control !== 'target') && (
          <Button onClick={() => (isPlaying ? controls.skip() : controls.choose(value))}>
            {isPlaying ? text.skip : runLabel}
          </Button>
        )}
      </div>
      {isShared && <small class="muted">{disabledReason ?? text.sharedChoice}</small>}
      <TrialList
        experiment={experiment}
        title={controls === null || isShared ? text.classTried : text.youTried}
      />
    </div>
  );
}

function Setting({ label, value }: { readonly label: string; readonly value: string }) {
  return (
    <span class="experiment-setting">
      <span>{stripMarkup(label)}</span> <span>{stripMarkup(value)}</span>
    </span>
  );
}

function TargetButtons({ experiment, label, disabledReason, onChoose }: ControlProps) {
  return (
    <fieldset class="experiment-targets">
      <legend>{stripMarkup(label)}</legend>
      {experiment.definition.values.map((value) => (
        <Button
          key={value}
          pressed={value === experiment.chosen.value}
          disabledReason={disabledReason}
          onClick={() => onChoose(value)}
        >
          {stripMarkup(experiment.formatValue(value))}
        </Button>
      ))}
    </fieldset>
  );
}

/** A slider whose label follows the thumb. The trial starts when the thumb is released. */
function Slider({ experiment, label, value, disabledReason, onChoose }: ControlProps) {
  const { values } = experiment.definition;
  const [position, setPosition] = useState(values.indexOf(value));
  useLayoutEffect(() => setPosition(values.indexOf(value)), [values, value]);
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
          onInput={({ currentTarget }) => setPosition(currentTarget.valueAsNumber)}
          onChange={({ currentTarget }) => onChoose(values[currentTarget.valueAsNumber] ?? value)}
        />
        <span>{format(0)}</span>
        <span>{format(-1)}</span>
      </div>
    </>
  );
}

function RuleSwitch({ experiment, label, value, disabledReason, onChoose }: ControlProps) {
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
        onClick={disabledReason === null ? () => onChoose(isOn ? 'off' : 'on') : undefined}
      >
        {experiment.formatValue(value)}
      </button>
    </>
  );
}

function TrialList({ experiment, title }: Pick<Props, 'experiment'> & { readonly title: string }) {
  const { outcomes } = experiment;
  if (outcomes.length === 0) return null;
  return (
    <section class="trial-list">
      <h2>{title}</h2>
      <ul>
        {outcomes.map(({ value, summary, isViolation }) => (
          <li key={value}>
            <span>{stripMarkup(experiment.formatValue(value))}</span>{' '}
            <strong class={isViolation ? 'trial-violation' : ''}>
              <Sentence text={summary} />
            </strong>
          </li>
        ))}
      </ul>
    </section>
  );
}
