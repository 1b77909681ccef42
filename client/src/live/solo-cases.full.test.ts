import { expect, test } from 'vitest';
import { virtualClass } from '../solo/virtual-class.js';
import { cases } from './solo-cases.js';

test.each(Object.keys(cases))('sets up the UI fixture %s without errors', async (name) => {
  const lesson = virtualClass(9, 1);
  await cases[name]?.(lesson);
  const { protocol } = lesson.host.quorate.status();
  expect(protocol === null).toBe(name === 'nothing');
});
