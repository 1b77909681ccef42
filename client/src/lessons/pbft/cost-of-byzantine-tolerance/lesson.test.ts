import { expect } from 'vitest';
import { testLesson } from '../../../../testing/lessons/test-lesson.js';
import { listExecutedCommands, listViolatedInvariants } from '../queries.js';
import { costOfByzantineTolerance } from './lesson.js';

testLesson(
  'an equivocating leader breaks Raft but not PBFT, which sends more messages',
  costOfByzantineTolerance,
  (at) => {
    const { pizza } = at('raft').facts;
    const { tea } = at('predictRaft').facts;
    for (const step of ['violated', 'survived'] as const) {
      const { facts, events } = at(step);
      const executed = [...facts.others, facts.victim].map((node) => listExecutedCommands(events, node));
      expect(executed, step).toEqual([[pizza, tea], [pizza, tea], [pizza]]);
    }
    expect(listViolatedInvariants(at('predictRaft').safety)).toEqual([]);
    expect(listViolatedInvariants(at('violated').safety)).toEqual(['state-machine-safety']);

    const { facts, observe, safety } = at('survived');
    expect(observe(facts.victim)?.slots?.shown.at(-1)).toMatchObject({ isNull: true, phase: 'pre-prepared' });
    expect(listViolatedInvariants(safety)).toEqual([]);

    // Among n nodes, Raft sends 2(n - 1) messages and PBFT sends 2n(n - 1).
    expect(at('pbft').facts).toMatchObject({ prePrepares: 3, prepares: 9, commits: 12 });
    expect(at('conclusion').facts).toEqual({ raft: 6, four: 24, seven: 84 });
    const sentAt = (step: 'predictCost' | 'conclusion') =>
      at(step).events.filter((event) => event.type === 'sent' && event.info.summary['sequence'] === 2);
    expect(sentAt('predictCost')).toEqual([]);
    expect(sentAt('conclusion')).toHaveLength(84);
  },
);
