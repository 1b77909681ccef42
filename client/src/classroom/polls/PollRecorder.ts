import { useEffect } from 'preact/hooks';
import { useStores } from '../../workbench/stores/index.js';
import { getRoomInfo } from '../../workbench/stores/room.js';
import { getResultKey, recordPollResult } from '../record/record-poll.js';
import { getPoll } from './poll-state.js';
import { getPollText } from './poll-text.js';

/** Records the current poll's result whenever it changes. Renders nothing. */
export function PollRecorder() {
  const { cluster, room } = useStores();
  const poll = getPoll(room);
  const roomCode = getRoomInfo(room)?.code;
  useEffect(() => {
    if (roomCode === undefined || poll === null) return;
    const { ask, scenario, choices } = getPollText(poll);
    recordPollResult(roomCode, poll, {
      question: `${scenario} ${ask}`.trim(),
      choices: choices.map(({ text }) => text),
    });
  }, [getResultKey(cluster, poll)]);
  return null;
}
