import { runStrings } from '../../strings/index.js';
import { AskNext, AskSomething } from '../ask/AskNext.js';
import { tellStory } from '../ask/stops.js';
import type { Member } from '../members.js';
import { Button } from '../parts/Button.js';
import { useScreen } from '../screen.js';
import { halfWay } from './half-way.js';
import { StopWhen } from './StopWhen.js';

/** The buttons that start scenarios and polls for broadcast protocols. */
export function BroadcastSetups(props: { readonly members: readonly Member[] }) {
  const screen = useScreen();
  const text = runStrings.value.cluster;
  const { quorate } = screen.app;
  const self = screen.self?.id;
  const others = props.members.map((member) => member.id).filter((id) => id !== self);
  const hostOnly = screen.labOff();
  const elsewhere = screen.app.status.value.takesPart ? null : screen.sendOff();
  const off = hostOnly ?? elsewhere ?? (others.length < 2 ? text.tooFew : null);
  return (
    <fieldset class="setups" aria-label={text.setUp}>
      {screen.self?.lab === 'crashed' ? (
        <Button onClick={() => screen.act(() => quorate.restart())}>{text.comeBack}</Button>
      ) : (
        <Button
          off={off}
          title={text.halfWayTitle}
          onClick={() => {
            tellStory(screen, 'half-way');
            screen.act(() => halfWay(quorate, others, text.halfWaySaid));
          }}
        >
          {text.halfWay}
        </Button>
      )}
      <StopWhen />
      <AskSomething />
      <AskNext />
    </fieldset>
  );
}
