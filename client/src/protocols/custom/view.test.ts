import { expect, it } from 'vitest';
import { customView } from './view.js';

it.each(['__proto__', 'toString'])('has no label for a role or timer that a program names %s', (name) => {
  const { roles, timers } = customView.text.value;
  expect([roles[name], timers[name]]).toEqual([undefined, undefined]);
});

it('shows only the durable state of a crashed node', () => {
  const fields = ['durable.term', 'volatile.role'];
  const listShown = (isRunning: boolean) =>
    fields.filter((name) => !customView.isFieldHidden?.(name, isRunning));
  expect([listShown(true), listShown(false)]).toEqual([fields, ['durable.term']]);
});
