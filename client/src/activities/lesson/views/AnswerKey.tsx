import type { StepText } from '../lesson.js';
import { getChoiceLetter } from '../step-text.js';
import { playerText } from '../text.js';
import { ColouredSentence } from './StepView.js';
import './step.css';

type Props = { readonly choices: NonNullable<StepText['choices']>; readonly answer: string };

/** Lists a question's right choice with its reason, and then each wrong one with the reply to its misconception. */
export function AnswerKey({ choices, answer }: Props) {
  const text = playerText.value;
  const lettered = Object.entries(choices).map(([id, choice], i) => ({
    ...choice,
    letter: getChoiceLetter(i),
    isCorrect: id === answer,
  }));
  return (
    <dl class="answer-key">
      {lettered
        .toSorted((a, b) => Number(b.isCorrect) - Number(a.isCorrect))
        .map(({ letter, label, reply, isCorrect }) => (
          <div key={letter} data-correct={isCorrect}>
            <dt>
              <ColouredSentence
                text={isCorrect ? text.rightAnswer(`${letter}. ${label}`) : `${letter}. ${label}`}
              />
            </dt>
            <dd>
              <ColouredSentence text={reply} />
            </dd>
          </div>
        ))}
    </dl>
  );
}
