import { defineTaskText } from '../../../activities/lab/prose.js';
import prose from './en.md';

export const taskText = defineTaskText(prose, {
  stories: {
    elected: ['name', 'old'],
    promise: ['name'],
    late: ['old'],
    history: ['name'],
    synchronize: ['name'],
  },
  epoch: {
    question: [],
    choices: { wait: [], propose: ['epoch'] },
    rule: [],
    wait: { sentence: [], reason: [] },
    next: { sentence: [], reason: [] },
  },
  commit: { sentence: [], question: [], choices: { commit: [], wait: [] }, rule: [], reason: [] },
  promise: {
    sentence: ['name', 'epoch'],
    question: [],
    choices: { erase: [], report: [], refuse: [] },
    rule: [],
    reason: [],
  },
  proposal: {
    question: [],
    choices: { store: [], ignore: [] },
    rule: [],
    ignore: { sentence: ['name'], reason: [] },
    store: { sentence: ['name'], reason: [] },
  },
  history: { sentence: [], question: [], choices: { common: [], newest: [] }, rule: [], reason: [] },
  outcome: { sentence: [], question: [], choices: { failed: [], unknown: [] }, rule: [], reason: [] },
});
