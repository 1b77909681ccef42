import { defineTaskText } from '../../../activities/lab/prose.js';
import prose from './en.md';

export const taskText = defineTaskText(prose, {
  stories: {
    rivals: ['first', 'second'],
    request: ['name', 'term'],
    count: ['name'],
    append: [],
    repair: [],
  },
  vote: {
    sentence: ['name', 'term'],
    question: [],
    choices: { grant: [], refuse: [] },
    rules: { stale: [], voted: [], behind: [], grant: [] },
    reasons: { stale: [], voted: [], behind: [], sameTerm: ['term'], laterTerm: ['term'] },
  },
  count: {
    sentence: [],
    question: [],
    choices: { lead: [], wait: [] },
    rule: [],
    reasons: { lead: [], wait: [] },
  },
  timeout: {
    story: ['name'],
    sentence: [],
    question: [],
    choices: { same: [], next: [] },
    rule: [],
    reason: [],
  },
  append: {
    sentence: ['leader', 'index', 'term'],
    question: [],
    choices: { accept: [], reject: [] },
    rule: [],
    reasons: { matching: [], overwritten: [], missing: [], conflicting: [] },
  },
  commit: {
    story: ['leader'],
    first: [],
    second: ['name'],
    question: [],
    choices: { commit: [], retry: [] },
    rule: [],
    reasons: { retry: [], commit: [] },
  },
});
