import { expect, test } from 'vitest';
import { openPlayground, usePlaygroundBrowser } from '../../../testing/live/playground-page.js';
import { getPicture } from './use-picture.js';

usePlaygroundBrowser();

test('a paused run no longer shows the arrows of single steps that were taken a while ago', async () => {
  location.hash = '#situation=nodes: 3';
  const { now, pass } = await openPlayground(3);
  const { cluster, stores } = now();
  const [first = '', , last = ''] = cluster.nodes.value.map(({ id }) => id);
  const listSenders = () =>
    getPicture(stores)
      .drawNodes()
      .arrows.map(({ from }) => from);
  await cluster.control.step({ node: first, fire: 'election' });
  await pass(500);
  for (const { id, to } of stores.viewStore.now.value.flights.values())
    await cluster.control.step({ node: to, lose: id });
  await pass(5_000);
  expect(listSenders()).toEqual([first, first]);
  await cluster.control.step({ node: last, fire: 'election' });
  await pass(500);
  expect(listSenders()).toEqual([last, last]);
});
