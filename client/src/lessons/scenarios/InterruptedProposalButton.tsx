import { pauseForScenarioPolls } from '../../features/polls/scenario-pauses.js';
import { getPaxosNodeStates } from '../../model/narration/index.js';
import { useClusterMembers } from '../../screens/members.js';
import { useScreen } from '../../screens/screen.js';
import { runStrings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { crashMidProposal } from './mid-send-crashes.js';

/**
 * A button that starts a Paxos scenario in which the proposer crashes after only one other node has accepted
 * its value.
 */
export function InterruptedProposalButton() {
  const screen = useScreen();
  const text = runStrings.value.ballots;
  const { voters } = screen.app.status.value;
  const self = screen.self?.id ?? '';
  const isBegun = getPaxosNodeStates(useClusterMembers()).some(({ promised }) => promised > 0);
  const isFit = voters.length >= 5 && voters.length % 2 === 1 && voters.includes(self);
  const disabledReason =
    screen.controlsDisabledReason() ?? screen.sendDisabledReason() ?? (isFit ? null : text.needsFive);
  return (
    <Button
      disabledReason={disabledReason ?? (isBegun ? text.alreadyProposed : null)}
      title={text.crashMidProposalTitle}
      onClick={() => {
        const others = voters.filter((id) => id !== self);
        pauseForScenarioPolls(screen, 'interrupted-proposal');
        screen.act(() => crashMidProposal(screen.app.quorate, others, text.crashMidProposalValue));
      }}
    >
      {text.crashMidProposal}
    </Button>
  );
}
