import type { RefObject } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { usePlayground } from './context.js';

/** Returns a ref for the element that takes the focus when the playground shows another cluster. */
export function useFocusAfterRemount<Target extends HTMLElement>(): RefObject<Target | null> {
  const playground = usePlayground();
  const ref = useRef<Target>(null);
  useLayoutEffect(() => {
    if (playground?.claimFocus() === true) ref.current?.focus({ preventScroll: true });
  }, [playground]);
  return ref;
}
