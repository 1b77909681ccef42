import { getActiveSecretScenario } from '../../lessons/scenarios/byzantine-scenarios.js';
import { runStrings } from '../../strings/index.js';
import { useScreen } from '../screen.js';

/**
 * Tells the user that a Byzantine scenario is active, because an idle cluster would show no sign of it. It
 * does not name the Byzantine nodes.
 */
export function SecretFaultNote() {
  const scenario = getActiveSecretScenario(useScreen());
  if (scenario === null) return null;
  return (
    <p class="hint cluster-note" role="status">
      {runStrings.value.byzantine.scenarioActive[scenario]}
    </p>
  );
}
