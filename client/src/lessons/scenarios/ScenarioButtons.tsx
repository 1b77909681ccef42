import { getProtocolKind, getRunId, requireControl, toleratesByzantine } from '../../cluster/cluster.js';
import { submitPresetMessages } from '../../features/polls/close-poll.js';
import { newPoll, SuggestedPollButton } from '../../features/polls/PollButtons.js';
import { pauseForScenarioPolls } from '../../features/polls/scenario-pauses.js';
import { createPartitionFaults } from '../../model/faults/partition-faults.js';
import { findCurrentLeader, isNodeShownAsRunning } from '../../model/layout/node-appearance.js';
import { ActionButton } from '../../screens/actions/action.js';
import { PauseConditionSelect } from '../../screens/cluster/PauseConditionSelect.js';
import { type ClusterMember, useClusterMembers } from '../../screens/members.js';
import { SignalingButton } from '../../screens/parts/SignalingButton.js';
import { getRunText } from '../../screens/run-protocol.js';
import {
  useCluster,
  useCommands,
  useConnection,
  useRoom,
  useRoster,
  useViewStore,
} from '../../stores/index.js';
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
  const cluster = useCluster();
  const members = useClusterMembers();
  return getProtocolKind(cluster) === 'broadcast' ? (
    <BroadcastScenarioButtons members={members} />
  ) : (
    <LeaderScenarioButtons members={members} />
  );
}

function LeaderScenarioButtons(props: { readonly members: readonly ClusterMember[] }) {
  const cluster = useCluster();
  const room = useRoom();
  const connection = useConnection();
  const viewStore = useViewStore();
  const roster = useRoster();
  const commands = useCommands();
  const stores = { cluster, room, connection, viewStore, roster, commands };
  const text = runStrings.value.cluster;
  const { wording } = getRunText(cluster);
  const leader = findCurrentLeader(viewStore.panels.value);
  const voters = props.members.map((member) => member.id);
  const hostOnly = commands.controlsDisabledReason();
  const noLeader = hostOnly ?? (leader === null ? wording.noLeaderNow : null);
  const noCut = noLeader ?? (voters.length < 3 ? text.tooFew : null);
  /**
   * Starts a scripted fault scenario. The run then pauses whenever the class can be polled about what happens
   * next.
   */
  const startScenario = (scenario: 'crash' | 'minority', begin: () => Promise<unknown>): void => {
    pauseForScenarioPolls(stores, scenario);
    commands.act(begin);
  };
  const crash = async (node: string): Promise<void> => {
    await requireControl(cluster).crash(node);
    // PBFT backups suspect the primary only while a request is pending, so submit one.
    if (toleratesByzantine(cluster)) submitPresetMessages(stores, 1);
  };
  const cut = (minority: readonly string[]): void => {
    const rest = voters.filter((id) => !minority.includes(id));
    const run = getRunId(cluster);
    startScenario('minority', async () => {
      await requireControl(cluster).faults.set(createPartitionFaults(minority, rest, roster.clients), run);
      // Pause, so that both sides can submit a command before the leader in the minority steps down.
      await requireControl(cluster).pause(run, 'commands');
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
          onClick={() => commands.act(() => requireControl(cluster).clearFaults(getRunId(cluster)))}
        >
          {runStrings.value.narration.restartAll}
        </Button>
      ) : (
        <Button
          disabledReason={noLeader}
          onClick={() => leader !== null && startScenario('crash', () => crash(leader))}
        >
          {wording.crashLeader}
        </Button>
      )}
      <PauseConditionSelect />
      <Menu title={text.more}>
        <ActionButton action={newPoll} />
        {getProtocolKind(cluster) === 'decision' && <InterruptedProposalButton />}
        <Button disabledReason={noCut} onClick={() => cut(withLeader)}>
          {wording.partitionMinority}
        </Button>
        <Button disabledReason={noCut} onClick={() => leader !== null && cut([leader])}>
          {wording.isolateLeader}
        </Button>
        {cluster.status.value.protocol === 'raft' && (
          <Button disabledReason={noCut} onClick={() => commands.act(() => startSplitVoteScenario(stores))}>
            {text.splitVote}
          </Button>
        )}
        {hasLeases && (
          <Button
            disabledReason={noCut}
            title={leases.driftTitle}
            onClick={() =>
              leader !== null && commands.act(() => startStaleReadScenario(stores, leader, others))
            }
          >
            {leases.drift}
          </Button>
        )}
        {toleratesByzantine(cluster) &&
          byzantineScenarios.map((scenario) => (
            <Button
              key={scenario}
              disabledReason={noLeader}
              onClick={() =>
                leader !== null &&
                commands.act(async () => {
                  await startByzantineScenario(stores, scenario, leader);
                  pauseForScenarioPolls(stores, scenario);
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
