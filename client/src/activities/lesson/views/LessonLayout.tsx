import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { useMediaQuery } from '../../../ui/hooks/useIsNarrow.js';
import { useSize } from '../../../ui/hooks/useSize.js';
import { reducedMotion } from '../../../ui/motion.js';
import { NoticeArea } from '../../../ui/Notice.js';
import './lesson-page.css';

type Props = {
  /** Changes whenever another step starts to play, which scrolls back to the figure. */
  readonly step: number;
  /** Whether the figure is playing, and must therefore stay in view. */
  readonly isPlaying?: boolean;
  readonly heading: ComponentChildren;
  readonly scene: ComponentChildren;
  /** The step's text, and its question or control. */
  readonly children: ComponentChildren;
  /** What may lie out of view, such as an experiment's outcomes. */
  readonly after?: ComponentChildren;
  readonly buttons: ComponentChildren;
};

/** Returns whether the window is an upright phone's or tablet's. The lesson is then one column. */
export function useIsUpright(): boolean {
  return useMediaQuery('(max-width: 559px), (max-width: 1000px) and (orientation: portrait)');
}

/** Places a lesson's text beside its figure or, on a phone, below it. */
export function LessonLayout({ step, isPlaying = false, heading, scene, children, after, buttons }: Props) {
  const isUpright = useIsUpright();
  const main = useRef<HTMLElement>(null);
  const content = useSize<HTMLDivElement>();
  const find = (selector: string) => main.current?.querySelector<HTMLElement>(selector);
  const behavior = reducedMotion.value ? 'instant' : 'smooth';
  useLayoutEffect(() => {
    find('.step-scroller')?.scrollTo({ top: 0 });
  }, [step]);
  useLayoutEffect(() => {
    scrollTo({ top: chooseScrollTop(isPlaying), behavior });
  }, [step, isPlaying, content.size]);
  // A new question takes the focus, so that Tab leads to its first choice.
  const question = useRef<HTMLElement | null | undefined>(null);
  useLayoutEffect(() => {
    const asked = find('.step-question:enabled');
    if (asked !== question.current) asked?.focus({ preventScroll: true });
    question.current = asked;
  });
  const revealButtons = ({ target }: Event): void => {
    if (target instanceof Element && target.closest('.step-choices') !== null)
      find('.lesson-buttons')?.scrollIntoView({ block: 'nearest', behavior });
  };
  return (
    <main class="lesson" ref={main} onClickCapture={revealButtons}>
      {heading}
      {scene}
      <div class="step-scroller" tabindex={0}>
        <div class="lesson-step" ref={content.ref} aria-live="polite">
          {children}
        </div>
        {!isUpright && after}
        {!isUpright && <NoticeArea />}
      </div>
      <div class="lesson-buttons">{buttons}</div>
      {isUpright && <div class="lesson-after">{after}</div>}
    </main>
  );
}

/**
 * Returns the page's scroll position for a step that is taller than a phone. The top bar scrolls away first. The
 * figure follows only as far as the text and the next control to press need its space.
 */
function chooseScrollTop(isPlaying: boolean): number {
  const measure = (selector: string, edge: 'top' | 'bottom'): number =>
    scrollY + (document.querySelector(selector)?.getBoundingClientRect()[edge] ?? 0);
  const sceneTop = measure('.scene, .free-scene', 'top');
  if (isPlaying) return sceneTop;
  const awaitsInput = document.querySelector(
    '.experiment, .step-question:enabled:not(:has([aria-pressed="true"]))',
  );
  const buttonsBottom = awaitsInput ? 0 : measure('.lesson-buttons', 'bottom');
  const needed = Math.max(measure('.lesson-step', 'bottom'), buttonsBottom) - innerHeight;
  return Math.max(sceneTop, Math.min(needed, measure('.lesson-step', 'top')));
}
