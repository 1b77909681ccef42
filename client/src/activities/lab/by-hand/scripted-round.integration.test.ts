import * as v from 'valibot';
import { describe, expect, it } from 'vitest';
import { playSoloRound } from '../../../../testing/labs/solo-lab.js';
import { labs } from '../../../course/curriculum.js';
import { drawFigure } from '../../../figure/figure.js';
import { FactsSchema } from '../../../room/state/document/lesson.js';
import { drawStillPicture, type StillPicture } from '../../../workbench/picture/still-picture.js';
import { findGoal } from '../progress.js';
import type { Task, Wait } from './task.js';

const rounds = Object.entries(labs).flatMap(([id, lab]) =>
  lab.rounds.flatMap((round, i) => (round.listRules ? { id, lab, round: i + 1 } : [])),
);

/** Returns the text of the nodes and messages on a phone. */
function readNodes(picture: StillPicture): string {
  const shapes = drawFigure([drawStillPicture(picture, []).drawNodes().panel], { width: 366, height: 220 });
  return shapes.flatMap((shape) => (shape.type === 'text' ? shape.text : [])).join('\n');
}

function readLogs({ nodes }: StillPicture): readonly (string | undefined)[] {
  return nodes.flatMap(({ log }) => [1, 2, 3].map((index) => log?.getCell(index).text));
}

describe.each(rounds)('round $round of $id', ({ id, lab, round }) => {
  it('draws one node and its inbox in the protocol’s notation, for its player and for those who wait', async () => {
    const tasks: Task[] = [];
    const waits: Wait[] = [];
    await playSoloRound(lab, { round }, async (group) => {
      const driver = group.driverOf();
      for (const goal of Object.keys(lab.rounds[round - 1]?.goals ?? {})) {
        await group.until(() => driver.progress.goal === goal && !driver.isStaging);
        const { context } = driver;
        const step = findGoal(lab, driver.progress)?.byHand;
        const viewer = { self: context.players.at(-1) ?? null, nameOf: () => 'Ada' };
        expect(v.is(FactsSchema, context.facts), `the facts of ${goal} must fit`).toBe(true);
        tasks.push(...(step?.listTasks(context, viewer) ?? []));
        for (const player of step?.listDeciders(context) ?? [])
          waits.push(...[step?.describe(context, viewer, [player]) ?? []].flat());
        await driver.proceed();
      }
    });
    for (const { picture } of [...tasks, ...waits]) {
      const text = readNodes(picture);
      expect(picture.nodes.filter(({ log }) => log !== undefined)).toHaveLength(1);
      expect(picture.nodes.filter(({ status }) => status?.isBold)).toEqual([]);
      for (const { label } of picture.arrows) expect(text).toContain(label);
      expect([text, ...readLogs(picture)].join()).not.toMatch(/⋯|undefined|NaN|Response/);
    }
    const listQuestions = (asked: readonly Wait['asked'][] | readonly Task[]) =>
      new Set(asked.map((each) => `${each?.sentence} ${each?.question}`));
    expect(listQuestions(waits.map(({ asked }) => asked))).toEqual(listQuestions(tasks));
    const all = tasks.flatMap(({ picture }) => [readNodes(picture), ...readLogs(picture)]).join('\n');
    for (const text of notation[id] ?? ['a notation for this lab']) expect(all).toContain(text);
  });
});

const notation: { readonly [lab: string]: readonly string[] } = {
  'crash-raft': ['t1 pizza', 'Append #3, rice', 'stored #3'],
  'agree-with-paxos': ['Accept 1, pizza', '1, pizza'],
  'recover-zab': ['(1, 2) tea', 'PROPOSAL #2, tea'],
  'break-pbft': ['PREPARE #1, pizza', 'NEW-VIEW', '3 × VIEW-CHANGE, none prepared'],
};
