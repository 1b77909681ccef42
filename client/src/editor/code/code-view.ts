import {
  acceptCompletion,
  autocompletion,
  type CompletionContext,
  closeBrackets,
  closeBracketsKeymap,
} from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab, isolateHistory } from '@codemirror/commands';
import { javascript, typescriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, HighlightStyle, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { setDiagnostics } from '@codemirror/lint';
import { searchKeymap } from '@codemirror/search';
import { Compartment, EditorState, type Extension, Transaction } from '@codemirror/state';
import {
  Decoration,
  EditorView,
  highlightActiveLineGutter,
  highlightSpecialChars,
  keymap,
  lineNumbers,
  MatchDecorator,
  ViewPlugin,
  type ViewUpdate,
} from '@codemirror/view';
import { tags } from '@lezer/highlight';
import type { Formats } from '@quorate/grader/assignments';
import type { LineMark } from '../replay/run-replay.js';
import type { EditorText } from '../text.js';
import { getProtocolCompletions } from './completion.js';

/** Rejects the user's changes. `EditorState.readOnly` is only advisory, and a click on a completion ignores it. */
export const readOnly: Extension = [
  EditorState.readOnly.of(true),
  EditorState.changeFilter.of((transaction) => transaction.annotation(Transaction.remote) === true),
];

const indentation = new MatchDecorator({
  regexp: /^( {0,12})./g,
  decorate: (add, from, _to, [, spaces = '']) => {
    const columns = spaces.length + 3;
    const style = `padding-left: ${columns + 1}ch; text-indent: -${columns}ch`;
    add(from, from, Decoration.line({ attributes: { style } }));
  },
});

/** Wraps long lines with a hanging indent, so that the structure of the code stays visible in a narrow window. */
const indentedWrapping = [
  EditorView.lineWrapping,
  ViewPlugin.define(
    (view) => ({
      decorations: indentation.createDeco(view),
      update({ docChanged, viewportChanged }: ViewUpdate) {
        if (docChanged || viewportChanged) this.decorations = indentation.createDeco(view);
      },
    }),
    { decorations: ({ decorations }) => decorations },
  ),
];

const highlightLine = (colour: string) => ({
  background: `color-mix(in srgb, ${colour} 16%, transparent)`,
  boxShadow: `inset 3px 0 ${colour}`,
});

/** Styles CodeMirror with the design tokens, so that it follows the page's theme. */
const codeTheme = [
  EditorView.theme({
    '&': { height: '100%', fontSize: 'var(--font-size-mono)' },
    '&.cm-focused': { outline: '1px solid var(--faint)' },
    '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.6' },
    '.cm-content': { caretColor: 'var(--text)', paddingBlock: 'var(--space-4)' },
    '.cm-gutters': { background: 'var(--panel)', color: 'var(--faint)', border: 'none' },
    '.cm-lineNumbers .cm-gutterElement': { paddingInline: 'var(--space-5) var(--space-4)' },
    '.cm-activeLineGutter': { background: 'none', color: 'var(--text)' },
    '.cm-cause-line': highlightLine('var(--value-0)'),
    '.cm-call-line': highlightLine('var(--value-2)'),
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
      { tag: tags.keyword, color: 'var(--value-10)', fontWeight: '600' },
      { tag: [tags.string, tags.regexp], color: 'var(--value-8)' },
      { tag: [tags.number, tags.bool, tags.null], color: 'var(--value-7)' },
      {
        tag: [tags.typeName, tags.function(tags.propertyName), tags.function(tags.variableName)],
        color: 'var(--value-9)',
      },
      { tag: tags.comment, color: 'var(--muted)' },
    ]),
  ),
];

export type LineError = { readonly line: number; readonly message: string };

type Options = {
  readonly parent: Element;
  readonly source: string;
  readonly formats: Formats;
  readonly onEdit: (source: string) => void;
  readonly onRun: () => void;
};

/** A CodeMirror editor for one protocol. Line numbers start at 1, and must exist in the current source. */
export class CodeView {
  readonly #view: EditorView;
  readonly #settings = new Compartment();
  readonly #highlights = new Compartment();

  constructor({ parent, source, formats, onEdit, onRun }: Options) {
    const run = (): boolean => {
      onRun();
      return true;
    };
    const extensions = [
      lineNumbers(),
      highlightActiveLineGutter(),
      highlightSpecialChars(),
      history(),
      indentOnInput(),
      bracketMatching(),
      closeBrackets(),
      autocompletion({ icons: false }),
      javascript({ typescript: true }),
      typescriptLanguage.data.of({
        autocomplete: (context: CompletionContext) => getProtocolCompletions(context, formats),
      }),
      keymap.of([
        { key: 'Mod-Enter', run },
        { key: 'Tab', run: acceptCompletion },
        indentWithTab,
        ...closeBracketsKeymap,
        ...defaultKeymap,
        ...historyKeymap,
        ...searchKeymap,
      ]),
      codeTheme,
      indentedWrapping,
      this.#settings.of([]),
      this.#highlights.of([]),
      // The page imports a dropped file, so CodeMirror must not insert it as well.
      EditorView.domEventHandlers({ drop: ({ dataTransfer }) => (dataTransfer?.files.length ?? 0) > 0 }),
      EditorView.updateListener.of(({ transactions, state }) => {
        if (transactions.some((each) => each.docChanged && !each.annotation(Transaction.remote)))
          onEdit(state.doc.toString());
      }),
    ];
    this.#view = new EditorView({ parent, doc: source, extensions });
  }

  configure(isReadOnly: boolean, text: EditorText): void {
    const effects = this.#settings.reconfigure([
      isReadOnly ? readOnly : [],
      EditorState.phrases.of(text.codeMirrorPhrases),
      EditorView.contentAttributes.of({ 'aria-label': text.codeLabel, tabindex: '0' }),
    ]);
    this.#view.dispatch({ effects });
  }

  /** Replaces the source as one step that can be undone, without calling `onEdit`. */
  setSource(source: string): void {
    const { doc } = this.#view.state;
    if (doc.toString() === source) return;
    this.#view.dispatch({
      changes: { from: 0, to: doc.length, insert: source },
      annotations: [Transaction.remote.of(true), isolateHistory.of('full')],
    });
  }

  annotate(marks: readonly LineMark[], errors: readonly LineError[]): void {
    const { state } = this.#view;
    const lines = [...marks, ...errors.map(({ line }) => ({ line, kind: 'error' }))].map(({ line, kind }) =>
      Decoration.line({ class: `cm-${kind}-line` }).range(state.doc.line(line).from),
    );
    const diagnostics = errors.map(({ line, message }) => {
      const { to, text } = state.doc.line(line);
      return { from: to - text.trimStart().length, to, severity: 'error' as const, message };
    });
    this.#view.dispatch(setDiagnostics(state, diagnostics), {
      effects: this.#highlights.reconfigure(EditorView.decorations.of(Decoration.set(lines, true))),
    });
  }

  scrollToLine(line: number): void {
    const { from } = this.#view.state.doc.line(line);
    this.#view.dispatch({ effects: EditorView.scrollIntoView(from, { yMargin: 100 }) });
  }

  /** Focuses the editor, with the cursor at the start of a line's code. */
  moveCursorToLine(line: number): void {
    const { to, text } = this.#view.state.doc.line(line);
    const anchor = to - text.trimStart().length;
    this.#view.dispatch({
      selection: { anchor },
      effects: EditorView.scrollIntoView(anchor, { y: 'center' }),
    });
    this.#view.focus();
  }

  destroy(): void {
    this.#view.destroy();
  }
}
