import { getOwn } from '@quorate/protocols/core';
import { useContext } from 'preact/hooks';
import type { LessonWording } from '../../../api/types.js';
import { Sentence } from '../../../ui/Sentence.js';
import { colourValue } from '../../../workbench/colour-value.js';
import { useStores } from '../../../workbench/stores/index.js';
import { getRoomInfo, getTabs } from '../../../workbench/stores/room.js';
import { TextWithTerms } from '../../glossary/TextWithTerms.js';
import type { CourseEntry, Lesson, Scene, StepText } from '../lesson.js';
import { getChoiceLetter, getRoomWording, getStepText, RehearsedWording } from '../step-text.js';
import { playerText } from '../text.js';
import './step.css';

/** Returns the teacher's wording of the displayed lesson, if any. */
export function useWording(): LessonWording | undefined {
  const { room } = useStores();
  return useContext(RehearsedWording) ?? getRoomWording(getRoomInfo(room));
}

/** Returns a function that gives the text of a lesson's scene, with the names of this page's nodes. */
export function useStepText(lesson: Lesson): (scene: Scene) => StepText {
  const { roster, room } = useStores();
  // A lesson that has moved to a simulation still shows the result of a question about the room's tabs.
  const findName = (id: string) =>
    roster.tab(id) ? roster.nameOf(id) : getTabs(room).find((tab) => tab.id === id)?.name;
  const wording = useWording();
  return (scene) => getStepText(lesson, scene, findName, wording);
}

/** Renders a sentence in which each value has the colour that it has in the figure. */
export function ColouredSentence({ text }: { readonly text: string }) {
  return <Sentence text={text} quote={colourValue} />;
}

/** Shows a lesson's place in the course, its title and the current step's number. */
export function LessonHeading({
  entry,
  step,
  groupName,
}: {
  readonly entry: CourseEntry;
  readonly step: number;
  readonly groupName?: string | undefined;
}) {
  const text = playerText.value;
  const { lesson, unit, number } = entry;
  const stepNames = Object.keys(lesson.steps);
  return (
    <div class="lesson-heading">
      <h1>{lesson.text.value.title}</h1>
      <p class="muted">{groupName ?? text.place(unit.getTitle(), number, unit.lessonCount)}</p>
      <div class="lesson-progress" role="img" aria-label={text.step(step, stepNames.length)}>
        {stepNames.map((name, i) => (
          <span key={name} class={i < step ? 'reached' : ''} />
        ))}
      </div>
    </div>
  );
}

/** Shows a step's explanation. */
export function StepBody({ text: { body } }: { readonly text: Pick<StepText, 'body'> }) {
  return (
    <div class="step-body">
      <TextWithTerms key={body} text={body} />
    </div>
  );
}

type QuestionProps = {
  readonly text: Pick<StepText, 'question' | 'choices'>;
  readonly chosen: string | undefined;
  /** Null if the choice can no longer be changed. */
  readonly onChoose: ((choice: string) => void) | null;
  /** Leaves more space for a figure on a phone and on the projector. */
  readonly isDense?: boolean;
  /** Returns what to show at the end of a choice, such as how many have chosen it. */
  readonly annotate?: ((choice: string) => string | false) | undefined;
};

/** Shows a step's question and its choices. Renders nothing if the step has no question. */
export function StepQuestion({
  text: { question, choices = {} },
  chosen,
  onChoose,
  isDense,
  annotate,
}: QuestionProps) {
  if (question === undefined) return null;
  return (
    <fieldset class="step-question" tabindex={-1} disabled={onChoose === null}>
      <legend>
        <TextWithTerms key={question} text={question} />
      </legend>
      <div class={`step-choices ${isDense ? 'dense' : ''}`}>
        {Object.entries(choices).map(([id, { label }], i) => (
          <button key={id} type="button" aria-pressed={id === chosen} onClick={() => onChoose?.(id)}>
            <kbd>{getChoiceLetter(i)}</kbd>
            <span>
              <ColouredSentence text={label} />
            </span>
            {annotate?.(id) && <small>{annotate(id)}</small>}
          </button>
        ))}
      </div>
    </fieldset>
  );
}

/** Shows whether the learner's prediction in an earlier scene was correct, and why. */
export function PredictionFeedback(props: {
  readonly lesson: Lesson;
  readonly asked: Scene;
  readonly chosen: string;
}) {
  const { lesson, asked, chosen } = props;
  const { choices = {} } = useStepText(lesson)(asked);
  const answer = lesson.steps[asked.step]?.answer;
  return <ChoiceReply choices={choices} chosen={chosen} answer={answer} />;
}

/** Shows the reply to a prediction. Renders nothing if `chosen` is not one of the choices. */
export function ChoiceReply(props: {
  readonly choices: NonNullable<StepText['choices']>;
  readonly chosen: string;
  /** The correct choice. */
  readonly answer: string | undefined;
  /** Returns the line above the reply. The default calls the choice a prediction. */
  readonly formatCaption?: (label: string) => string;
}) {
  const text = playerText.value;
  const { choices, chosen, answer, formatCaption = text.yourPrediction } = props;
  const choice = getOwn(choices, chosen);
  if (choice === undefined) return null;
  const isCorrect = chosen === answer;
  const correction = isCorrect ? undefined : getOwn(choices, answer ?? '');
  return (
    <div class={`prediction-feedback ${isCorrect ? 'correct' : ''}`}>
      <small>
        <ColouredSentence text={formatCaption(choice.label)} />
      </small>
      <p>
        <strong>{isCorrect ? text.correct : text.incorrect}</strong> <ColouredSentence text={choice.reply} />
      </p>
      {correction !== undefined && (
        <strong>
          <ColouredSentence text={text.rightAnswer(correction.label)} />
        </strong>
      )}
    </div>
  );
}
