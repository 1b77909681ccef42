import type { ComponentChildren } from 'preact';
import { Sentence } from '../../../ui/Sentence.js';
import type { Question, Quiz, RuleText } from '../quiz.js';
import { quizText } from '../text.js';
import { ResultMark } from './ResultMark.js';
import './quiz.css';

type Props = {
  readonly quiz: Quiz;
  readonly questions: readonly Question[];
  readonly answers: readonly string[];
  readonly children: ComponentChildren;
};

type Result = Question & { readonly isCorrect: boolean };

/** Shows the score, and each of the protocol's rules with the learner's answers about it. */
export function QuizResult({ quiz, questions, answers, children }: Props) {
  const results = questions.map((question, i) => ({
    ...question,
    isCorrect: answers[i] === question.answer,
  }));
  return (
    <>
      <h1>{quizText.value.score(results.filter(({ isCorrect }) => isCorrect).length, results.length)}</h1>
      <div>
        {Object.entries(quiz.text.value.rules).map(([id, rule]) => (
          <RuleResult key={id} rule={rule} results={results.filter((result) => result.rule.id === id)} />
        ))}
      </div>
      <div class="buttons">{children}</div>
    </>
  );
}

function RuleResult({ rule, results }: { readonly rule: RuleText; readonly results: readonly Result[] }) {
  const missed = results.filter(({ isCorrect }) => !isCorrect);
  return (
    <section class="quiz-rule">
      <h2>{rule.statement}</h2>
      <ul class="quiz-marks">
        {results.map(({ isCorrect }, i) => (
          <ResultMark key={i} isCorrect={isCorrect} />
        ))}
      </ul>
      <p class="quiz-note">{rule.source}</p>
      {missed.length > 0 && (
        <details>
          <summary>{quizText.value.review}</summary>
          {missed.map(({ message, choices, answer, explanation }, i) => (
            <p key={i}>
              <Sentence text={`${message} → ${choices[answer]}. ${explanation}`} />
            </p>
          ))}
        </details>
      )}
    </section>
  );
}
