import { ActionButton } from '../../screens/actions/action.js';
import type { Feature } from '../../screens/feature.js';
import { canManageRoom } from '../../stores/room.js';
import { NewPollForm, newPoll } from './NewPollForm.js';
import { PollBar, PollControls } from './PollControls.js';
import { PollPage } from './PollPage.js';
import { PollRecorder } from './PollRecorder.js';
import { describePoll } from './poll-headline.js';
import { areResultsStored, savePollResults } from './poll-results.js';
import { getPoll, isPollFullScreen, isPollOwner } from './poll-state.js';
import { pollsText } from './text.js';

/** Polls that the teacher writes. */
export const polls: Feature = {
  slots: {
    page: (stores) => isPollFullScreen(stores) && <PollPage />,
    background: ({ room }) => canManageRoom(room) && <PollRecorder />,
    notices: ({ navigation }) =>
      !areResultsStored.value &&
      !navigation.isProjector && (
        <p class="error notice" role="alert">
          {pollsText.value.notStored}
        </p>
      ),
    dialog: (_, { name }) => name === 'new-poll' && <NewPollForm />,
    aboveLobby: () => <PollBar />,
    menuItems: ({ room }) => room !== null && <ActionButton action={savePollResults} />,
    lobbyMenuItems: () => <ActionButton action={newPoll} />,
    headlineControls: ({ room }) => {
      const poll = getPoll(room);
      return poll !== null && isPollOwner(room) && <PollControls question={poll} />;
    },
  },
  headline: ({ room }) => {
    const poll = getPoll(room);
    return poll === null ? null : describePoll(poll);
  },
};
