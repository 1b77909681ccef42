import { expect } from 'vitest';
import { testLesson } from '../../../../testing/lessons/test-lesson.js';
import { listExecutedCommands, listViolatedInvariants } from '../queries.js';
import { whyThreeFPlusOne } from './lesson.js';

testLesson(
  'two colluders violate agreement among four replicas, but not among seven',
  whyThreeFPlusOne,
  (at) => {
    const { onlyA, onlyB, pizza, tea } = at('predict').facts;
    const executedAt = (step: 'predict' | 'violated') =>
      [...onlyA, ...onlyB].map((node) => listExecutedCommands(at(step).events, node));
    expect(executedAt('predict')).toEqual([[], []]);
    expect(listViolatedInvariants(at('predict').safety)).toEqual([]);
    expect(executedAt('violated')).toEqual([
      [pizza, tea],
      [tea, pizza],
    ]);

    const { facts, observe, safety } = at('holds');
    const lastSlots = (nodes: readonly string[]) => nodes.map((node) => observe(node)?.slots?.shown.at(-1));
    expect(lastSlots(facts.onlyA)).toMatchObject(Array(2).fill({ phase: 'pre-prepared', prepares: 4 }));
    expect(lastSlots(facts.onlyB)).toMatchObject(Array(3).fill({ phase: 'prepared', prepares: 5 }));
    expect(safety?.excluded.toSorted()).toEqual(facts.both.toSorted());
    expect(listViolatedInvariants(safety)).toEqual([]);
  },
);
