import { useEffect, useRef, useState } from 'preact/hooks';

/** Tracks whether any part of an element is scrolled into view. It is false until the first observation. */
export function useInSight<E extends Element>(): {
  readonly ref: { current: E | null };
  readonly isInSight: boolean;
} {
  const ref = useRef<E>(null);
  const [isInSight, setInSight] = useState(false);
  useEffect(() => {
    if (ref.current === null) return undefined;
    const observer = new IntersectionObserver((entries) =>
      setInSight(entries.at(-1)?.isIntersecting ?? false),
    );
    observer.observe(ref.current);
    return () => observer.disconnect();
  }, []);
  return { ref, isInSight };
}
