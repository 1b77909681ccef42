import { Button } from '../../../ui/Button.js';
import { Sentence } from '../../../ui/Sentence.js';
import type { QuizQuestion } from '../index.js';
import { quizText } from '../text.js';
import { LogComparisonTable } from './LogComparisonTable.js';
import {
  describeCorrectAnswer,
  describeIncomingMessage,
  describeNodeState,
  describeProtocolRule,
  explainAnswer,
  getChoiceLabels,
} from './quiz-text.js';
import './quiz.css';

type Props = {
  readonly stop: QuizQuestion;
  readonly isFirst: boolean;
  /** The student's answer, or null if there is none yet. */
  readonly given: QuizQuestion['answer'] | null;
  readonly onAnswer: (answer: QuizQuestion['answer']) => void;
  readonly onNext: () => void;
};

/** One step of the quiz: an incoming message, the node's current state and the possible responses. */
export function QuizStepView({ stop, isFirst, given, onAnswer, onNext }: Props) {
  const text = quizText.value;
  const own = text[stop.protocol];
  return (
    <>
      {isFirst && <p class="muted">{own.task}</p>}
      <h1>
        <Sentence text={describeIncomingMessage(stop)} />
      </h1>
      <p>
        <Sentence text={describeNodeState(stop)} />
      </p>
      {stop.protocol === 'raft' && <LogComparisonTable stop={stop} />}
      <div class="quiz-choices">
        {Object.entries(getChoiceLabels(stop)).map(([choice, label]) => (
          <Button
            key={choice}
            pressed={given === choice}
            disabledReason={given === null ? null : text.answered}
            onClick={() => onAnswer(choice)}
          >
            <span>
              <Sentence text={label} />
            </span>
          </Button>
        ))}
      </div>
      <div class="quiz-verdict" role="status">
        {given !== null && (
          <>
            <p class="quiz-feedback">{describeCorrectAnswer(stop, given === stop.answer)}</p>
            <p>
              <Sentence text={explainAnswer(stop)} />
            </p>
            <p class="muted">{describeProtocolRule(stop)}</p>
          </>
        )}
      </div>
      {given !== null && (
        <Button kind="main" onClick={onNext}>
          {text.next}
        </Button>
      )}
      <details class="quiz-glossary" open={isFirst}>
        <summary>{own.glossaryTitle}</summary>
        {own.glossary.map((line) => (
          <p key={line}>{line}</p>
        ))}
      </details>
    </>
  );
}
