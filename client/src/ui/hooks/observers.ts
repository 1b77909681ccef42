import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';

export type Size = { readonly width: number; readonly height: number };

/** Tracks the size of an element in CSS pixels. Attach the returned `ref` to the element. */
export function useSize<E extends Element>(): { readonly ref: { current: E | null }; readonly size: Size } {
  const ref = useRef<E>(null);
  const [size, setSize] = useState<Size>({ width: 0, height: 0 });
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return undefined;
    const observer = new ResizeObserver((entries) => {
      const box = entries.at(-1)?.contentRect;
      if (box !== undefined) setSize({ width: Math.floor(box.width), height: Math.floor(box.height) });
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return { ref, size };
}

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
