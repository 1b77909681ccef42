import { submitPresetMessages } from '../../features/polls/close-poll.js';
import { NewPollButton, SuggestedPollButton } from '../../features/polls/PollButtons.js';
import { pauseForScenarioPolls } from '../../features/polls/scenario-pauses.js';
import { findCurrentLeader, isNodeShownAsRunning } from '../../model/layout/node-appearance.js';
import { createPartitionFaults } from '../../model/narration/index.js';
import { PauseConditionSelect } from '../../screens/cluster/PauseConditionSelect.js';
import { type ClusterMember, useClusterMembers } from '../../screens/members.js';
import { getProtocolStrings, useProtocolTerms } from '../../screens/parts/protocol-terms.js';
import { SignalingButton } from '../../screens/parts/SignalingButton.js';
import { useScreen } from '../../screens/screen.js';
import { runStrings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { Menu } from '../../ui/Menu.js';
import { BroadcastScenarioButtons } from './BroadcastScenarioButtons.js';
import { byzantineScenarios, startByzantineScenario } from './byzantine-scenarios.js';
import { InterruptedProposalButton } from './InterruptedProposalButton.js';
import { startSplitVoteScenario } from './split-vote.js';
import { startStaleReadScenario } from './stale-read-scenario.js';

/** The buttons that start preset scenarios, such as crashing the leader or partitioning the network. */
export function ScenarioButtons() {
  const members = useClusterMembers();
  return useScreen().kind === 'broadcast' ? (
    <BroadcastScenarioButtons members={members} />
  ) : (
    <LeaderScenarioButtons members={members} />
  );
}

function LeaderScenarioButtons(props: { readonly members: readonly ClusterMember[] }) {
  const screen = useScreen();
  const text = getProtocolStrings(screen.profile).cluster;
  const terms = useProtocolTerms();
  const leader = findCurrentLeader(screen.store.panels.value);
  const voters = props.members.map((member) => member.id);
  const hostOnly = screen.controlsDisabledReason();
  const noLeader = hostOnly ?? (leader === null ? terms.noLeader : null);
  const noCut = noLeader ?? (voters.length < 3 ? text.tooFew : null);
  const { quorate } = screen.app;
  /**
   * Starts a scripted fault scenario. The run then pauses whenever the class can be polled about what happens
   * next.
   */
  const startScenario = (scenario: 'crash' | 'minority', begin: () => Promise<unknown>): void => {
    pauseForScenarioPolls(screen, scenario);
    screen.act(begin);
  };
  const crash = async (node: string): Promise<void> => {
    await quorate.crash(node);
    // PBFT backups suspect the primary only while a request is pending, so submit one.
    if (screen.toleratesByzantine) submitPresetMessages(screen, 1);
  };
  const cut = (minority: readonly string[]): void => {
    const rest = voters.filter((id) => !minority.includes(id));
    const { run } = screen;
    startScenario('minority', async () => {
      await quorate.faults.set(createPartitionFaults(minority, rest, screen.clients), run);
      // Pause, so that both sides can submit a command before the leader in the minority steps down.
      await quorate.pause(run, 'commands');
    });
  };
  const areAllDown = props.members.every(({ look }) => !isNodeShownAsRunning(look));
  const others = voters.filter((id) => id !== leader);
  const leases = runStrings.value.leases;
  const hasLeases = props.members.some(({ node }) => node?.observation?.lease !== undefined);
  // The leader's side is a minority of floor((n - 1) / 2) nodes, including the leader.
  const withLeader = leader === null ? [] : [leader, ...others.slice(0, Math.ceil(voters.length / 2) - 2)];
  return (
    <fieldset class="scenario-buttons" aria-label={text.scenarios}>
      {areAllDown ? (
        <Button
          kind="main"
          disabledReason={hostOnly}
          onClick={() => screen.act(() => quorate.clearFaults(screen.run))}
        >
          {runStrings.value.narration.restartAll}
        </Button>
      ) : (
        <Button
          disabledReason={noLeader}
          onClick={() => leader !== null && startScenario('crash', () => crash(leader))}
        >
          {terms.crashLeader}
        </Button>
      )}
      <PauseConditionSelect />
      <Menu title={text.more}>
        <NewPollButton />
        {screen.kind === 'decision' && <InterruptedProposalButton />}
        <Button disabledReason={noCut} onClick={() => cut(withLeader)}>
          {text.partitionMinority}
        </Button>
        <Button disabledReason={noCut} onClick={() => leader !== null && cut([leader])}>
          {terms.isolateLeader}
        </Button>
        {screen.profile.terminology === 'raft' && (
          <Button disabledReason={noCut} onClick={() => screen.act(() => startSplitVoteScenario(screen))}>
            {text.splitVote}
          </Button>
        )}
        {hasLeases && (
          <Button
            disabledReason={noCut}
            title={leases.driftTitle}
            onClick={() =>
              leader !== null && screen.act(() => startStaleReadScenario(screen, leader, others))
            }
          >
            {leases.drift}
          </Button>
        )}
        {screen.toleratesByzantine &&
          byzantineScenarios.map((scenario) => (
            <Button
              key={scenario}
              disabledReason={noLeader}
              onClick={() =>
                leader !== null &&
                screen.act(async () => {
                  await startByzantineScenario(screen, scenario, leader);
                  pauseForScenarioPolls(screen, scenario);
                })
              }
            >
              {runStrings.value.byzantine.scenarios[scenario]}
            </Button>
          ))}
        <SignalingButton />
      </Menu>
      {/* This button appears and disappears, so it comes last, where it moves no other button. */}
      <SuggestedPollButton />
    </fieldset>
  );
}
