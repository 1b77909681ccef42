import { expect } from 'vitest';
import { testLesson } from '../../../../testing/lessons/test-lesson.js';
import { findSlot, listExecutedCommands } from '../queries.js';
import { byzantinePrimary } from './lesson.js';

testLesson(
  'only one of two conflicting orders prepares, and the next view executes it',
  byzantinePrimary,
  (at) => {
    const { sequence } = at('batch').facts;
    const { primary, matching, deceived, pizza, tea } = at('predict').facts;
    const backups = [...matching, deceived];
    const acceptedOrder = (node: string) =>
      at('predict').events.flatMap((event) =>
        event.type === 'proposed' && event.node === node ? event.entries.map(([, command]) => command) : [],
      );
    expect(backups.map(acceptedOrder)).toEqual([
      [pizza, tea],
      [pizza, tea],
      [tea, pizza],
    ]);

    const slotsAt = (step: 'predict' | 'prepared') =>
      backups.map((node) => findSlot(at(step).observe(node), sequence));
    expect(slotsAt('predict').map((slot) => slot?.phase)).toEqual(Array(3).fill('pre-prepared'));
    expect(slotsAt('prepared')).toMatchObject([
      { phase: 'prepared', prepares: 3, commits: 2 },
      { phase: 'prepared', prepares: 3, commits: 2 },
      { phase: 'pre-prepared', prepares: 2 },
    ]);
    expect(at('proof').events).toContainEqual(
      expect.objectContaining({ type: 'evidence', signer: primary, slot: `pre-prepare 0/${sequence}` }),
    );

    const { facts, events, observe } = at('conclusion');
    for (const node of backups) {
      expect(at('viewChange').observe(node)?.role).toBe('view-change');
      expect(listExecutedCommands(at('viewChange').events, node)).toEqual([]);
      expect(observe(node)).toMatchObject({ epoch: 1, leader: facts.successor });
      expect(listExecutedCommands(events, node)).toEqual([pizza, tea]);
    }
  },
);
