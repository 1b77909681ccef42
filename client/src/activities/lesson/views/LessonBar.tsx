import type { ComponentChildren } from 'preact';
import { Menu } from '../../../ui/Menu.js';
import { formatRoute } from '../../../ui/platform/routes.js';
import { ContentsLink } from '../../../workbench/frame/ContentsLink.js';
import { PreferenceButtons } from '../../../workbench/frame/PreferenceButtons.js';
import { topBarText } from '../../../workbench/frame/text.js';
import { useIsUpright } from './LessonLayout.js';
import './lesson-page.css';

type Props = {
  readonly heading: ComponentChildren;
  /** Further items of the menu. */
  readonly children?: ComponentChildren;
};

/** The top bar of a lesson that is taken alone. On a phone, it includes the heading, to leave space for the text. */
export function LessonBar({ heading, children }: Props) {
  const text = topBarText.value;
  const isUpright = useIsUpright();
  return (
    <header class="bar lesson-bar">
      {isUpright ? (
        <>
          <a class="button quiet" href={formatRoute('contents', {})} aria-label={text.allLessons}>
            ←
          </a>
          {heading}
        </>
      ) : (
        <>
          <span class="brand">Quorate</span>
          <ContentsLink />
          <span class="space" />
        </>
      )}
      <Menu title="⋯" label={text.menu}>
        {children}
        <PreferenceButtons />
      </Menu>
    </header>
  );
}
