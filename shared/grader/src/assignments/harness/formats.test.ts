import { expect, it } from 'vitest';
import { defineFormat, findFormatError, naturalNumber } from './formats.js';
import { harness } from './text.js';

it('states the minimum when a number has the right type but is too small', () => {
  const formats = [defineFormat('Append', { index: naturalNumber })];
  const message = { type: 'Append', index: -1 };
  expect(findFormatError(formats, message, harness)).toContain('`index` is `-1`, but it must be at least 0');
});
