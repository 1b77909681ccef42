import { ActionButton } from '../../workbench/actions/action.js';
import type { Feature } from '../../workbench/feature.js';
import { canManageRoom, getAssignment, getRoomLesson } from '../../workbench/stores/room.js';
import { NewPollForm, newPoll } from './NewPollForm.js';
import { PollBar, PollControls } from './PollControls.js';
import { PollPage } from './PollPage.js';
import { PollRecorder } from './PollRecorder.js';
import { describePoll } from './poll-headline.js';
import { getPoll, isPollFullScreen, isPollOwner } from './poll-state.js';

/** Polls that the teacher writes. */
export const polls: Feature = {
  slots: {
    page: (stores) => isPollFullScreen(stores) && <PollPage />,
    background: ({ room }) => canManageRoom(room) && <PollRecorder />,
    dialog: (_, { name }) => name === 'new-poll' && <NewPollForm />,
    aboveLobby: () => <PollBar />,
    menuItems: ({ room }) =>
      room !== null &&
      getRoomLesson(room) === null &&
      getAssignment(room) === null && <ActionButton action={newPoll} />,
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
