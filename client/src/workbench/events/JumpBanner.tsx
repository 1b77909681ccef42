import { Button } from '../../ui/Button.js';
import { Sentence } from '../../ui/Sentence.js';
import { safetyText } from '../safety/text.js';
import { useStores } from '../stores/index.js';
import './events.css';

/** Describes the event that the user has jumped to, with a button that returns to the live view. */
export function JumpBanner() {
  const { viewStore, timeline } = useStores();
  const jump = timeline.jumpedTo.value;
  if (jump === null || jump.run !== viewStore.panels.value.run) return null;
  return (
    <p class="jump-banner">
      <time>{(Math.max(0, jump.atMs) / 1000).toFixed(2)} s</time>
      <span>
        <Sentence text={jump.description} />
      </span>
      <Button onClick={() => timeline.goToNow()}>{safetyText.value.toNow}</Button>
    </p>
  );
}
