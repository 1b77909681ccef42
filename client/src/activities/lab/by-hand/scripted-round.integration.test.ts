import * as v from 'valibot';
import { afterEach, describe, expect, it } from 'vitest';
import { playSoloRound } from '../../../../testing/labs/solo-lab.js';
import { labs } from '../../../course/curriculum.js';
import { drawFigure } from '../../../figure/figure.js';
import { centreBox, estimateWidth, fontSize, measureOverlap } from '../../../figure/shapes.js';
import { FactsSchema } from '../../../room/state/document/lesson.js';
import { languageCodes, setLanguage } from '../../../ui/text/language.js';
import { renameValues } from '../../../ui/text/rename-values.js';
import { drawStillPicture, type StillPicture } from '../../../workbench/picture/still-picture.js';
import { without } from '../../stage/nodes.js';
import { findGoal } from '../progress.js';
import type { Task, Wait } from './task.js';

afterEach(() => setLanguage('en'));

const rounds = Object.entries(labs).flatMap(([id, lab]) =>
  lab.rounds.flatMap((round, i) => (round.listRules ? { id, lab, round: i + 1 } : [])),
);

/** Returns the texts of the nodes and messages on a phone, with the nodes in this order. */
function listTexts(picture: StillPicture, order: readonly string[] = []) {
  const shapes = drawFigure([drawStillPicture(picture, order).drawNodes().panel], {
    width: 366,
    height: 232,
  });
  return shapes.flatMap((shape) => (shape.type === 'text' ? shape : []));
}

function readNodes(picture: StillPicture): string {
  return listTexts(picture)
    .map(({ text }) => text)
    .join('\n');
}

/** Returns the labels that cover each other, wherever the nodes are. */
function listOverlaps(picture: StillPicture): readonly string[] {
  const ids = picture.nodes.map(({ id }) => id);
  const lines = picture.arrows.flatMap(({ label = '' }) => label.split('\n'));
  const permute = (rest: readonly string[]): string[][] =>
    rest.length === 0 ? [[]] : rest.flatMap((id) => permute(without(rest, id)).map((tail) => [id, ...tail]));
  return permute(ids).flatMap((order) => {
    const labels = listTexts(picture, order)
      .filter(({ text }) => lines.includes(text))
      .map((shape) => ({
        ...shape,
        box: centreBox(shape, { width: estimateWidth(shape.text), height: fontSize }),
      }));
    return labels.flatMap((a, i) =>
      labels.slice(0, i).flatMap((b) => (measureOverlap(a.box, b.box) > 0 ? `${a.text} / ${b.text}` : [])),
    );
  });
}

function readLogs({ nodes }: StillPicture): readonly (string | undefined)[] {
  return nodes.flatMap(({ log }) => [1, 2, 3].map((index) => log?.getCell(index).text));
}

describe.each(rounds)('round $round of $id', ({ id, lab, round }) => {
  it.each(languageCodes)(
    'shows one node and its inbox to its player and to those who wait, in %s',
    async (code) => {
      await setLanguage(code);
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
        expect(picture.nodes.filter(({ log, isSelf }) => log && !isSelf).length).toBeLessThan(2);
        expect(picture.nodes.filter(({ status }) => status?.isBold)).toEqual([]);
        for (const { label } of picture.arrows) expect(text).toContain(label);
        expect([text, ...readLogs(picture)].join()).not.toMatch(/[⋯…]|undefined|NaN|Response/);
      }
      for (const { picture } of tasks) {
        expect(picture.nodes.filter(({ log }) => log)).toMatchObject([{ isSelf: true }]);
        expect(listOverlaps(picture)).toEqual([]);
      }
      const answered = tasks.flatMap(({ choices, getFeedback }) =>
        Object.keys(choices).flatMap((choice) => getFeedback?.(choice).picture?.nodes ?? []),
      );
      expect(answered.length).toBeGreaterThan(0);
      expect(answered.filter(({ status }) => status?.isBold)).toEqual([]);
      const listQuestions = (asked: readonly Wait['asked'][] | readonly Task[]) =>
        new Set(asked.map((each) => `${each?.sentence} ${each?.question}`));
      expect(listQuestions(waits.map(({ asked }) => asked))).toEqual(listQuestions(tasks));
      const all = tasks.flatMap(({ picture }) => [readNodes(picture), ...readLogs(picture)]).join('\n');
      for (const text of notation[id] ?? ['a notation for this lab'])
        expect(all).toContain(renameValues(text));
      if (id === 'break-pbft' && code === 'en') expect(all).toContain('3 × VIEW-CHANGE, none prepared');
    },
  );
});

const notation: { readonly [lab: string]: readonly string[] } = {
  'crash-raft': ['t1 pizza', 'Append #3, rice'],
  'agree-with-paxos': ['Accept 1, pizza', '1, pizza'],
  'recover-zab': ['(1, 2) tea', 'PROPOSAL #2, tea'],
  'break-pbft': ['PREPARE #1, pizza', 'NEW-VIEW', 'VIEW-CHANGE'],
};
