import { expect } from 'vitest';
import { testLesson } from '../../../../testing/lessons/test-lesson.js';
import { findSlot, listExecutedCommands } from '../queries.js';
import { threePhases } from './lesson.js';

testLesson('a request commits in three phases, even if one backup is silent', threePhases, (at) => {
  const { primary, pizza, sequence: first } = at('prePrepare').facts;
  const phases = (['prePrepare', 'prepare', 'commit'] as const).map(
    (step) => findSlot(at(step).observe(primary), first)?.phase,
  );
  expect(phases).toEqual(['pre-prepared', 'prepared', 'executed']);

  const { silent, tea, sequence } = at('predict').facts;
  const { events, observe } = at('conclusion');
  const correct = observe(primary)?.voters?.filter((node) => node !== silent) ?? [];
  expect(correct).toHaveLength(3);
  for (const node of correct) {
    expect(listExecutedCommands(at('predict').events, node)).toEqual([pizza]);
    expect(listExecutedCommands(events, node)).toEqual([pizza, tea]);
    expect(findSlot(observe(node), sequence)).toMatchObject({ epoch: 0, prepares: 3, commits: 3 });
  }
  const senders = events.flatMap((event) =>
    event.type === 'sent' && event.info.summary['sequence'] === sequence ? event.node : [],
  );
  expect(new Set(senders)).toEqual(new Set(correct));
});
