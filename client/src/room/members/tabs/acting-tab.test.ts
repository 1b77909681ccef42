import { expect, test } from 'vitest';
import { chooseActingTabs } from './acting-tab.js';

test('lists each able candidate once, in the given order', () => {
  expect(chooseActingTabs(['c', 'a', 'b', 'c'], { isAble: (tab) => tab !== 'a' })).toEqual(['c', 'b']);
});

test('lists the last resorts after all other candidates', () => {
  const criteria = { isAble: () => true, isLastResort: (tab: string) => tab < 'c' };
  expect(chooseActingTabs(['a', 'b', 'c', 'd'], criteria)).toEqual(['c', 'd', 'a', 'b']);
});
