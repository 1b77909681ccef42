import { expect, it } from 'vitest';
import { listAssignments } from '../../src/assignments/index.js';
import { readStarter } from './load.js';

const comment = /^(\s*)(\/\/ .*|\/\*\* .* \*\/)$/gm;

it.each(listAssignments('en'))(
  'has a Korean starter for $id that differs only in its comments',
  (assignment) => {
    const [english, korean] = [readStarter(assignment, 'en'), readStarter(assignment, 'ko')];
    // Line numbers agree too, so they stay valid when the language changes.
    expect(korean.replace(comment, '$1//')).toBe(english.replace(comment, '$1//'));
    expect(korean.match(comment)?.filter((line) => !/[가-힣]/.test(line))).toEqual([]);
    expect(english).not.toMatch(/[가-힣]/);
  },
);
