import { runStrings } from '../../strings/index.js';
import { useScreen } from '../screen.js';
import { activeSecretScenario } from './byzantine-scenarios.js';

/** Confirms a scenario whose fault is invisible in an idle cluster, without naming the faulty nodes. */
export function SecretFaultNote() {
  const scenario = activeSecretScenario(useScreen());
  if (scenario === null) return null;
  return (
    <p class="hint cluster-note" role="status">
      {runStrings.value.byzantine.scenarioActive[scenario]}
    </p>
  );
}
