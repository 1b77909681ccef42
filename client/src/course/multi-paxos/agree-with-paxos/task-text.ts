import { defineTaskText } from '../../../activities/lab/prose.js';
import prose from './en.md';

export const taskText = defineTaskText(prose, {
  stories: { prepare: ['name'], count: ['name'], accept: ['name'], rival: ['name'], learn: ['name'] },
  prepare: {
    sentence: ['name', 'ballot'],
    question: [],
    choices: { promise: [], report: [], reject: [] },
    rule: [],
    reasons: { promise: [], report: [] },
  },
  accept: {
    sentence: ['name', 'ballot'],
    interrupted: ['name', 'ballot'],
    question: [],
    choices: { accept: [], reject: [] },
    rule: [],
    reasons: { accept: [], reject: [] },
  },
  propose: {
    question: [],
    choices: { wait: [], pizza: [], tea: [] },
    rule: [],
    minority: { rule: [], sentence: [], reason: [] },
    free: { sentence: [], reason: [] },
    bound: { sentence: [], reason: [] },
  },
  compare: { sentence: [], rule: [], reason: [] },
  learn: { sentence: [], question: [], choices: { yes: [], no: [] }, rule: [], reasons: { yes: [], no: [] } },
});
