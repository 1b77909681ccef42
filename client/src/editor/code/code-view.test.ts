import { insertCompletionText } from '@codemirror/autocomplete';
import { EditorState, Transaction } from '@codemirror/state';
import { expect, it } from 'vitest';
import { readOnly } from './code-view.js';

it('blocks an edit made by autocomplete, but lets the page replace the source', () => {
  const state = EditorState.create({ extensions: readOnly });
  expect(state.update(insertCompletionText(state, 'node', 0, 0)).docChanged).toBe(false);
  const replacement = { changes: { from: 0, insert: 'node' }, annotations: Transaction.remote.of(true) };
  expect(state.update(replacement).docChanged).toBe(true);
});
