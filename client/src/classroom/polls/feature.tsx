import { Button } from '../../ui/Button.js';
import { ActionButton } from '../../workbench/actions/action.js';
import type { Feature } from '../../workbench/feature.js';
import { canManageRoom, getAssignment, getRoomInfo, getRoomLesson } from '../../workbench/stores/room.js';
import { NewPollForm, newPoll } from './NewPollForm.js';
import { PollBar, PollControls } from './PollControls.js';
import { PollPage } from './PollPage.js';
import { PollRecorder } from './PollRecorder.js';
import { isParticipationStored } from './participation.js';
import { describePoll } from './poll-headline.js';
import {
  areResultsStored,
  downloadPollResults,
  hasUnsavedResults,
  isResultStorageNearlyFull,
  savePollResults,
} from './poll-results.js';
import { getPoll, isPollFullScreen, isPollOwner } from './poll-state.js';
import { pollsText } from './text.js';

/** Polls that the teacher writes. */
export const polls: Feature = {
  slots: {
    page: (stores) => isPollFullScreen(stores) && <PollPage />,
    background: ({ room }) => canManageRoom(room) && <PollRecorder />,
    belowTopBar: ({ room, navigation }) =>
      canManageRoom(room) && !navigation.isProjector && <StorageNotice />,
    dialog: (_, { name }) => name === 'new-poll' && <NewPollForm />,
    aboveLobby: () => <PollBar />,
    menuItems: ({ room }) =>
      room !== null && (
        <>
          {getRoomLesson(room) === null && getAssignment(room) === null && <ActionButton action={newPoll} />}
          <ActionButton action={savePollResults} />
        </>
      ),
    headlineControls: ({ room }) => {
      const poll = getPoll(room);
      return poll !== null && isPollOwner(room) && <PollControls question={poll} />;
    },
  },
  unsavedData: ({ room }) => (hasUnsavedResults(getRoomInfo(room)?.code) ? [savePollResults] : []),
  headline: ({ room }) => {
    const poll = getPoll(room);
    return poll === null ? null : describePoll(poll);
  },
};

/** Warns that this browser cannot keep all poll results. */
function StorageNotice() {
  const text = pollsText.value;
  if (!areResultsStored.value || !isParticipationStored.value)
    return (
      <p class="error notice" role="alert">
        {text.notStored}
      </p>
    );
  if (!isResultStorageNearlyFull()) return null;
  return (
    <div class="prompt">
      <p role="status">{text.nearlyFull}</p>
      <Button onClick={() => downloadPollResults(undefined)}>{text.saveResults}</Button>
    </div>
  );
}
