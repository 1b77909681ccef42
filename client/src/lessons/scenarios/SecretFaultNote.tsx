import { byzantineText } from '../../features/byzantine/text.js';
import { useCluster, useCommands, useRoster, useViewStore } from '../../stores/index.js';
import { getActiveSecretScenario } from './byzantine/scenario.js';

/**
 * Tells the user that a Byzantine scenario is active, because an idle cluster would show no sign of it. It
 * does not name the Byzantine nodes.
 */
export function SecretFaultNote() {
  const cluster = useCluster();
  const viewStore = useViewStore();
  const roster = useRoster();
  const commands = useCommands();
  const scenario = getActiveSecretScenario({ cluster, viewStore, roster, commands });
  if (scenario === null) return null;
  return (
    <p class="hint cluster-note" role="status">
      {byzantineText.value.scenarioActive[scenario]}
    </p>
  );
}
