// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { listTracedMessages } from '../../../figure/traced-messages.js';
import { listExecutedCommands, listViolatedInvariants } from '../queries.js';
import { costOfByzantineTolerance } from './lesson.js';

testLesson(
  'an equivocating leader breaks Raft, which sends fewer messages than PBFT',
  costOfByzantineTolerance,
  (at) => {
    const { facts, events, observe, safety, labels } = at('violated');
    const voters = observe(facts.victim)?.voters ?? [];
    expect(voters).toHaveLength(4);
    for (const node of voters) {
      expect(observe(node)?.appliedIndex).toBe(2);
      expect(listExecutedCommands(events, node)).toEqual(
        node === facts.victim ? ['pizza', 'pizza'] : ['pizza', 'tea'],
      );
    }
    expect(listViolatedInvariants(at('predict').safety)).toEqual([]);
    expect(listViolatedInvariants(safety)).toContain('state-machine-safety');
    const listEntries = (shown: readonly string[]) => shown.filter((label) => /^(pizza|tea)$/.test(label));
    expect(listEntries(at('predict').labels)).toEqual([]);
    expect(at('predict').labels.join()).toContain('pizza. To the others: tea.');
    expect(listEntries(labels)).toEqual(['tea', 'pizza', 'tea', 'tea', 'pizza', 'tea']);
    const messages = listTracedMessages(events, { getTimeMs: () => 0, isRunning: () => true });
    expect(messages.filter(({ fate }) => fate === 'ready')).toEqual([]);
    expect(at('conclusion').labels).toEqual(expect.arrayContaining(['3', '9', '12']));
    expect(at('conclusion').facts).toMatchObject({ raft: 6, pbft: 24 });
  },
);

testExperiment(costOfByzantineTolerance, ({ value: n, result, run }) => {
  expect(result).toMatchObject({ raft: 2 * (n - 1), pbft: 2 * n * (n - 1) });
  expect(run.messages('PrePrepare', 'Prepare', 'Commit')).toHaveLength(result.pbft);
});
