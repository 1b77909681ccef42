import type { ComponentChildren } from 'preact';
import { getProtocolName } from '../../../protocols/registry.js';
import { Sentence } from '../../../ui/Sentence.js';
import type { QuizQuestion } from '../index.js';
import { quizText } from '../text.js';
import {
  describeCorrectAnswer,
  describeIncomingMessage,
  describeProtocolRule,
  explainAnswer,
} from './quiz-text.js';
import './quiz.css';

type Props = {
  readonly stops: readonly QuizQuestion[];
  readonly answers: readonly QuizQuestion['answer'][];
  readonly children: ComponentChildren;
};

/** Shows the quiz score and the protocol rules to revise for each wrong answer. */
export function QuizResult({ stops, answers, children }: Props) {
  const text = quizText.value;
  const wrong = stops.filter(({ answer }, i) => answers[i] !== answer);
  const rules = [...new Set(wrong.map(describeProtocolRule))];
  const name = getProtocolName(stops[0]?.protocol ?? '');
  return (
    <>
      <h1>{text.result(stops.length - wrong.length, stops.length, name)}</h1>
      {rules.length > 0 && <p>{text.review}</p>}
      {rules.map((rule) => (
        <section key={rule} class="quiz-rule">
          <h2>{rule}</h2>
          {wrong
            .filter((stop) => describeProtocolRule(stop) === rule)
            .map((stop) => (
              <p key={stop.scenario}>
                <Sentence
                  text={`${describeIncomingMessage(stop)} ${describeCorrectAnswer(stop, false)} ${explainAnswer(stop)}`}
                />
              </p>
            ))}
        </section>
      ))}
      <div class="buttons">{children}</div>
    </>
  );
}
