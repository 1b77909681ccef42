import type { PollInfo } from '../../api/types.js';
import { formatRoomCode, useInvite } from '../../screens/lobby/invite/invite.js';
import { redact } from '../../ui/redaction/redact.js';
import { Sentence } from '../../ui/Sentence.js';
import { PollDiagram } from './PollDiagram.js';
import type { PollText } from './poll-text.js';
import { pollsText } from './text.js';
import './polls.css';

/** Shows an open poll in the projector view, in type that is large enough for the back row. */
export function ProjectorPoll(props: { readonly question: PollInfo; readonly texts: PollText }) {
  const { question, texts } = props;
  const text = pollsText.value;
  const invite = useInvite();
  return (
    <main class="projector-poll">
      <header>
        <div>
          <p class="poll-before">
            <Sentence text={texts.before} />
          </p>
          <h1>
            <Sentence text={texts.ask} />
          </h1>
        </div>
        <p class="count">
          <strong>{question.answered}</strong> / {question.participants}
          <small>{text.haveAnswered}</small>
        </p>
      </header>
      <div class="poll-body">
        {question.topic === 'warm-up' ? (
          <strong class="projector-value">{redact(question.about[0] ?? '')}</strong>
        ) : (
          <PollDiagram question={question} texts={texts} />
        )}
        <ol>
          {texts.choices.map(({ letter, text: choice }) => (
            <li key={letter}>
              <span class="key">{letter}</span> {choice}
            </li>
          ))}
        </ol>
      </div>
      <footer class="poll-footer">
        <p>
          {texts.hint} {question.phase === 'discuss' && text.discussNow}
        </p>
        {/* The join address, for students who arrive late. */}
        <p>
          {invite.address} <strong>{formatRoomCode(invite.code)}</strong>
        </p>
      </footer>
    </main>
  );
}
