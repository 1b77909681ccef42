import { expect, test } from 'vitest';
import { summarizeCommand } from './command-entry.js';

test.each([
  ['put /lunch pizza', 'pizza'],
  ['put /class/lunch two words', 'two words'],
  ['put /class/count 7', 'count = 7'],
  ['delete /lunch', 'delete /lunch'],
  ['cas /lunch pizza tea', 'cas /lunch pizza tea'],
])('shortens the command “%s” to “%s”', (command, summary) => {
  expect(summarizeCommand(command)).toBe(summary);
});
