import { Decoration, EditorView, MatchDecorator, ViewPlugin, type ViewUpdate } from '@codemirror/view';

const indentation = new MatchDecorator({
  regexp: /^( {0,12})./g,
  decorate: (add, from, _to, [, spaces = '']) => {
    const columns = spaces.length + 3;
    const style = `padding-left: ${columns + 1}ch; text-indent: -${columns}ch`;
    add(from, from, Decoration.line({ attributes: { style } }));
  },
});

/** Wraps long lines with a hanging indent, so that the structure of the code stays visible in a narrow window. */
export const indentedWrapping = [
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
