import { useEffect, useState } from 'preact/hooks';
import type { PollInfo, QuorateApi } from '../../api/types.js';
import { useSustainedCondition } from '../../ui/hooks/timers.js';
import { useStores } from '../../workbench/stores/index.js';
import { requireRoom } from '../../workbench/stores/room.js';

/** How long an answer may stay unconfirmed before the page says that it is delayed, in ms. */
const delayNoticeMs = 1_000;

/** Returns the index of this student's choice in a poll, whether it is still being sent, and a function to change it. */
export function usePollAnswer(
  poll: PollInfo | null,
  send = (api: QuorateApi, choice: number) => api.polls.answer(choice),
) {
  const { room, commands } = useStores();
  // The room's signals are throttled, so a tap is shown from local state until their next update.
  const [tap, setTap] = useState<{ readonly poll: PollInfo | null; readonly choice: number }>();
  // Answering renders the whole page again. An effect does that only after the tap has been painted.
  useEffect(() => {
    if (tap !== undefined) commands.act(() => send(requireRoom(room).api, tap.choice));
  }, [tap]);
  const pending = tap?.poll === poll ? tap.choice : (poll?.pending ?? null);
  return {
    chosen: pending ?? poll?.ownAnswer ?? null,
    isPending: pending !== null,
    isDelayed: useSustainedCondition(pending !== null, delayNoticeMs),
    answer: (choice: number) => setTap({ poll, choice }),
  };
}
