import { expect } from 'vitest';
import { testLesson } from '../../../../testing/lessons/test-lesson.js';
import { listDataMessages, listDeliverers } from '../set-up.js';
import { gossip } from './lesson.js';

testLesson('gossip spreads without its sender, and Plumtree needs far fewer copies', gossip, (at) => {
  const predict = at('predict');
  const { sender, pizza } = predict.facts;
  const others = predict.nodes.length - 1;
  expect(predict.observe(sender)).toBeUndefined();
  expect(listDataMessages(predict.events).filter(({ node }) => node !== sender)).toEqual([]);
  expect(listDeliverers(predict.events, pizza)).toHaveLength(predict.facts.reached + 1);
  expect(predict.facts.reached).toBeLessThanOrEqual(others - 2);

  const { events, facts } = at('spread');
  expect(listDeliverers(events, pizza)).toHaveLength(facts.reached + 1);
  // The guarantee is probabilistic, so a run with forty nodes may miss one.
  expect(facts.reached / others).toBeGreaterThan(0.95);
  expect(listDataMessages(events)).toHaveLength(facts.copies);
  expect(facts.copies).toBeGreaterThan(3 * others);
  const senders = listDataMessages(events).map(({ node }) => node);
  const mostCopies = Math.max(...senders.map((node) => senders.filter((each) => each === node).length));
  expect(at('algorithm').facts).toMatchObject({ peers: others, fanOut: mostCopies });

  expect(listDeliverers(at('tree').events, at('tree').facts.tea)).toHaveLength(others + 1);

  const conclusion = at('conclusion');
  const treeCopies = listDataMessages(conclusion.events).length - listDataMessages(at('tree').events).length;
  expect(listDeliverers(conclusion.events, at('tree').facts.kimbap)).toHaveLength(others + 1);
  expect(conclusion.facts).toMatchObject({ treeOthers: others, treeReached: others, treeCopies });
  expect(treeCopies).toBeLessThan(1.25 * others);
});
