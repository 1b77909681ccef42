import { useState } from 'preact/hooks';
import type { PollInfo } from '../../api/types.js';
import {
  useCluster,
  useCommands,
  useNavigation,
  useRoom,
  useRoster,
  useSelection,
  useViewStore,
} from '../../stores/index.js';
import { getTabs, requireRoom } from '../../stores/room.js';
import { Button } from '../../ui/Button.js';
import { closePollAndResume } from './close-poll.js';
import { getPollText } from './poll-text.js';
import { findUnresponsiveNodes } from './poll-validity.js';
import { pollsText } from './text.js';
import './polls.css';
import '../../screens/cluster/headline/headline.css';

/**
 * The buttons that advance a classroom poll to its next stage, shown to the user who started it.
 * Response counts are hidden by default, because this screen may be projected.
 */
export function PollControls(props: { readonly question: PollInfo }) {
  const { question } = props;
  const cluster = useCluster();
  const room = useRoom();
  const viewStore = useViewStore();
  const roster = useRoster();
  const commands = useCommands();
  const navigation = useNavigation();
  const selection = useSelection();
  const text = pollsText.value;
  const [isOpen, setIsOpen] = useState(false);
  const takesAnswers = question.phase === 'open' || question.phase === 'discuss';
  /**
   * Closes the poll. A built-in poll then resumes the cluster, whose behaviour reveals the correct answer. A
   * custom poll only publishes the response counts.
   */
  const close = async (): Promise<void> => {
    if (question.topic === 'own') return requireRoom(room).api.polls.reveal(null);
    if (question.topic === 'warm-up')
      return requireRoom(room).api.polls.reveal(question.choices.indexOf(question.about[0] ?? ''));
    return closePollAndResume(
      { cluster, room, viewStore, roster, commands, navigation, selection },
      question,
    );
  };
  const isOver = question.phase === 'revealed';
  const asleep = takesAnswers ? findUnresponsiveNodes(question, getTabs(room)) : [];
  return (
    <div class="buttons time-controls">
      {asleep.length > 0 && (
        <p class="unresponsive" role="status">
          {text.asleep(asleep.map((node) => roster.nameOf(node)))}
        </p>
      )}
      {question.counts !== null && (
        <Button kind="quiet" onClick={() => setIsOpen(!isOpen)}>
          {isOpen ? text.hideAnswers : text.showAnswers}
        </Button>
      )}
      {question.phase === 'open' && (
        <Button
          title={text.discussTitle}
          onClick={() => commands.act(() => requireRoom(room).api.polls.discuss())}
        >
          {text.discuss}
        </Button>
      )}
      {takesAnswers && (
        <Button kind="main" onClick={() => commands.act(close)}>
          {question.topic === 'own' || question.topic === 'warm-up' ? text.close : text.resumeAndReveal}
        </Button>
      )}
      {!takesAnswers && (
        <Button
          kind={isOver ? 'main' : 'plain'}
          onClick={() => commands.act(() => requireRoom(room).api.polls.withdraw())}
        >
          {isOver ? text.done : text.closePoll}
        </Button>
      )}
      {isOpen && <Counts question={question} />}
    </div>
  );
}

/** Shows how many students picked each choice, before and after the discussion. */
function Counts({ question }: { readonly question: PollInfo }) {
  const cluster = useCluster();
  const roster = useRoster();
  const { choices } = getPollText({ cluster, roster }, question);
  const { first, last } = question.counts ?? { first: null, last: [] };
  const most = Math.max(1, ...last, ...(first ?? []));
  return (
    <ul class="counts">
      {choices.map(({ letter, text }, i) => (
        <li key={letter} class={question.correctChoice === i ? 'correct-choice' : ''}>
          <span>{text}</span>
          <span class="count-bar" style={{ '--fraction': (last[i] ?? 0) / most }} />
          <span>
            {first !== null && `${first[i] ?? 0} → `}
            <strong>{last[i] ?? 0}</strong>
          </span>
        </li>
      ))}
    </ul>
  );
}
