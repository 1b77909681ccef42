// The HTML around every documentation page. client/docs has its script and stylesheet.
import { escapeHtml } from './code.mjs';
import {
  findTranslation,
  footerFiles,
  getLanguage,
  getOutputPath,
  getRootUrl,
  homePage,
  sidebar,
  sidebarFiles,
} from './contents.mjs';

/** @typedef {import('./markdown.mjs').Page} Page */

/** These pages share an origin with the tabs' private keys, so they allow no inline code and no connections. */
const policy =
  "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; font-src 'self'; base-uri 'none'; form-action 'none'";

const english = {
  docs: 'Docs',
  skip: 'Skip to content',
  menu: 'Menu',
  outline: 'On this page',
  search: 'Search',
  close: 'Close',
  noResults: 'No results.',
  searchFailed: 'Search did not load. Reload to try again.',
  theme: 'Switch between dark and light',
  otherLanguage: '한국어',
  app: 'Open the app',
  next: 'Next',
};

/** @type {typeof english} */
const korean = {
  docs: '문서',
  skip: '본문으로 건너뛰기',
  menu: '목차',
  outline: '이 문서의 내용',
  search: '검색',
  close: '닫기',
  noResults: '검색 결과가 없습니다.',
  searchFailed: '검색 기능을 불러오지 못했습니다. 새로고침해 보세요.',
  theme: '어두운 화면과 밝은 화면을 바꿉니다',
  otherLanguage: 'English',
  app: '앱 열기',
  next: '다음',
};

/**
 * @param {Page} page
 * @param {ReadonlyMap<string, Page>} pages all pages, by file
 */
export function renderLayout(page, pages) {
  const language = getLanguage(page.file);
  const text = language === 'ko' ? korean : english;
  const root = getRootUrl(page.file);
  /** @param {string} original */
  const renderLink = (original) => {
    const file = findTranslation(original, language) ?? original;
    const current = file === page.file ? ' aria-current="page"' : '';
    return `<a href="${root}${getOutputPath(file)}"${current}>${escapeHtml(pages.get(file)?.title ?? file)}</a>`;
  };
  const groups = sidebar.map(
    (group) => `<strong>${group[language]}</strong>${group.files.map(renderLink).join('')}`,
  );
  const outline = page.sections
    .filter(({ depth }) => depth === 2)
    .map(({ anchor, heading }) => `<a href="#${anchor}">${escapeHtml(heading)}</a>`);
  const position = sidebarFiles.indexOf(findTranslation(page.file, 'en') ?? page.file);
  const next = position === -1 ? undefined : sidebarFiles[position + 1];
  return `<!doctype html>
<html lang="${language}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="referrer" content="no-referrer">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeHtml(page.title)} · Quorate</title>
<link rel="icon" href="${root}../icon.svg" type="image/svg+xml">
<link rel="stylesheet" href="${root}style.css">
<script src="${root}main.js"></script>
</head>
<body>
${renderHeader(page.file, text)}
<div class="docs-layout">
<nav class="docs-sidebar" aria-label="${text.menu}">${groups.join('\n')}</nav>
<main id="main-content">
<article>${page.html}</article>
<footer>${footerFiles.map(renderLink).join('')}${next ? `<p>${text.next}: ${renderLink(next)}</p>` : ''}</footer>
</main>
${outline.length > 1 ? `<nav class="docs-outline" aria-label="${text.outline}"><strong>${text.outline}</strong>${outline.join('')}</nav>` : ''}
</div>
<dialog aria-label="${text.search}">
<header><input aria-label="${text.search}" placeholder="${text.search}" autocomplete="off" autocapitalize="off" maxlength="100">
<button type="button" class="button quiet docs-close">${text.close}</button></header>
<p role="status" data-empty="${text.noResults}" data-failed="${text.searchFailed}"></p>
<div class="docs-results"></div>
</dialog>
</body>
</html>
`;
}

/**
 * @param {string} file
 * @param {typeof english} text
 */
function renderHeader(file, text) {
  const root = getRootUrl(file);
  const other = getLanguage(file) === 'ko' ? 'en' : 'ko';
  const translation = findTranslation(file, other) ?? findTranslation(homePage, other) ?? homePage;
  return `<header class="bar">
<a class="button docs-skip" href="#main-content">${text.skip}</a>
<button type="button" class="button docs-menu" aria-expanded="false">${text.menu}</button>
<a class="brand" href="${root}../">Quorate</a><span class="muted docs-wide">${text.docs}</span>
<span class="space"></span>
<button type="button" class="button quiet docs-search">${text.search}<kbd class="docs-wide" aria-hidden="true">/</kbd></button>
<div class="preferences"><a href="${root}${getOutputPath(translation)}" lang="${other}">${text.otherLanguage}</a>
<button type="button" class="docs-theme" aria-label="${text.theme}" title="${text.theme}"></button></div>
<a class="button main docs-wide" href="${root}../">${text.app}</a>
</header>`;
}
