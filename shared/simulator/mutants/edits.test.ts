import { describe, expect, test } from 'vitest';
import { applySourceEdit, SourceEditError } from './edits.js';

const source = 'if (a > b)\n    return (a);\nreturn b;\n';

describe('applySourceEdit', () => {
  test('replaces the search text regardless of line breaks', () => {
    const edit = { file: 'max', find: 'if (a > b) return (a);', replace: 'if (a < b) return (a);' };
    expect(applySourceEdit(source, edit)).toBe('if (a < b) return (a);\nreturn b;\n');
  });

  test('inserts the replacement literally, without expanding $ patterns', () => {
    expect(applySourceEdit('x', { file: 'x', find: 'x', replace: '$&$1' })).toBe('$&$1');
  });

  test.each([
    ['return c;', 'is not there'],
    ['return', 'is 2 times there'],
  ])('rejects the search text "%s", which %s', (find, message) => {
    expect(() => applySourceEdit(source, { file: 'max', find, replace: '' })).toThrow(SourceEditError);
    expect(() => applySourceEdit(source, { file: 'max', find, replace: '' })).toThrow(message);
  });
});
