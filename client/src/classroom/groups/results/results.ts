import { signal } from '@preact/signals';
import { stripTerms } from '../../../activities/glossary/terms.js';
import type { Lab } from '../../../activities/lab/lab.js';
import {
  findOutcome,
  getMistakesKey,
  getPredictionKey,
  initialProgress,
} from '../../../activities/lab/progress.js';
import type { StepText } from '../../../activities/lesson/lesson.js';
import { type FindNodeName, getStepText } from '../../../activities/lesson/step-text.js';
import { maxGroupMembers } from '../../../api/seating.js';
import type { GroupActivity, GroupInfo, LessonWording } from '../../../api/types.js';
import { stripMarkup } from '../../../ui/text/sentence.js';
import { getCurriculum } from '../../curriculum.js';
import { getQuestionKey, listNamesakes } from '../../lesson/group-lesson.js';
import type { SimulatedLesson } from '../../lesson/simulation.js';
import type { RecordedRun } from '../../record/record.js';
import { recordText } from '../../record/text.js';
import { findAssignedLab } from '../activity.js';
import { groupResultsText, groupsText } from '../text.js';

export type GroupResult = {
  readonly number: number;
  /** Number of members who predicted each choice. */
  readonly counts: readonly number[];
  /** The rules that members broke in a round by hand, with the number of members for each. */
  readonly mistakes?: readonly { readonly index: number; readonly rule: string; readonly count: number }[];
  /** Null if the group has not found out yet. */
  readonly outcome: RecordedRun['outcome'];
};

/** One question of a lab or a lesson, with every group's predictions and outcome. */
export type QuestionResults = {
  /** The number of the round or step, from 1. */
  readonly round: number;
  /** The round or step, such as "Round 2". */
  readonly label: string;
  readonly question: string;
  /** The group whose wording is used, if the question mentions the nodes of a group's own run. */
  readonly wordedFor: number | null;
  readonly choices: readonly { readonly label: string; readonly isCorrect: boolean }[];
  readonly groups: readonly GroupResult[];
};

const simulatedLesson = signal<SimulatedLesson | null>(null);

/** Simulates the assigned lesson, if any, because its questions mention facts from its run. */
export async function loadQuestions(activity: GroupActivity | undefined): Promise<void> {
  const entry = activity?.kind === 'lesson' ? getCurriculum().findLesson(activity.id) : undefined;
  if (entry === undefined) return;
  const { simulateLesson } = await import('../../lesson/simulation.js');
  simulatedLesson.value = await simulateLesson(entry);
}

/**
 * Returns the results of every round of a lab, or of the questions of a lesson that some group has reached. A lesson
 * has none until `loadQuestions` has resolved. Without `findName`, the nodes are numbered.
 */
export function collectResults(
  activity: GroupActivity,
  groups: readonly GroupInfo[],
  findName?: FindNodeName,
): readonly QuestionResults[] {
  const lab = findAssignedLab(activity);
  if (lab !== undefined) return collectLabResults(lab, groups);
  const simulated = simulatedLesson.value;
  if (activity.kind !== 'lesson' || simulated?.entry.id !== activity.id) return [];
  return collectLessonResults(simulated, groups, findName, activity.wording);
}

function collectLabResults(lab: Lab, groups: readonly GroupInfo[]): readonly QuestionResults[] {
  return lab.rounds.map((round, i) => {
    const text = round.text();
    return {
      round: i + 1,
      label: groupsText.value.round(i + 1),
      wordedFor: null,
      ...describeQuestion(text, round.answer),
      groups: groups.map((group) => ({
        ...countAnswers(group, getPredictionKey(i + 1), text),
        mistakes: countMistakes(group, i + 1, round.listRules?.() ?? []),
        outcome: findOutcome(lab, group.report?.lab ?? initialProgress, i + 1) ?? null,
      })),
    };
  });
}

function collectLessonResults(
  { entry: { lesson }, scenes, listNodes }: SimulatedLesson,
  groups: readonly GroupInfo[],
  findName?: FindNodeName,
  wording?: LessonWording,
): readonly QuestionResults[] {
  const getStep = ({ report }: GroupInfo): number => report?.lesson?.furthestStep ?? 0;
  return scenes.flatMap((scene, i) => {
    const answer = lesson.steps[scene.step]?.answer;
    const key = getQuestionKey(i + 1);
    const asked = groups.find(
      (group) => getStep(group) > i || group.report?.answers.some(({ question }) => question === key),
    );
    if (answer === undefined || asked === undefined) return [];
    // The numbered wording is recorded for every group, so it must not depend on one group's report.
    const namesakes = findName ? listNamesakes(lesson, asked.report?.lesson, asked.members) : [];
    const nodes = listNodes(namesakes, (id) => findName?.(id));
    const names = new Map(
      nodes.map(({ id, name }, n) => [
        id,
        findName === undefined ? recordText.value.anonymousNode(n + 1) : name,
      ]),
    );
    const text = getStepText(lesson, scene, (id) => names.get(id), wording);
    const revealed = { verdict: 'revealed', summary: groupResultsText.value.revealed, isSolved: true };
    return {
      round: i + 1,
      label: groupsText.value.step(i + 1),
      wordedFor: asked.number,
      ...describeQuestion(text, String(answer)),
      groups: groups.map((group) => ({
        ...countAnswers(group, key, text),
        outcome: getStep(group) > i + 1 ? revealed : null,
      })),
    };
  });
}

type QuestionText = Pick<StepText, 'question' | 'choices'>;

function describeQuestion({ question = '', choices = {} }: QuestionText, answer: string) {
  return {
    question: stripTerms(question),
    choices: Object.entries(choices).map(([id, { label }]) => ({
      label: stripMarkup(label),
      isCorrect: id === answer,
    })),
  };
}

function countAnswers({ number, report }: GroupInfo, key: string, { choices = {} }: QuestionText) {
  const given = report?.answers.find(({ question }) => question === key)?.choices ?? [];
  return {
    number,
    counts: Object.keys(choices).map((id) => given.filter((choice) => choice === id).length),
  };
}

function countMistakes({ report }: GroupInfo, round: number, rules: readonly string[]) {
  const given = report?.answers.find(({ question }) => question === getMistakesKey(round))?.choices ?? [];
  return rules.flatMap((rule, index) => {
    const count = given.filter((choice) => choice.split(',').includes(String(index))).length;
    return count === 0 || count > maxGroupMembers ? [] : { index, rule, count };
  });
}

/** Returns whether every group has an outcome, so that showing the answer cannot affect a prediction. */
export function isQuestionClosed({ groups }: QuestionResults): boolean {
  return groups.every(({ outcome }) => outcome !== null);
}
