// Renders a Markdown file of the repository as the body of a documentation page.
import path from 'node:path';
import { Marked, Renderer } from 'marked';
import { escapeHtml, highlight } from './code.mjs';
import { fileExists, getAnchor, getOutputPath, getRootUrl, protocolGuides, readSource } from './contents.mjs';

/**
 * @typedef {{ depth: number, anchor: string, heading: string, text: string }} Section
 * @typedef {{ file: string, title: string, html: string, sections: Section[], linkedFiles: string[] }} Page
 */

/** Markdown files link to the app at the default address of `npm start`. */
const appUrl = 'http://localhost:3000/';

/**
 * @param {string} file
 * @param {string} markdown
 * @returns {Page}
 */
export function renderMarkdown(file, markdown) {
  /** @type {string[]} */
  const linkedFiles = [];
  /** @param {string} href */
  const resolveLink = (href) => {
    if (href.startsWith(appUrl)) return `${getRootUrl(file)}../${href.slice(appUrl.length)}`;
    if (/^(?:https?:|#)/.test(href)) return href;
    const [relative = ''] = href.split('#');
    const target = path.posix.join(file, '..', relative);
    if (target.startsWith('..') || !fileExists(target)) throw new Error(`${file} has a broken link: ${href}`);
    linkedFiles.push(target);
    return getRootUrl(file) + getOutputPath(target) + href.slice(relative.length);
  };

  const marked = new Marked();
  const tokens = marked.lexer(markdown);
  void marked.walkTokens(tokens, (token) => {
    if (token.type === 'table' && protocolGuides.includes(file))
      for (const cell of token['rows'].flat()) cell.tokens = linkToCode(file, cell.tokens);
    if (token.type === 'link' || token.type === 'image') token['href'] = resolveLink(token['href']);
    if (token.type === 'html') throw new Error(`${file} contains HTML: ${token.raw}`);
  });

  /** @type {Section[]} */
  const sections = [];
  const renderer = new PageRenderer();
  const blocks = tokens.map((token) => {
    if (token.type !== 'heading') {
      const section = sections.at(-1);
      if (section !== undefined) section.text += ` ${getPlainText(token)}`;
      return marked.parser([token], { renderer });
    }
    const [depth, heading] = [token['depth'], getPlainText(token)];
    const repeats = sections.filter((other) => getAnchor(other.heading) === getAnchor(heading)).length;
    const anchor = getAnchor(heading) + (repeats === 0 ? '' : `-${repeats}`);
    sections.push({ depth, anchor, heading, text: '' });
    return `<h${depth} id="${anchor}"><a href="#${anchor}">${escapeHtml(heading)}</a></h${depth}>\n`;
  });
  return { file, title: sections[0]?.heading ?? file, html: blocks.join(''), sections, linkedFiles };
}

/** Highlights code, and lets keyboard users scroll wide blocks. */
class PageRenderer extends Renderer {
  /**
   * @override
   * @param {import('marked').Tokens.Code} token
   */
  code({ text, lang = '' }) {
    return `<pre tabindex="0" data-language="${escapeHtml(lang)}"><code>${highlight(text, lang)}</code></pre>\n`;
  }

  /**
   * @override
   * @param {import('marked').Tokens.Table} token
   */
  table(token) {
    return `<div class="docs-table" tabindex="0">${super.table(token)}</div>\n`;
  }
}

/**
 * Links each file name in a table cell to that file, and the function names after it to their lines.
 * @param {string} guide
 * @param {import('marked').Token[]} tokens
 */
function linkToCode(guide, tokens) {
  let current = { name: '', lines: [''] };
  return tokens.map((token) => {
    if (token.type !== 'codespan') return token;
    const text = getPlainText(token);
    /** @param {string} href */
    const linkTo = (href) => ({ type: 'link', raw: token.raw, href, text, tokens: [token] });
    const file = path.posix.join(guide, '..', text);
    if (text.endsWith('.ts') && fileExists(file)) {
      current = { name: text, lines: readSource(file).split('\n') };
      return linkTo(text);
    }
    const index = current.lines.findIndex((line) => /^(?:export )?function (\w+)/.exec(line)?.[1] === text);
    return index === -1 ? token : linkTo(`${current.name}#L${index + 1}`);
  });
}

/**
 * @param {import('marked').Tokens.Generic} token
 * @returns {string}
 */
function getPlainText(token) {
  const blocks = token.type === 'table' ? token['rows'].flat() : token['items'];
  if (blocks !== undefined) return blocks.map(getPlainText).join(' · ');
  return token.tokens?.map(getPlainText).join('') ?? token['text'] ?? ' ';
}
