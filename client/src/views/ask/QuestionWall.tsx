import type { QuestionInfo } from '../../api/types.js';
import { runStrings } from '../../strings/index.js';
import { written } from '../cover/written.js';
import { spoken, useInvite } from '../parts/invite.js';
import { Sentence } from '../parts/Sentence.js';
import { QuestionPicture } from './QuestionPicture.js';
import type { QuestionWords } from './question-words.js';

/** Shows an open poll in the projector view, in type that is large enough for the back row. */
export function QuestionWall(props: { readonly question: QuestionInfo; readonly words: QuestionWords }) {
  const { question, words } = props;
  const text = runStrings.value.questions;
  const invite = useInvite();
  return (
    <main class="question-wall">
      <header>
        <div>
          <p class="question-before">
            <Sentence text={words.before} />
          </p>
          <h1>
            <Sentence text={words.ask} />
          </h1>
        </div>
        <p class="count">
          <strong>{question.answered}</strong> / {question.asked}
          <small>{text.haveAnswered}</small>
        </p>
      </header>
      <div class="question-body">
        {question.topic === 'warm-up' ? (
          <strong class="on-the-wall">{written(question.about[0] ?? '')}</strong>
        ) : (
          <QuestionPicture question={question} words={words} />
        )}
        <ol>
          {words.choices.map(({ letter, text: choice }) => (
            <li key={letter}>
              <span class="key">{letter}</span> {choice}
            </li>
          ))}
        </ol>
      </div>
      <footer class="question-foot">
        <p>
          {words.hint} {question.phase === 'talk' && text.talkNow}
        </p>
        {/* The join address, for students who arrive late. */}
        <p>
          {invite.address} <strong>{spoken(invite.code)}</strong>
        </p>
      </footer>
    </main>
  );
}
