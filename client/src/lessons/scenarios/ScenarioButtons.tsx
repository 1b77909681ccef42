import { getProtocolKind, getRunId, requireControl } from '../../cluster/cluster.js';
import { newPoll, SuggestedPollButton } from '../../features/polls/PollButtons.js';
import { isNodeShownAsRunning } from '../../model/layout/node-appearance.js';
import { ActionButton } from '../../screens/actions/action.js';
import { diagramText } from '../../screens/cluster/diagram/text.js';
import { narrationText } from '../../screens/cluster/headline/text.js';
import { PauseConditionSelect } from '../../screens/cluster/playback/PauseConditionSelect.js';
import { toggleSignaling } from '../../screens/lobby/invite/InvitePanel.js';
import { useClusterMembers } from '../../screens/members.js';
import { useCluster, useCommands, useRoster } from '../../stores/index.js';
import { Button } from '../../ui/Button.js';
import { Menu } from '../../ui/Menu.js';
import { scenarios } from './all.js';
import { createScenarioAction } from './scenario.js';
import './scenario-buttons.css';

/** The buttons that start scenarios, such as crashing the leader or partitioning the network. */
export function ScenarioButtons() {
  const isBroadcast = getProtocolKind(useCluster()) === 'broadcast';
  const text = diagramText.value;
  return (
    <fieldset class="scenario-buttons" aria-label={text.scenarios}>
      <PrimaryButton isBroadcast={isBroadcast} />
      <PauseConditionSelect />
      {isBroadcast ? (
        <ActionButton action={newPoll} />
      ) : (
        <Menu title={text.more}>
          <ActionButton action={newPoll} />
          <StartButtons isPrimary={false} />
          <ActionButton action={toggleSignaling} />
        </Menu>
      )}
      {/* This button appears and disappears, so it comes last, where it moves no other button. */}
      <SuggestedPollButton />
    </fieldset>
  );
}

/** The button of the protocol's main scenario, or a restart button once the nodes that it needs are down. */
function PrimaryButton({ isBroadcast }: { readonly isBroadcast: boolean }) {
  const cluster = useCluster();
  const roster = useRoster();
  const commands = useCommands();
  const areAllDown = useClusterMembers().every(({ look }) => !isNodeShownAsRunning(look));
  if (isBroadcast && roster.self?.nodeState === 'crashed')
    return (
      <Button onClick={() => commands.act(() => requireControl(cluster).restart())}>
        {diagramText.value.restart}
      </Button>
    );
  if (isBroadcast || !areAllDown) return <StartButtons isPrimary />;
  return (
    <Button
      kind="main"
      disabledReason={commands.controlsDisabledReason()}
      onClick={() => commands.act(() => requireControl(cluster).clearFaults(getRunId(cluster)))}
    >
      {narrationText.value.restartAll}
    </Button>
  );
}

function StartButtons({ isPrimary }: { readonly isPrimary: boolean }) {
  return (
    <>
      {scenarios
        .filter((scenario) => (scenario.isPrimary === true) === isPrimary)
        .map((scenario) => (
          <ActionButton key={scenario.name} action={createScenarioAction(scenario)} />
        ))}
    </>
  );
}
