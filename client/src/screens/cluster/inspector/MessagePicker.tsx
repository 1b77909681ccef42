import { useEffect } from 'preact/hooks';
import { useStores } from '../../../stores/index.js';
import { usePeriodicRerender } from '../../../ui/hooks/usePeriodicRerender.js';
import { performAction } from '../../actions/action.js';
import type { DrawnMessage } from '../../draw/message-markers.js';
import { findMessageAtPoint } from './find-message.js';
import { inspectMessage } from './node-actions.js';
import './inspector.css';

type Props = {
  readonly diagram: { readonly current: HTMLElement | null };
  /** The messages that were drawn in the most recent animation frame. */
  readonly drawn: { readonly current: readonly DrawnMessage[] };
  /** Whether the messages are not moving. */
  readonly isFrozen: boolean;
};

/**
 * Opens the inspector of a message that is clicked in the cluster diagram. Keyboard users find the same
 * messages in their receiver's inspector.
 */
export function MessagePicker({ diagram, drawn, isFrozen }: Props) {
  const stores = useStores();
  useEffect(() => {
    const element = diagram.current;
    if (element === null) return undefined;
    const findMessage = ({ target, clientX, clientY }: MouseEvent): DrawnMessage | null => {
      const isOnNode = target instanceof Element && target.closest('.disc') !== null;
      // A passing message must not take a click that was aimed at a node.
      if (isOnNode && !isFrozen) return null;
      const { left, top } = element.getBoundingClientRect();
      return findMessageAtPoint(drawn.current, { x: clientX - left, y: clientY - top }, isOnNode);
    };
    const onMove = (event: MouseEvent): void => {
      element.style.cursor = findMessage(event) === null ? '' : 'pointer';
    };
    const onClick = (event: MouseEvent): void => {
      const message = findMessage(event);
      if (message === null) return;
      event.stopPropagation();
      performAction(inspectMessage(message.flight), stores);
    };
    element.addEventListener('pointermove', onMove);
    element.addEventListener('click', onClick, { capture: true });
    return () => {
      element.removeEventListener('pointermove', onMove);
      element.removeEventListener('click', onClick, { capture: true });
      element.style.cursor = '';
    };
  }, [diagram, drawn, stores, isFrozen]);
  const id = stores.selection.inspected.value?.message?.id;
  return id !== undefined && isFrozen ? <MessageHighlight id={id} drawn={drawn} /> : null;
}

/** Circles a message in the diagram. */
function MessageHighlight({ id, drawn }: Pick<Props, 'drawn'> & { readonly id: string }) {
  // The canvas moves the message without rendering any component.
  usePeriodicRerender(100);
  const at = drawn.current.find(({ flight }) => flight.id === id)?.at;
  if (at === undefined) return null;
  return <span class="message-highlight" style={{ left: `${at.x}px`, top: `${at.y}px` }} />;
}
