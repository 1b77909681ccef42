// Renders source code as HTML, with the editor's grammar and colours.
import { highlightCode, tagHighlighter, tags } from '@lezer/highlight';
import { parser } from '@lezer/javascript';

const parsers = { ts: parser.configure({ dialect: 'ts' }), tsx: parser.configure({ dialect: 'ts jsx' }) };
const highlighter = tagHighlighter([
  { tag: tags.keyword, class: 'keyword' },
  { tag: [tags.string, tags.regexp], class: 'string' },
  { tag: [tags.number, tags.bool, tags.null], class: 'literal' },
  {
    tag: [tags.typeName, tags.function(tags.propertyName), tags.function(tags.variableName)],
    class: 'symbol',
  },
  { tag: tags.comment, class: 'comment' },
]);

/** @param {string} text */
export const escapeHtml = (text) =>
  text.replaceAll(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);

/**
 * Returns highlighted HTML in which no element spans two lines.
 * @param {string} code
 * @param {string} language a file extension, such as `ts`
 */
export function highlight(code, language) {
  if (language === 'sh')
    return escapeHtml(code).replaceAll(/(?<=^| )# .*/gm, '<span class="comment">$&</span>');
  if (!['js', 'mjs', 'ts', 'tsx'].includes(language)) return escapeHtml(code);
  /** @type {string[]} */
  const parts = [];
  highlightCode(
    code,
    parsers[language === 'tsx' ? 'tsx' : 'ts'].parse(code),
    highlighter,
    (text, name) =>
      parts.push(name === '' ? escapeHtml(text) : `<span class="${name}">${escapeHtml(text)}</span>`),
    () => parts.push('\n'),
  );
  return parts.join('');
}

/**
 * Renders a source file as a page whose lines have the anchors `L1`, `L2` and so on.
 * @param {string} file
 * @param {string} source
 * @returns {import('./markdown.mjs').Page}
 */
export function renderSourceFile(file, source) {
  const title = file.slice(file.lastIndexOf('/') + 1);
  const lines = highlight(source.trimEnd(), file.slice(file.lastIndexOf('.') + 1))
    .split('\n')
    .map((line, i) => `<span id="L${i + 1}">${line}\n</span>`);
  const html = `<h1>${escapeHtml(title)}</h1><p><code>${escapeHtml(file)}</code></p>
<pre class="source" tabindex="0"><code>${lines.join('')}</code></pre>`;
  return { file, title, html, sections: [], linkedFiles: [] };
}
