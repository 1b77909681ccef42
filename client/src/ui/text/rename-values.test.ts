import { afterEach, expect, it } from 'vitest';
import { lessonLanguage } from './example-values.js';
import { renameValues } from './rename-values.js';

afterEach(() => {
  lessonLanguage.value = undefined;
});

it('adapts a Korean particle to the new name', () => {
  expect(renameValues('덮밥을 녹차와 함께')).toBe('rice를 tea와 함께');
});

it('leaves placeholders and longer words alone', () => {
  lessonLanguage.value = 'ko';
  expect(renameValues('Tea, {tea}, instead, teacher, price')).toBe('녹차, {tea}, instead, teacher, price');
});
