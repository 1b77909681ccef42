/* The entry point of the chunk that reads, writes and answers situations, and changes rules. It includes Raft, Paxos and ZAB. */

export { hasAnswer } from '@quorate/runtime/situation';
export { ClassRulesForm } from '../rules/ClassRulesForm.js';
export { RulesDialog } from '../rules/RulesDialog.js';
export { AnswerDialog } from './AnswerDialog.js';
export { CopyDialog } from './CopyDialog.js';
export { EditorDialog, openSituation } from './EditorDialog.js';
export { EditorForm } from './EditorForm.js';
export { Preview } from './Preview.js';
