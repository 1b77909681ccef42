import type { QuestionInfo } from '../../api/types.js';
import { runStrings } from '../../strings/index.js';
import { Button } from '../parts/Button.js';
import { Sentence } from '../parts/Sentence.js';
import { useLasting } from '../parts/useLasting.js';
import { useScreen } from '../screen.js';
import { QuestionPicture } from './QuestionPicture.js';
import { QuestionWall } from './QuestionWall.js';
import { type QuestionWords, reasonOf, wordsOfQuestion } from './question-words.js';

/** An answer normally arrives at once; only a longer delay is worth a message. */
const delayNoticeMs = 1_000;

/** The full-screen page that students and projector views see during a poll. */
export function QuestionPage() {
  const screen = useScreen();
  const question = screen.question.value;
  if (question === null) return null;
  const words = wordsOfQuestion(screen, question);
  if (screen.isWall) return <QuestionWall question={question} words={words} />;
  return (
    <>
      <Step question={question} words={words} />
      {/* A co-host can withdraw the poll, because its owner may have left. */}
      {screen.mayManage && (
        <Button kind="quiet" onClick={() => screen.act(() => screen.app.quorate.questions.withdraw())}>
          {runStrings.value.questions.takeAway}
        </Button>
      )}
    </>
  );
}

function Step({ question, words }: Props) {
  switch (question.phase) {
    case 'open':
    case 'talk':
      return <Asked question={question} words={words} />;
    case 'closed':
      return <Waiting question={question} words={words} />;
    case 'told':
      return <Told question={question} words={words} />;
  }
}

type Props = { readonly question: QuestionInfo; readonly words: QuestionWords };

function Asked({ question, words }: Props) {
  const screen = useScreen();
  const text = runStrings.value.questions;
  const { pending } = question;
  const chosen = pending ?? question.own;
  const isDelayed = useLasting(pending !== null, delayNoticeMs);
  const answer = (choice: number): void => screen.act(() => screen.app.quorate.questions.answer(choice));
  return (
    <main class="mine asked">
      <p class="question-before">
        <Sentence text={words.before} />
      </p>
      <h1>
        <Sentence text={words.ask} />
      </h1>
      <QuestionPicture question={question} words={words} />
      {words.hint !== '' && <p class="soft">{words.hint}</p>}
      <ul class="answer-list">
        {words.choices.map(({ letter, text: choice, node }, i) => (
          <li key={letter}>
            <button type="button" aria-pressed={chosen === i} onClick={() => answer(i)}>
              <span class="letter">{letter}</span>
              <span>{node !== null && screen.tab(node)?.self === true ? text.you(choice) : choice}</span>
              <span class="tick">{chosen === i ? (pending === null ? '✓' : '…') : ''}</span>
            </button>
          </li>
        ))}
      </ul>
      {isDelayed && (
        <p class="question-talk" role="status">
          {text.stillSending}
        </p>
      )}
      {question.phase === 'talk' && <p class="question-talk">{text.talkNow}</p>}
      <p class="soft">{text.canChange}</p>
    </main>
  );
}

/** Asks the student to watch the projector while the run continues. */
function Waiting({ question, words }: Props) {
  const text = runStrings.value.questions;
  const own = question.own === null ? undefined : words.choices[question.own];
  return (
    <main class="mine asked look-up">
      <h1>{text.lookUp}</h1>
      <p>{own === undefined ? text.youSaidNothing : text.youSaid(own.text)}</p>
    </main>
  );
}

function Told({ question, words }: Props) {
  const screen = useScreen();
  const text = runStrings.value.questions;
  const { own, right } = question;
  const chosen = own === null ? undefined : words.choices[own];
  const came = right === null ? undefined : words.choices[right];
  const why = reasonOf(screen, question);
  return (
    <main class="mine asked look-up">
      <p class="question-before">
        <Sentence text={words.ask} />
      </p>
      <h1>
        {came === undefined
          ? question.topic === 'own'
            ? text.noneIsRight
            : text.isVoid
          : chosen === undefined
            ? came.text
            : own === right
              ? text.isRight
              : text.isWrong}
      </h1>
      <dl>
        {/* For a student who did not answer, the heading already shows the correct choice. */}
        {came !== undefined && chosen !== undefined && (
          <div>
            <dt>{text.answer}</dt>
            <dd>{came.text}</dd>
          </div>
        )}
        {chosen !== undefined && own !== right && (
          <div>
            <dt>{text.yours}</dt>
            <dd>{chosen.text}</dd>
          </div>
        )}
      </dl>
      {why !== '' && (
        <p>
          <Sentence text={why} />
        </p>
      )}
      <Button
        kind="main"
        onClick={() => {
          screen.answerSeen.value = question.serial;
        }}
      >
        {text.back}
      </Button>
    </main>
  );
}
