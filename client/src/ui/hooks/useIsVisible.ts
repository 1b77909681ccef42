import { useEffect, useRef, useState } from 'preact/hooks';

/** Tracks whether any part of an element is scrolled into view. It is false until the first observation. */
export function useIsVisible<E extends Element>(): {
  readonly ref: { current: E | null };
  readonly isVisible: boolean;
} {
  const ref = useRef<E>(null);
  const [isVisible, setVisible] = useState(false);
  useEffect(() => {
    if (ref.current === null) return undefined;
    const observer = new IntersectionObserver((entries) =>
      setVisible(entries.at(-1)?.isIntersecting ?? false),
    );
    observer.observe(ref.current);
    return () => observer.disconnect();
  }, []);
  return { ref, isVisible };
}
