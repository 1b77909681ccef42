import { isRunActive } from '../../cluster/cluster.js';
import type { Action } from '../../screens/actions/action.js';
import { ActionButton, controlRun } from '../../screens/actions/action.js';
import { narrationText } from '../../screens/cluster/headline/text.js';
import { useStores } from '../../stores/index.js';
import { canManageRoom, requireRoom } from '../../stores/room.js';
import { Button } from '../../ui/Button.js';
import { usePeriodicRerender } from '../../ui/hooks/usePeriodicRerender.js';
import { stripMarkup } from '../../ui/text/sentence.js';
import { getPollContext } from './poll-context.js';
import { getPoll } from './poll-state.js';
import { getPollText } from './poll-text.js';
import { suggestPolls } from './templates/index.js';
import { pollsText } from './text.js';

/** A button that starts the built-in poll that best fits the current state of the run. */
export function SuggestedPollButton() {
  const stores = useStores();
  const { room, connection, commands } = stores;
  const text = pollsText.value;
  usePeriodicRerender(500);
  if (!canManageRoom(room) || getPoll(room) !== null) return null;
  // The playground has no class to poll.
  const [best] = connection !== null ? suggestPolls(getPollContext(stores)) : [];
  if (best === undefined) return <ActionButton action={resumeRun} />;
  const ask = stripMarkup(getPollText(stores, best).ask);
  return (
    <Button
      kind="main"
      disabledReason={commands.historyDisabledReason()}
      title={ask}
      onClick={() => commands.act(() => requireRoom(room).api.polls.open(best))}
    >
      {text.askClass(ask)}
    </Button>
  );
}

/** Offered when the run is paused and no poll applies. */
const resumeRun: Action = {
  label: () => narrationText.value.resume,
  kind: () => 'main',
  isAvailable: ({ cluster, commands }) =>
    isRunActive(cluster) && cluster.status.value.paused && commands.historyDisabledReason() === null,
  perform: controlRun((control, run) => control.resume(run)),
};

/** Opens the dialog for choosing or writing a poll. */
export const newPoll: Action = {
  label: () => pollsText.value.newPoll,
  isAvailable: ({ room, connection }) => canManageRoom(room) && getPoll(room) === null && connection !== null,
  disabledReason: ({ commands }) => commands.historyDisabledReason(),
  perform: ({ navigation }) => navigation.toggleOverlay('new-poll'),
};
