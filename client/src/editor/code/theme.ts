import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

const highlightLine = (colour: string) => ({
  background: `color-mix(in srgb, ${colour} 16%, transparent)`,
  boxShadow: `inset 3px 0 ${colour}`,
});

/** Styles CodeMirror with the design tokens, so that it follows the page's theme. */
export const codeTheme = [
  EditorView.theme({
    '&': { height: '100%', fontSize: 'var(--font-size-mono)' },
    '&.cm-focused': { outline: '1px solid var(--faint)' },
    '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.6' },
    '.cm-content': { caretColor: 'var(--text)', paddingBlock: 'var(--space-4)' },
    '.cm-gutters': { background: 'var(--panel)', color: 'var(--faint)', border: 'none' },
    '.cm-lineNumbers .cm-gutterElement': { paddingInline: 'var(--space-5) var(--space-4)' },
    '.cm-activeLineGutter': { background: 'none', color: 'var(--text)' },
    '.cm-cause-line': highlightLine('var(--epoch-1)'),
    '.cm-call-line': highlightLine('var(--epoch-0)'),
    '.cm-error-line': highlightLine('var(--fault)'),
    '.cm-tooltip, .cm-panels, .cm-button, .cm-textfield': {
      background: 'var(--raised)',
      color: 'var(--text)',
      border: '1px solid var(--line)',
      fontSize: 'var(--font-size-sm)',
    },
    '.cm-textfield': { width: '10rem' },
    '.cm-panel.cm-search label': { fontSize: 'var(--font-size-sm)' },
    '.cm-tooltip-lint': { maxWidth: 'min(32rem, 90vw)' },
    '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--mono)', maxHeight: '16em' },
    '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: 'var(--space-2) var(--space-4)' },
    '.cm-tooltip-autocomplete ul li[aria-selected]': {
      background: 'var(--primary)',
      color: 'var(--on-primary)',
    },
    '.cm-completionDetail': { margin: '0', fontStyle: 'normal' },
    // Phones zoom in on a focused field whose text is smaller than 16 px.
    '@media (pointer: coarse)': { '.cm-scroller': { fontSize: '16px' } },
  }),
  syntaxHighlighting(
    HighlightStyle.define([
      { tag: tags.keyword, color: 'var(--epoch-9)', fontWeight: '600' },
      { tag: [tags.string, tags.regexp], color: 'var(--epoch-10)' },
      { tag: [tags.number, tags.bool, tags.null], color: 'var(--epoch-8)' },
      {
        tag: [tags.typeName, tags.function(tags.propertyName), tags.function(tags.variableName)],
        color: 'var(--epoch-7)',
      },
      { tag: tags.comment, color: 'var(--muted)' },
    ]),
  ),
];
