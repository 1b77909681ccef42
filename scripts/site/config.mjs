// The configuration of VitePress.
import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { findTranslation, getAnchor, getSitePath, readSource, sidebar } from './contents.mjs';
import { translations } from './languages.mjs';
import { extendTranslatedSearch } from './search.mjs';

/** The app's script that adds a missing trailing slash. It must be inline, because relative URLs need that slash. */
const [, addTrailingSlash = ''] = /<script>(.*?)<\/script>/.exec(readSource('client/index.html')) ?? [];

/**
 * The Content-Security-Policy of the documentation. It forbids all other inline scripts, because these pages share an
 * origin with the app, which stores private keys.
 */
const policy = `default-src 'self'; script-src 'self' 'sha256-${createHash('sha256').update(addTrailingSlash).digest('base64')}'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; object-src 'none'; base-uri 'none'; form-action 'none'`;

/** Replaces blocked storage, as in a sandboxed frame, with one that keeps nothing. VitePress's search would throw. */
const replaceBlockedStorage = `for (const name of ['localStorage', 'sessionStorage']) {
  try {
    window[name].length;
  } catch {
    Object.defineProperty(window, name, { value: { getItem: () => null, setItem() {}, removeItem() {} } });
  }
}`;

/**
 * Returns the declarations that give VitePress the app's page colours.
 * @param {string} tokens a theme's part of the app's stylesheet
 */
function convertColours(tokens) {
  const names = {
    background: ['bg'],
    stage: ['bg-alt', 'bg-soft'],
    panel: ['bg-elv'],
    line: ['divider', 'gutter'],
    text: ['text-1', 'brand-1'],
    muted: ['text-2', 'brand-2', 'brand-3'],
    faint: ['text-3'],
    raised: ['brand-soft'],
  };
  return Object.entries(names)
    .flatMap(([token, targets]) => {
      const [, colour] = new RegExp(`--${token}: (#\\w+)`).exec(tokens) ?? [];
      if (colour === undefined) throw new Error(`tokens.css has no colour --${token}.`);
      return targets.map((target) => `--vp-c-${target}: ${colour};`);
    })
    .join('');
}

const [darkTokens = '', lightTokens = ''] = readSource('client/src/ui/styles/tokens.css').split(
  ':root[data-theme="light"]',
);

/** The app's colours and header. The current page is bold, because a link has the colour of the text. */
const styles = `html:root { ${convertColours(lightTokens)} --vp-nav-height: 48px; --vp-nav-logo-height: 26px; }
html.dark:root { ${convertColours(darkTokens)} }
html .VPNavBarTitle a.title { font-size: 17px; font-weight: 800; letter-spacing: -0.02em; }
html .VPNavBar .VPNavBarMenuLink { font-size: 15px; font-weight: 600; }
html .VPSidebarItem.is-link.is-active > .item .link > .text { font-weight: 700; }
body :lang(ko) { word-break: keep-all; text-autospace: no-autospace; }`;

/** @param {string} language */
function createNavigation(language) {
  /** @param {string} english */
  const translate = (english) => translations[language]?.navigation?.[english] ?? english;
  /** @param {string} original */
  const createItem = (original) => {
    const file = findTranslation(original, language) ?? original;
    const [, title = file] = /^# (.*)/.exec(readSource(file)) ?? [];
    return { text: title.replaceAll('`', ''), link: `/${getSitePath(file).replace(/(?:index)?\.md$/, '')}` };
  };
  return {
    nav: [
      { text: translate('Open the app'), link: '/../', target: '_self' },
      { text: translate('Course'), link: '/../playground/', target: '_self' },
      { text: translate('Playground'), link: '/../playground/?tabs=5', target: '_self' },
    ],
    sidebar: sidebar.map((group) => ({ text: translate(group.title), items: group.files.map(createItem) })),
  };
}

/**
 * Returns an object with the result of `create` for each language other than English, by code.
 * @template Value
 * @param {(translation: import('./languages.mjs').SiteTranslation, code: string) => Value} create
 */
function mapTranslations(create) {
  return Object.fromEntries(Object.entries(translations).map(([code, each]) => [code, create(each, code)]));
}

/** @type {import('vitepress').UserConfig<import('vitepress').DefaultTheme.Config>} */
export default {
  title: 'Quorate',
  description: 'Learn distributed consensus on a cluster of browser tabs',
  // Relative URLs let one build work under any path.
  base: './',
  ignoreDeadLinks: 'localhostLinks',
  head: [
    ['meta', { name: 'referrer', content: 'no-referrer' }],
    // A relative URL would break when the router moves to another folder.
    [
      'link',
      { rel: 'icon', href: `data:image/svg+xml,${encodeURIComponent(readSource('client/public/icon.svg'))}` },
    ],
    ['script', {}, replaceBlockedStorage],
    ['style', {}, styles],
  ],
  markdown: {
    html: false,
    linkify: false,
    anchor: { slugify: getAnchor },
    // Simulation scripts have no grammar, which would otherwise cause a warning for each one.
    languageAlias: { sim: 'text' },
    theme: { light: 'github-light-high-contrast', dark: 'github-dark-default' },
  },
  locales: {
    root: { label: 'English', lang: 'en', themeConfig: createNavigation('en') },
    ...mapTranslations(({ name, theme }, code) => ({
      label: name,
      lang: code,
      themeConfig: { ...createNavigation(code), ...theme },
    })),
  },
  themeConfig: {
    logo: '/icon.svg',
    // Most pages have no translation, so the language menu leads to the quick start.
    i18nRouting: false,
    search: {
      provider: 'local',
      options: { locales: mapTranslations(({ search = {} }) => ({ translations: search })) },
    },
  },
  vite: { plugins: [extendTranslatedSearch], build: { license: { fileName: 'licenses.md' } } },
  /** Declares the Content-Security-Policy, and moves VitePress's inline scripts to files so that it allows them. */
  transformHtml(html, _file, { page, siteConfig }) {
    const root = '../'.repeat(page.split('/').length - 1);
    const tag = `<meta http-equiv="Content-Security-Policy" content="${policy}">`;
    // Other pages are not folders, although some hosts serve them without `.html`.
    const redirect = /(?:^|\/)index\.md$/.test(page) ? `<script>${addTrailingSlash}</script>` : '';
    return html
      .replaceAll(/<script( id="[\w-]+")?>(.*?)<\/script>/gs, (_script, id = '', code) => {
        const name = `assets/inline.${createHash('sha256').update(code).digest('hex').slice(0, 8)}.js`;
        writeFileSync(path.join(siteConfig.outDir, name), code);
        return `<script${id} src="${root}${name}"></script>`;
      })
      .replace(/<meta charset[^>]*>/, (charset) => charset + tag + redirect);
  },
};
