import { requireControl } from '../../cluster/cluster.js';
import { newPoll, SuggestedPollButton } from '../../features/polls/PollButtons.js';
import { pauseForScenarioPolls } from '../../features/polls/scenario-pauses.js';
import { ActionButton } from '../../screens/actions/action.js';
import { PauseConditionSelect } from '../../screens/cluster/PauseConditionSelect.js';
import type { ClusterMember } from '../../screens/members.js';
import {
  useCluster,
  useCommands,
  useConnection,
  useRoom,
  useRoster,
  useViewStore,
} from '../../stores/index.js';
import { requireRoom } from '../../stores/room.js';
import { runStrings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { crashMidBroadcast } from './mid-send-crashes.js';

/**
 * The buttons with which the host starts a scripted scenario or a class poll while a broadcast protocol is
 * running.
 */
export function BroadcastScenarioButtons(props: { readonly members: readonly ClusterMember[] }) {
  const cluster = useCluster();
  const room = useRoom();
  const connection = useConnection();
  const viewStore = useViewStore();
  const roster = useRoster();
  const commands = useCommands();
  const text = runStrings.value.cluster;
  const self = roster.self?.id;
  const others = props.members.map((member) => member.id).filter((id) => id !== self);
  const hostOnly = commands.controlsDisabledReason();
  const elsewhere = cluster.status.value.isMember ? null : commands.sendDisabledReason();
  const disabledReason = hostOnly ?? elsewhere ?? (others.length < 2 ? text.tooFew : null);
  return (
    <fieldset class="scenario-buttons" aria-label={text.scenarios}>
      {roster.self?.nodeState === 'crashed' ? (
        <Button onClick={() => commands.act(() => requireControl(cluster).restart())}>{text.restart}</Button>
      ) : (
        <Button
          disabledReason={disabledReason}
          title={text.crashMidBroadcastTitle}
          onClick={() => {
            pauseForScenarioPolls(
              { cluster, room, connection, viewStore, roster, commands },
              'mid-broadcast-crash',
            );
            commands.act(() =>
              crashMidBroadcast(requireRoom(room).api, others, text.crashMidBroadcastMessage),
            );
          }}
        >
          {text.crashMidBroadcast}
        </Button>
      )}
      <PauseConditionSelect />
      <ActionButton action={newPoll} />
      <SuggestedPollButton />
    </fieldset>
  );
}
