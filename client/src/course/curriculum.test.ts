import { readFileSync } from 'node:fs';
import { listAssignments } from '@quorate/grader/assignments';
import { describe, expect, it } from 'vitest';
import { getModel } from '../../testing/lab-fuzzer/models.js';
import { solutions } from '../../testing/labs/solutions.js';
import { experimentStep, extractFunction } from '../activities/lesson/lesson.js';
import { maxScenes } from '../room/state/document/lesson.js';
import { course, findLesson, labs, units } from './curriculum.js';

it('gives every lesson its own id', () => {
  expect(new Set(course.map(({ id }) => id)).size).toBe(course.length);
});

it('links every assignment except Bracha’s broadcast to a lesson, and refers to no unknown lesson or assignment', () => {
  const linked = Object.values(units).flatMap(({ lessons, assignments = {} }) => {
    expect(Object.keys(lessons)).toEqual(expect.arrayContaining(Object.keys(assignments)));
    return Object.values(assignments);
  });
  // No lesson teaches that protocol. The editor lists it with the other assignments.
  expect(new Set([...linked, 'bracha'])).toEqual(new Set(listAssignments('en').map(({ id }) => id)));
});

it('runs at least 20 lessons on four tabs, and lets at least five switch a rule off', () => {
  expect(course.filter(({ lesson }) => lesson.nodeCount <= 4).length).toBeGreaterThanOrEqual(20);
  expect(course.filter(({ lesson }) => lesson.experiment.control === 'rule').length).toBeGreaterThanOrEqual(
    5,
  );
});

it('links a lab’s round only to a lesson’s step that switches a rule off', () => {
  const links = Object.values(labs).flatMap(({ rounds }) =>
    rounds.flatMap((round) => round.ruleSwitch ?? []),
  );
  expect(links).not.toEqual([]);
  for (const link of links) {
    const lesson = findLesson(link.lesson)?.lesson;
    expect(lesson?.experiment.control).toBe('rule');
    expect(Object.keys(lesson?.steps ?? {})[link.step - 1]).toBe(experimentStep);
  }
});

describe.each(course)('$id', ({ lesson }) => {
  it('has no more steps than a room accepts, and asks a question in some step but not in the last', () => {
    const steps = Object.values(lesson.steps);
    expect(steps.length).toBeLessThanOrEqual(maxScenes);
    expect(steps.some(({ answer }) => answer !== undefined)).toBe(true);
    expect(steps.at(-1)?.answer).toBeUndefined();
  });

  it('ends with its experiment, and has a figure for every other step', () => {
    const undrawn = Object.entries(lesson.steps).filter(([, { figure }]) => figure === undefined);
    expect(undrawn.map(([name]) => name)).toEqual([experimentStep]);
    expect(Object.keys(lesson.steps).at(-1)).toBe(experimentStep);
  });

  it('links to a function that exists', async () => {
    const { path, functionName, load } = lesson.code;
    const source = (await load()).default;
    expect(source).toBe(readFileSync(path, 'utf8'));
    expect(extractFunction(source, functionName)).toMatch(new RegExp(`function ${functionName}\\b[^]*\\n}$`));
  });
});

it.each(Object.entries(labs))(
  'every round of %s has a solution and a model for the fuzzer',
  (id, { rounds }) => {
    expect(solutions[id], `client/testing/labs/solutions/${id}.ts`).toHaveLength(rounds.length);
    for (const round of rounds) getModel(round);
  },
);
