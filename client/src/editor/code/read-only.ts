import { EditorState, type Extension, Transaction } from '@codemirror/state';

/** Rejects the user's changes. `EditorState.readOnly` is only advisory, and a click on a completion ignores it. */
export const readOnly: Extension = [
  EditorState.readOnly.of(true),
  EditorState.changeFilter.of((transaction) => transaction.annotation(Transaction.remote) === true),
];
