import { useEffect, useState } from 'preact/hooks';
import { isNextMessageOnLink } from '../../model/view-state/flights.js';
import type { DrawnMessage } from '../../screens/draw/message-markers.js';
import type { SlotProps } from '../../screens/feature.js';
import { getRunText } from '../../screens/run-protocol.js';
import { useCluster, useCommands, useRoster, useViewStore } from '../../stores/index.js';
import { errorsText } from '../../stores/text.js';
import { Button } from '../../ui/Button.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { usePlayground } from './context.js';
import { dropOrDeliverMessage, findMessageAtPoint } from './pressed-message.js';
import { branchesText } from './text.js';
import './playground.css';

/**
 * Lets the user click an in-flight message in the cluster diagram while the playground is paused. Keyboard
 * users find the same messages in the receiver's inspector panel.
 */
export function MessagePicker({ diagram, drawn, size }: SlotProps['overDiagram']) {
  const viewStore = useViewStore();
  const [pressed, setPressed] = useState<DrawnMessage | null>(null);
  const close = (): void => setPressed(null);
  // Close the menu when the time or size changes, because the message's marker moves.
  useEffect(close, [viewStore.past.shown.value?.clusterMs, size.width, size.height]);
  useEffect(() => {
    const element = diagram.current;
    if (element === null) return undefined;
    const findMessage = ({ target, clientX, clientY }: MouseEvent): DrawnMessage | null => {
      const { left, top } = element.getBoundingClientRect();
      const { flights } = viewStore.panels.peek();
      const inFlight = drawn.current.filter(({ flight }) => flights.has(flight.id));
      return findMessageAtPoint(
        inFlight,
        { x: clientX - left, y: clientY - top },
        isIn(target, '.disc .fill'),
      );
    };
    const onMove = (event: MouseEvent): void => {
      element.style.cursor = findMessage(event) === null ? '' : 'pointer';
    };
    const onClick = (event: MouseEvent): void => {
      if (isIn(event.target, '.message-choice')) return;
      const message = findMessage(event);
      setPressed(message);
      if (message !== null) event.stopPropagation();
    };
    element.addEventListener('pointermove', onMove);
    element.addEventListener('click', onClick, { capture: true });
    return () => {
      element.removeEventListener('pointermove', onMove);
      element.removeEventListener('click', onClick, { capture: true });
      element.style.cursor = '';
    };
  }, [diagram, drawn, viewStore]);
  return pressed === null ? null : <MessageChoice message={pressed} height={size.height} close={close} />;
}

function isIn(target: EventTarget | null, selector: string): boolean {
  return target instanceof Element && target.closest(selector) !== null;
}

type Props = {
  readonly message: DrawnMessage;
  /** The height of the diagram. The menu appears in the half that does not contain the message. */
  readonly height: number;
  readonly close: () => void;
};

/** A menu that offers to drop or deliver the clicked message. */
function MessageChoice({ message, height, close }: Props) {
  const cluster = useCluster();
  const viewStore = useViewStore();
  const roster = useRoster();
  const commands = useCommands();
  const playground = usePlayground();
  const text = branchesText.value.message;
  const { flight, at } = message;
  const kind = getRunText(cluster).messageNames?.[flight.info.kind] ?? flight.info.kind;
  const name = (node: string): string => markUpNodeName(roster.nameOf(node));
  const description = text.between(kind, name(flight.from), name(flight.to));
  const disabledReason = isNextMessageOnLink(viewStore.panels.value, flight)
    ? null
    : errorsText.value['not-first'];
  const choose = (how: 'lose' | 'deliver') => (): void => {
    close();
    if (playground !== null) commands.act(() => dropOrDeliverMessage(playground, message, how));
  };
  return (
    <>
      <span class="message-pressed" style={{ left: `${at.x}px`, top: `${at.y}px` }} />
      <fieldset
        class={`panel message-choice ${at.y < height / 2 ? 'below' : 'above'}`}
        aria-label={description}
      >
        <strong>{description}</strong>
        <Button kind="fault" disabledReason={disabledReason} onClick={choose('lose')}>
          {text.lose}
        </Button>
        <Button disabledReason={disabledReason} onClick={choose('deliver')}>
          {text.deliver}
        </Button>
      </fieldset>
    </>
  );
}
