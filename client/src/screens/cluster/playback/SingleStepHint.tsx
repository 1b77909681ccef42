import { isRunActive } from '../../../cluster/cluster.js';
import { useCluster, useRoom } from '../../../stores/index.js';
import { isSpectator } from '../../../stores/room.js';
import { stepText } from './text.js';
import '../inspector/inspector.css';

/** While the run is paused, explains that messages and timers can be triggered one at a time. */
export function SingleStepHint() {
  const cluster = useCluster();
  const room = useRoom();
  const text = stepText.value;
  if (!isRunActive(cluster) || !cluster.status.value.paused || isSpectator(room)) return null;
  return (
    <div class="part step">
      <h3>{text.title}</h3>
      <p class="hint">{text.choose}</p>
    </div>
  );
}
