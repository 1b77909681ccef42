import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { reducedMotion, useMediaQuery } from '../../../ui/hooks/media-queries.js';
import { useSize } from '../../../ui/hooks/observers.js';
import { NoticeArea } from '../../../ui/Notice.js';
import { ActionButton } from '../../../workbench/actions/action.js';
import './lesson-page.css';
import { Menu } from '../../../ui/Menu.js';
import { formatRoute } from '../../../ui/platform/routes.js';
import { toggleShortcutHelp } from '../../../workbench/actions/page-actions.js';
import { Header, PreferenceButtons } from '../../../workbench/frame/Header.js';
import { ContentsLink } from '../../../workbench/frame/SiteHeader.js';
import { topBarText } from '../../../workbench/frame/text.js';

type Props = {
  /** Changes whenever another step starts to play, which scrolls back to the figure. */
  readonly step: number;
  /** Whether the figure is playing, and must therefore stay in view. */
  readonly isPlaying?: boolean;
  /** Whether the reader has yet to read the step's text. A phone then does not scroll past it to the control. */
  readonly isUnread?: boolean;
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
export function LessonLayout(props: Props) {
  const { step, isPlaying = false, isUnread = false, heading, scene, children, after, buttons } = props;
  const isUpright = useIsUpright();
  const main = useRef<HTMLElement>(null);
  const content = useSize<HTMLDivElement>();
  const find = (selector: string) => main.current?.querySelector<HTMLElement>(selector);
  const behavior = reducedMotion.value ? 'instant' : 'smooth';
  useLayoutEffect(() => {
    find('.step-scroller')?.scrollTo({ top: 0 });
  }, [step]);
  useLayoutEffect(() => {
    // A page that is only slightly too long would stop scrolling with half of its top bar in view.
    main.current?.removeAttribute('data-scrolls');
    main.current?.toggleAttribute('data-scrolls', document.documentElement.scrollHeight > innerHeight);
    // An open definition has scrolled itself into view.
    if (isPlaying || !find('.glossary-definition'))
      scrollTo({ top: chooseScrollTop(isPlaying, isUnread), behavior });
  }, [step, isPlaying, content.size]);
  // A new question takes the focus, so that Tab leads to its first choice.
  const question = useRef<HTMLElement | null | undefined>(null);
  useLayoutEffect(() => {
    const asked = find('.step-question:enabled');
    if (asked !== question.current) asked?.focus({ preventScroll: true });
    question.current = asked;
  });
  const revealButtons = ({ target }: Event): void => {
    const hidden = (find('.lesson-buttons')?.getBoundingClientRect().bottom ?? 0) - innerHeight;
    if (hidden > 0 && target instanceof Element && target.closest('.step-choices') !== null)
      scrollBy({ top: hidden, behavior });
  };
  return (
    <main class="lesson" data-lesson ref={main} onClickCapture={revealButtons}>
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
 * Returns the page's scroll position on a phone. The text starts below the scene, and a room's top bar scrolls
 * away. The page scrolls further only to show a question or an experiment's control.
 */
function chooseScrollTop(isPlaying: boolean, isUnread: boolean): number {
  const measure = (selector: string, edge: 'top' | 'bottom'): number => {
    const box = document.querySelector(selector)?.getBoundingClientRect();
    return box?.height ? scrollY + box[edge] : 0;
  };
  const scene = document.querySelector<HTMLElement>('.scene');
  if (scene === null) return 0;
  const { position, top } = getComputedStyle(scene);
  const isPinned = position === 'sticky';
  const sceneBottom = scene.offsetHeight + (isPinned ? Number.parseFloat(top) : 0);
  const start = measure('.step-scroller', 'top') - sceneBottom;
  const control = '.step-question:enabled, .experiment-control';
  if (isUnread || document.querySelector(control) === null || (isPlaying && !isPinned)) return start;
  const aboveControl = measure(control, 'top') - (isPinned ? sceneBottom : 0);
  // The takeaway takes the place of the experiment's instructions. The control stays, for the next trial.
  if (isPinned && document.querySelector('.takeaway[open]') !== null)
    return Math.max(aboveControl, measure('.takeaway p', 'bottom') - innerHeight);
  const end = document.querySelector('.takeaway:not([open])') === null ? '.lesson-step' : '.experiment';
  const isAnswered = document.querySelector('.step-question:enabled [aria-pressed="true"]') !== null;
  // Until the reader has answered, the text above a question matters more than the poll's status below it.
  const questionBottom = isAnswered ? 0 : measure('.step-question:enabled', 'bottom');
  const toControl = Math.min((questionBottom || measure(end, 'bottom')) - innerHeight, aboveControl);
  return Math.max(start, toControl, isAnswered ? measure('.lesson-buttons', 'bottom') - innerHeight : 0);
}

type LessonBarProps = {
  readonly heading: ComponentChildren;
  /** Further items of the menu. */
  readonly children?: ComponentChildren;
};

/** The top bar of a lesson that is taken alone. On a phone, it includes the heading, to leave space for the text. */
export function LessonBar({ heading, children }: LessonBarProps) {
  const text = topBarText.value;
  const isUpright = useIsUpright();
  const back = (
    <a class="button" href={formatRoute('contents', {})} aria-label={text.allLessons}>
      ←
    </a>
  );
  return (
    <Header title={isUpright ? back : undefined}>
      {isUpright ? (
        <div class="lesson-title-bar">{heading}</div>
      ) : (
        <>
          <ContentsLink />
          <span class="space" />
        </>
      )}
      <Menu label={text.menu}>
        {children}
        <hr />
        <PreferenceButtons />
        {!isUpright && <ActionButton action={toggleShortcutHelp} />}
      </Menu>
    </Header>
  );
}
