import { useEffect, useRef, useState } from 'preact/hooks';
import { getProtocolName } from '../../protocols/registry.js';
import { Button } from '../../ui/Button.js';
import { Menu } from '../../ui/Menu.js';
import { Sentence } from '../../ui/Sentence.js';
import { ActionButton, isActionAvailable } from '../../workbench/actions/action.js';
import { actionText } from '../../workbench/actions/action.text.js';
import { useStores } from '../../workbench/stores/index.js';
import { hideSuggestions, skipSuggestion } from './actions.js';
import { type AnswerState, describeAnswer, trackAnswer } from './answers.js';
import { chooseSuggestion, type Suggestion } from './choose-suggestion.js';
import type { Experiment } from './experiment.js';
import { experiments, identify } from './experiments.js';
import { type Presentation, presentSuggestion } from './present-step.js';
import { readTableState } from './table-state.js';
import { tryNextText } from './text.js';
import './try-next.css';

/** The card that suggests a table's next experiment. It keeps its place between runs, and after the last experiment. */
export function TryNext() {
  const stores = useStores();
  const text = tryNextText.value;
  const table = readTableState(stores);
  const suggestion = table && chooseSuggestion(table);
  const presentation: Presentation =
    table === null
      ? { instruction: text.steps.wait, question: '' }
      : suggestion === null
        ? text.allDone
        : presentSuggestion(stores, table, suggestion);
  const key = JSON.stringify(suggestion && [identify(suggestion.experiment), suggestion.step]);
  const card = useSteady(key, { stepKey: key, suggestion, ...presentation });
  const isOutdated = card.stepKey !== key;
  const answer = useRef<AnswerState | null>(null);
  if (table !== null) answer.current = trackAnswer(answer.current, isOutdated ? null : suggestion, table);
  return (
    <section
      class={card.isQuiet ? 'try-next quiet' : card.joinsPlay ? 'try-next joins' : 'try-next'}
      aria-label={text.title}
    >
      <Card {...card} answer={describeAnswer(answer.current)} isOutdated={isOutdated} />
      <Menu label={text.options}>
        {suggestion !== null && <ActionButton action={skipSuggestion(suggestion)} />}
        <ActionButton action={hideSuggestions} />
      </Menu>
    </section>
  );
}

/** How long a step must last before the card shows it, in ms. The nodes' reports arrive one by one. */
const steadyMs = 400;

/** Returns `value` once its key has lasted for `steadyMs`, and until then the last value that did. */
function useSteady<Value>(key: string, value: Value): Value {
  const [steadyKey, setSteadyKey] = useState(key);
  const steady = useRef(value);
  useEffect(() => {
    const timer = setTimeout(() => setSteadyKey(key), steadyMs);
    return () => clearTimeout(timer);
  }, [key]);
  if (key === steadyKey) steady.current = value;
  return steady.current;
}

type CardProps = Presentation & {
  readonly suggestion: Suggestion | null;
  readonly stepKey: string;
  /** The answer to the previous experiment's question. */
  readonly answer: string | null;
  /** True if the table has just moved on, so that a press would repeat somebody else's. */
  readonly isOutdated: boolean;
};

function Card({ stepKey: key, suggestion, answer, isOutdated, ...presentation }: CardProps) {
  const { instruction, question, action, confirmation, isAutomatic, isQuiet } = presentation;
  const stores = useStores();
  // A press concerns one step, and is forgotten when the table has moved on.
  const [press, setPress] = useState<{ readonly key: string; readonly state: 'asking' | 'working' } | null>(
    null,
  );
  const state = press?.key === key ? press.state : null;
  const perform = (): void => {
    const working = { key, state: 'working' } as const;
    setPress(working);
    stores.commands.act(async () => {
      try {
        await action?.perform(stores, null);
      } finally {
        setPress((latest) => (latest === working ? null : latest));
      }
    }, action?.label(stores));
  };
  useEffect(() => {
    if (state === null) setPress(null);
    if (isAutomatic) perform();
  }, [key]);
  const words = useRef<HTMLDivElement>(null);
  const isAsking = state === 'asking';
  // The action bar may have a button with the same words, so a screen reader also gets the card's name.
  const label = isAsking ? confirmation : action?.label(stores);
  const onClick = (): void => {
    if (isOutdated) return;
    if (confirmation !== undefined && !isAsking) return setPress({ key, state: 'asking' });
    // The button may disappear, and would take the focus along.
    words.current?.focus({ preventScroll: true });
    perform();
  };
  return (
    <>
      <div class="try-next-words" ref={words} tabIndex={-1} aria-live="polite" aria-atomic="true">
        {(answer === null || isAsking) && (
          <small aria-hidden="true">{describePlace(isQuiet ? undefined : suggestion?.experiment)}</small>
        )}
        {isAsking ? (
          <p>{actionText.value.erases}</p>
        ) : (
          <>
            <div>
              {answer !== null && (
                <p class="try-next-answer">
                  <span aria-hidden="true">✓ </span>
                  <Sentence text={answer} />
                </p>
              )}
              {instruction !== '' && (
                <p class="try-next-instruction">
                  <Sentence text={instruction} />
                </p>
              )}
            </div>
            <p>
              <Sentence text={question} />
            </p>
          </>
        )}
      </div>
      {isAsking && <Button onClick={() => setPress(null)}>{tryNextText.value.buttons.cancel}</Button>}
      {action !== undefined && state !== 'working' && isActionAvailable(action, stores) && (
        <Button
          kind={isQuiet && !isAsking ? 'plain' : 'main'}
          label={`${tryNextText.value.title}: ${label}`}
          disabledReason={stores.commands.historyDisabledReason() ?? action.disabledReason?.(stores)}
          onClick={onClick}
        >
          {label}
        </Button>
      )}
    </>
  );
}

/** Returns the card's heading, with the experiment's place among those of its protocol. */
function describePlace(experiment: Experiment | undefined): string {
  const text = tryNextText.value;
  const peers = experiments.filter((each) => each.protocol === experiment?.protocol && each.needs.length > 0);
  if (!experiment?.protocol || !peers.includes(experiment)) return text.title;
  return `${text.title} · ${text.place(getProtocolName(experiment.protocol), peers.indexOf(experiment) + 1, peers.length)}`;
}
