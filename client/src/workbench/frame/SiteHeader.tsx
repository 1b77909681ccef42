import type { ComponentChildren } from 'preact';
import { Menu } from '../../ui/Menu.js';
import { defaultTabCount, formatRoute, isOfflineFile } from '../../ui/platform/routes.js';
import { Header, PreferenceButtons } from './Header.js';
import { topBarText } from './text.js';
import './header.css';

type Props = {
  /** Marks the link to the course as the current page. */
  readonly isCourse?: boolean;
  /** The page's own controls, which stay visible on a phone. */
  readonly children?: ComponentChildren;
};

/** The header with links to the parts of the site. A phone has the links in a menu. */
export function SiteHeader({ isCourse = false, children }: Props) {
  const text = topBarText.value;
  const renderLinks = () => (
    <>
      <a class="button" href={formatRoute('contents', {})} aria-current={isCourse ? 'page' : undefined}>
        {text.course}
      </a>
      <a class="button" href={formatRoute('playground', { tabs: defaultTabCount })}>
        {text.playground}
      </a>
      {!isOfflineFile && (
        <a class="button" href={formatRoute('home', {}) + text.docsFolder}>
          {text.docs}
        </a>
      )}
    </>
  );
  // The stylesheet chooses the layout, because the home page is drawn before any script has loaded.
  return (
    <Header>
      <nav class="site-links" aria-label={text.pages}>
        {renderLinks()}
      </nav>
      <span class="space" />
      {children}
      <div class="preferences site-links">
        <PreferenceButtons />
      </div>
      <div class="site-menu">
        <Menu label={text.menu}>
          {renderLinks()}
          <hr />
          <PreferenceButtons />
        </Menu>
      </div>
    </Header>
  );
}

/** The link from every screen of the standalone page back to its table of contents. */
export function ContentsLink() {
  return (
    <a class="button" href={formatRoute('contents', {})}>
      <span aria-hidden="true">←</span> {topBarText.value.allLessons}
    </a>
  );
}
