import { newPoll } from '../../classroom/polls/NewPollForm.js';
import { isRunActive } from '../../cluster/cluster.js';
import { isNodeShownAsRunning } from '../../model/layout/node-appearance.js';
import { ActionButton } from '../../screens/actions/action.js';
import { clearFaults } from '../../screens/actions/run-actions.js';
import { diagramText } from '../../screens/cluster/diagram/text.js';
import {
  PauseConditionNote,
  PauseConditionSelect,
} from '../../screens/cluster/playback/PauseConditionSelect.js';
import { broadcastBurst } from '../../screens/commands/broadcast-numbers.js';
import { toggleSignaling } from '../../screens/lobby/invite/InvitePanel.js';
import { useClusterMembers } from '../../screens/members.js';
import { useCluster } from '../../stores/index.js';
import { Menu } from '../../ui/Menu.js';
import { scenarios } from './all.js';
import { openManualPlay } from './manual-play/ManualPlayPanel.js';
import { createScenarioAction } from './scenario.js';
import './scenario-buttons.css';

/**
 * The menu of scenarios, such as crashing the leader, and the buttons for clearing faults and polling the
 * class. While no fault is visible, the button for clearing faults moves into the menu.
 */
export function ScenarioButtons() {
  const hasFaults = useHasVisibleFaults();
  const { scenarios: title } = diagramText.value;
  return (
    <fieldset class="scenario-buttons" aria-label={title}>
      <Menu title={title}>
        {scenarios.map((scenario) => (
          <ActionButton key={scenario.name} action={createScenarioAction(scenario)} />
        ))}
        <ActionButton action={openManualPlay} />
        <ActionButton action={broadcastBurst} />
        <hr />
        {!hasFaults && <ActionButton action={clearFaults} />}
        <ActionButton action={toggleSignaling} />
        <PauseConditionSelect />
      </Menu>
      {hasFaults && <ActionButton action={clearFaults} />}
      <ActionButton action={newPoll} />
      <PauseConditionNote />
    </fieldset>
  );
}

/** Returns whether the screen shows a fault. Byzantine nodes that are still secret do not count. */
function useHasVisibleFaults(): boolean {
  const cluster = useCluster();
  const hasFaultyNode = useClusterMembers().some(
    ({ look, byzantineStrategies }) => !isNodeShownAsRunning(look) || byzantineStrategies !== null,
  );
  return isRunActive(cluster) && (hasFaultyNode || cluster.faults.value.length > 0);
}
