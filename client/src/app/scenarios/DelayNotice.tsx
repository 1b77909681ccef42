import { waitText } from '../../activities/stage/text.js';
import { useStores } from '../../stores/index.js';
import { Button } from '../../ui/Button.js';
import { scenarioDelay } from './scenario.js';
import { scenariosText } from './text.js';
import './scenario-buttons.css';

/** Names the nodes that an overdue scenario is waiting for, and offers to continue without them. */
export function DelayNotice() {
  const { roster, commands } = useStores();
  const delay = scenarioDelay.value;
  if (delay === null) return null;
  const names = delay.nodes.map((node) => roster.nameOf(node)).join(', ');
  return (
    <section class="panel scenario-delay">
      <p role="status">{waitText.value.overdue(names)}</p>
      {names !== '' && (
        <Button onClick={() => commands.act(delay.continueWithout)}>
          {waitText.value.continueWithout(names)}
        </Button>
      )}
      <Button kind="quiet" onClick={delay.cancel}>
        {scenariosText.value.cancel}
      </Button>
    </section>
  );
}
