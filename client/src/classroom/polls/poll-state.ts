import { signal } from '@preact/signals';
import type { PollInfo } from '../../api/types.js';
import type { Stores } from '../../workbench/stores/index.js';
import { getRoomInfo, getRoomLesson, getTabs } from '../../workbench/stores/room.js';

/** The serial number of the last poll whose result the user has dismissed. */
export const dismissedPoll = signal(0);

/** Returns the room's current poll, or null if there is none or a lesson displays it instead. */
export function getPoll(room: Stores['room']): PollInfo | null {
  return getRoomLesson(room) === null ? (getRoomInfo(room)?.poll ?? null) : null;
}

/** Whether this tab started the current poll. */
export function isPollOwner(room: Stores['room']): boolean {
  const by = getPoll(room)?.by;
  return getTabs(room).some(({ id, self }) => self && id === by);
}

/**
 * Whether the poll fills the screen. On the projector, a poll about a run does so only until it closes, unless
 * it has a correct choice to show. In a student's tab it does so until the student dismisses the result.
 */
export function isPollFullScreen({ room, navigation }: Stores<'room' | 'navigation'>): boolean {
  const poll = getPoll(room);
  if (poll === null) return false;
  if (navigation.isProjector)
    return (
      poll.run === null || poll.correctChoice !== null || poll.phase === 'open' || poll.phase === 'discuss'
    );
  return !isPollOwner(room) && poll.serial !== dismissedPoll.value;
}
