import { useStores } from '../stores/index.js';
import { type CounterexampleTopic, getCounterexampleUrl } from './counterexample-link.js';
import { rulesText } from './text.js';

/** Opens a counterexample. `name` is its topic in words. */
export function ShowMeLink(props: {
  readonly protocol: string;
  readonly topic: CounterexampleTopic;
  readonly name: string;
}) {
  const text = rulesText.value;
  // Leaving a room's page would crash its node.
  const isInRoom = useStores().room !== null;
  return (
    <a
      class="button"
      href={getCounterexampleUrl(props.protocol, props.topic)}
      target={isInRoom ? '_blank' : undefined}
      rel="noopener"
      aria-label={text.showMeAbout(props.name)}
    >
      {text.showMe}
      {isInRoom && ' ↗'}
    </a>
  );
}
