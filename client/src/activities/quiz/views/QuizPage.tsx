import { quorateVersion } from '@quorate/runtime/util';
import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import { Button, type ButtonKind } from '../../../ui/Button.js';
import { formatRoute, type Route } from '../../../ui/platform/routes.js';
import { language } from '../../../ui/text/language.js';
import { PageHeader } from '../../../workbench/frame/Header.js';
import { ContentsLink } from '../../../workbench/frame/SiteHeader.js';
import type { CourseEntry } from '../../lesson/lesson.js';
import { markCompleted } from '../../progress.js';
import type { Question, Quiz, RuleText } from '../quiz.js';
import { quizText } from '../text.js';
import { QuestionView } from './QuestionView.js';
import { RuleSources } from './RuleSources.js';
import './quiz.css';
import { Sentence } from '../../../ui/Sentence.js';

type PageProps = {
  readonly quiz: Quiz;
  readonly getUnitTitle: () => string;
  readonly first: Route<'quiz'>;
  readonly findLesson: (id: string | null) => CourseEntry | undefined;
  /** Renders the link that leads on from the score. */
  readonly renderNextLink: (kind: ButtonKind) => ComponentChildren;
};

/** With a smaller share of correct answers, the score suggests another attempt. */
const passingShare = 0.75;

/** The page on which a learner plays one node, and chooses its response to each message. */
export function QuizPage({ getUnitTitle, first, ...props }: PageProps) {
  const [route, setRoute] = useState(first);
  useEffect(
    () => history.replaceState(null, '', formatRoute('quiz', { ...route, v: quorateVersion })),
    [route],
  );
  return (
    <>
      <PageHeader>
        <ContentsLink />
      </PageHeader>
      <main class="quiz">
        <p class="quiz-title">
          <strong>{quizText.value.title}</strong>
          <span class="muted">{getUnitTitle()}</span>
        </p>
        <Attempt key={route.seed} {...props} route={route} onChange={setRoute} />
      </main>
    </>
  );
}

type Props = Pick<PageProps, 'quiz' | 'findLesson' | 'renderNextLink'> & {
  readonly route: Route<'quiz'>;
  readonly onChange: (route: Route<'quiz'>) => void;
};

/** One attempt at a quiz: shows the questions one at a time, and then the score. */
function Attempt({ quiz, findLesson, renderNextLink, route, onChange }: Props) {
  const { seed, answers } = route;
  const text = quizText.value;
  const { questions, error } = useQuestions(quiz, seed);
  const [at, setAt] = useState(answers.length);
  const isFinished = questions.length > 0 && answers.length >= questions.length;
  useEffect(() => {
    if (isFinished) markCompleted(`quiz:${route.quiz}`);
  }, [isFinished]);
  useLayoutEffect(() => {
    scrollTo(0, 0);
  }, [at]);
  if (error !== null)
    return (
      <p class="error" role="alert">
        {error}
      </p>
    );
  if (questions.length === 0)
    return (
      <p class="muted" role="status">
        {text.loading}
      </p>
    );
  const findRuleLesson = (rule: string) => findLesson(quiz.lessons[rule] ?? null);
  const question = questions[at];
  if (question === undefined)
    return (
      <QuizResult
        {...{ quiz, questions, answers, findRuleLesson, renderNextLink }}
        onRetry={() => onChange({ ...route, seed: seed + 1, answers: [] })}
      />
    );
  return (
    <>
      <ol class="quiz-marks" aria-label={text.progress(at + 1, questions.length)}>
        {questions.map(({ answer }, i) =>
          i < answers.length ? (
            <ResultMark key={i} isCorrect={answers[i] === answer} />
          ) : (
            <li key={i} class="quiz-mark" aria-current={i === at}>
              {i + 1}
            </li>
          ),
        )}
      </ol>
      <QuestionView
        key={at}
        quiz={quiz}
        question={question}
        lesson={findRuleLesson(question.rule.id)}
        isFirst={at === 0}
        given={answers[at] ?? null}
        onAnswer={(answer) => onChange({ ...route, answers: [...answers, answer] })}
        onNext={() => setAt(at + 1)}
      />
    </>
  );
}

/**
 * Generates the quiz's questions, and regenerates them when the language changes. The list is empty until
 * they are ready.
 */
function useQuestions(quiz: Quiz, seed: number) {
  const [questions, setQuestions] = useState<readonly Question[]>([]);
  const [error, setError] = useState<string | null>(null);
  useEffect(() => {
    quiz
      .generate(seed)
      .then(setQuestions, (cause: unknown) =>
        setError(cause instanceof Error ? cause.message : String(cause)),
      );
  }, [quiz, seed, language.value]);
  return { questions, error };
}

type QuizResultProps = Pick<PageProps, 'quiz' | 'renderNextLink'> & {
  readonly questions: readonly Question[];
  readonly answers: readonly string[];
  readonly findRuleLesson: (rule: string) => CourseEntry | undefined;
  readonly onRetry: () => void;
};

type Result = Question & { readonly isCorrect: boolean };

/** Shows the score, and each of the protocol's rules with the learner's answers about it. */
function QuizResult({ quiz, questions, answers, findRuleLesson, renderNextLink, onRetry }: QuizResultProps) {
  const results = questions.map((question, i) => ({
    ...question,
    isCorrect: answers[i] === question.answer,
  }));
  const score = results.filter(({ isCorrect }) => isCorrect).length;
  const hasPassed = score >= passingShare * results.length;
  return (
    <>
      <h1>{quizText.value.score(score, results.length)}</h1>
      <div>
        {Object.entries(quiz.text.value.rules).map(([id, rule]) => (
          <RuleResult
            key={id}
            rule={rule}
            lesson={findRuleLesson(id)}
            results={results.filter((result) => result.rule.id === id)}
          />
        ))}
      </div>
      <div class="buttons">
        <Button kind={hasPassed ? 'plain' : 'main'} onClick={onRetry}>
          {quizText.value.again}
        </Button>
        {renderNextLink(hasPassed ? 'main' : 'plain')}
      </div>
    </>
  );
}

type RuleResultProps = {
  readonly rule: RuleText;
  readonly lesson: CourseEntry | undefined;
  readonly results: readonly Result[];
};

function RuleResult({ rule, lesson, results }: RuleResultProps) {
  const missed = results.filter(({ isCorrect }) => !isCorrect);
  return (
    <section class="quiz-rule">
      <h2>{rule.statement}</h2>
      <ul class="quiz-marks">
        {results.map(({ isCorrect }, i) => (
          <ResultMark key={i} isCorrect={isCorrect} />
        ))}
      </ul>
      <RuleSources source={rule.source} lesson={missed.length > 0 ? lesson : undefined} />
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

/** A list item with a tick or a cross, for one answer. */
function ResultMark({ isCorrect }: { readonly isCorrect: boolean }) {
  const { marks } = quizText.value;
  return (
    <li class={isCorrect ? 'quiz-mark right' : 'quiz-mark wrong'}>
      <span role="img" aria-label={isCorrect ? marks.correct : marks.incorrect}>
        {isCorrect ? '✓' : '✗'}
      </span>
    </li>
  );
}
