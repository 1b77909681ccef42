// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { listDataMessages, listDeliverers } from '../set-up.js';
import { reliableBroadcast } from './lesson.js';

testLesson('every node relays and delivers the message of a suspected sender', reliableBroadcast, (at) => {
  const { sender, holder, one, other, tea } = at('predict').facts;
  const relayersAt = (step: 'predict' | 'relayed') =>
    listDataMessages(at(step).events).flatMap(({ node, info }) => (info.kind === 'Relay' ? node : []));
  expect(at('halfway').notes('relays-for-suspected')).toEqual([]);
  expect(listDeliverers(at('predict').events, tea).toSorted()).toEqual([sender, holder].toSorted());
  expect(relayersAt('predict')).toEqual([]);
  expect(at('predict').labels).not.toContain('relay tea');

  const { events, nodes, observe, labels } = at('relayed');
  expect(observe(sender)).toBeUndefined();
  expect(relayersAt('relayed')).toEqual(expect.arrayContaining([holder, one, other]));
  expect(listDeliverers(events, tea).toSorted()).toEqual(nodes.toSorted());
  expect(labels).toEqual(expect.arrayContaining(['(never sent)', 'relay tea', 'duplicate']));
  expect(labels.filter((label) => label.startsWith('suspects'))).toHaveLength(3);
});

testExperiment(reliableBroadcast, ({ value, result, run }) => {
  const delivered = value === 0 ? 0 : 3;
  expect(run.messages('Broadcast').filter(({ fate }) => fate === 'delivered')).toHaveLength(value);
  expect(listDeliverers(run.events, 'tea')).toHaveLength(1 + delivered);
  expect(result).toEqual({ delivered, copies: value, isViolation: false });
});
