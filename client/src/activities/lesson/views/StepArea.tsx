import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useSize } from '../../../ui/hooks/useSize.js';
import { playerText } from '../text.js';
import './lesson-page.css';

/** Hidden height, in px, that counts as nothing because it is only padding. */
const tolerancePx = 10;

/** The scrolling area for a step's text. It shows a button while more lies below. */
export function StepArea({
  step,
  children,
}: {
  readonly step: number;
  readonly children: ComponentChildren;
}) {
  const area = useSize<HTMLDivElement>();
  const content = useSize<HTMLDivElement>();
  const [scrollTop, setScrollTop] = useState(0);
  const [pageOverflowPx, setPageOverflowPx] = useState(0);
  const question = useRef<HTMLElement | null | undefined>(null);
  useLayoutEffect(() => {
    area.ref.current?.scrollTo({ top: 0 });
    // On a very small screen, the whole page scrolls instead.
    scrollTo({ top: 0 });
  }, [step]);
  useLayoutEffect(() => {
    const measure = (): void =>
      setPageOverflowPx(document.documentElement.scrollHeight - innerHeight - scrollY);
    measure();
    const listening = new AbortController();
    for (const type of ['scroll', 'resize']) addEventListener(type, measure, { signal: listening.signal });
    return () => listening.abort();
  }, [step, area.size]);
  // A new question takes the focus, so that Tab leads to its first choice.
  useLayoutEffect(() => {
    const asked = area.ref.current?.querySelector<HTMLElement>('.step-question:enabled');
    if (asked !== question.current) asked?.focus({ preventScroll: true });
    question.current = asked;
  });
  const overflowsArea = content.size.height - area.size.height - scrollTop > tolerancePx;
  const showMore = (): void =>
    overflowsArea
      ? area.ref.current?.scrollBy({ top: 0.75 * area.size.height })
      : scrollBy({ top: 0.5 * innerHeight });
  return (
    <div class="step-area">
      <div
        class="step-scroller"
        ref={area.ref}
        tabindex={0}
        onScroll={(event) => setScrollTop(event.currentTarget.scrollTop)}
      >
        <div class="lesson-step" ref={content.ref} aria-live="polite">
          {children}
        </div>
      </div>
      {(overflowsArea || pageOverflowPx > tolerancePx) && (
        <button type="button" class="step-more" tabindex={-1} onClick={showMore}>
          {`${playerText.value.more} ↓`}
        </button>
      )}
    </div>
  );
}
