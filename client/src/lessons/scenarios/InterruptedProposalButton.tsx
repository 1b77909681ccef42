import { pauseForScenarioPolls } from '../../features/polls/scenario-pauses.js';
import { getPaxosNodeStates } from '../../protocols/paxos/ballots.js';
import { useClusterMembers } from '../../screens/members.js';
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
import { crashMidProposal } from './mid-send-crashes.js';

/**
 * A button that starts a Paxos scenario in which the proposer crashes after only one other node has accepted
 * its value.
 */
export function InterruptedProposalButton() {
  const cluster = useCluster();
  const room = useRoom();
  const connection = useConnection();
  const viewStore = useViewStore();
  const roster = useRoster();
  const commands = useCommands();
  const text = runStrings.value.cluster;
  const { voters } = cluster.status.value;
  const self = roster.self?.id ?? '';
  const isBegun = getPaxosNodeStates(useClusterMembers()).some(({ promised }) => promised > 0);
  const isFit = voters.length >= 5 && voters.length % 2 === 1 && voters.includes(self);
  const disabledReason =
    commands.controlsDisabledReason() ?? commands.sendDisabledReason() ?? (isFit ? null : text.needsFive);
  return (
    <Button
      disabledReason={disabledReason ?? (isBegun ? text.alreadyProposed : null)}
      title={text.crashMidProposalTitle}
      onClick={() => {
        const others = voters.filter((id) => id !== self);
        pauseForScenarioPolls(
          { cluster, room, connection, viewStore, roster, commands },
          'interrupted-proposal',
        );
        commands.act(() => crashMidProposal(requireRoom(room).api, others, text.crashMidProposalValue));
      }}
    >
      {text.crashMidProposal}
    </Button>
  );
}
