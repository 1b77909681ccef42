import { useEffect, useRef, useState } from 'preact/hooks';
import { isolated, runStrings } from '../../strings/index.js';
import type { Drawn } from '../draw/marks.js';
import { isFirst } from '../model/reduce.js';
import { Button } from '../parts/Button.js';
import { useWords } from '../parts/protocol-words.js';
import type { Size } from '../parts/useSize.js';
import { useScreen } from '../screen.js';
import { messageAt, settle } from './pressed-message.js';

type InPicture = MouseEvent & { readonly currentTarget: HTMLElement };

/**
 * Lets the user click an in-flight message in the cluster diagram while the playground is paused. Keyboard
 * users find the same messages in the receiver's inspector panel.
 */
export function usePressedMessage(isStill: boolean, size: Size) {
  const { app, store } = useScreen();
  const { flights } = store.panels.value;
  const mayPress = isStill && app.lab?.exercise === null;
  const drawn = useRef<readonly Drawn[]>([]);
  const [pressed, setPressed] = useState<Drawn | null>(null);
  const close = (): void => setPressed(null);
  // Close the menu when the time or size changes, because the message's marker moves.
  useEffect(close, [mayPress, store.past.shown.value?.labMs, size.width, size.height]);
  const under = ({ target, currentTarget, clientX, clientY }: InPicture): Drawn | null => {
    if (!mayPress) return null;
    const { left, top } = currentTarget.getBoundingClientRect();
    const underWay = drawn.current.filter(({ flight }) => flights.has(flight.id));
    return messageAt(underWay, { x: clientX - left, y: clientY - top }, isIn(target, '.disc .fill'));
  };
  return {
    drawn,
    hint: mayPress ? ` · ${runStrings.value.branches.message.press}` : '',
    choice: pressed === null ? null : <MessageChoice message={pressed} height={size.height} close={close} />,
    point: (event: InPicture): void => {
      event.currentTarget.style.cursor = under(event) === null ? '' : 'pointer';
    },
    press: (event: InPicture): void => {
      if (isIn(event.target, '.message-choice')) return;
      const message = under(event);
      setPressed(message);
      if (message !== null) event.stopPropagation();
    },
  };
}

function isIn(target: EventTarget | null, selector: string): boolean {
  return target instanceof Element && target.closest(selector) !== null;
}

type Props = {
  readonly message: Drawn;
  /** The height of the diagram. The menu appears in the half that does not contain the message. */
  readonly height: number;
  readonly close: () => void;
};

/** A menu that offers to drop or deliver the clicked message. */
function MessageChoice({ message, height, close }: Props) {
  const screen = useScreen();
  const text = runStrings.value.branches.message;
  const { flight, at } = message;
  const kind = useWords().kinds?.[flight.info.kind] ?? flight.info.kind;
  const name = (node: string): string => isolated(screen.nameOf(node));
  const said = text.between(kind, name(flight.from), name(flight.to));
  const off = isFirst(screen.store.panels.value, flight) ? null : runStrings.value.errors['not-first'];
  const choose = (how: 'lose' | 'deliver') => (): void => {
    close();
    screen.act(() => settle(screen, message, how));
  };
  return (
    <>
      <span class="message-pressed" style={{ left: `${at.x}px`, top: `${at.y}px` }} />
      <fieldset class={`panel message-choice ${at.y < height / 2 ? 'below' : 'above'}`} aria-label={said}>
        <strong>{said}</strong>
        <Button kind="fault" off={off} onClick={choose('lose')}>
          {text.lose}
        </Button>
        <Button off={off} onClick={choose('deliver')}>
          {text.deliver}
        </Button>
      </fieldset>
    </>
  );
}
