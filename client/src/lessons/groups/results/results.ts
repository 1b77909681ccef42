import type { GroupActivity, GroupInfo, LessonWording } from '../../../api/types.js';
import { stripMarkup } from '../../../ui/text/sentence.js';
import { findLesson } from '../../curriculum.js';
import type { Lab } from '../../labs/lab.js';
import { findOutcome, getPredictionKey, initialProgress } from '../../labs/progress.js';
import type { Lesson, Scene, StepText } from '../../lesson.js';
import { type FindNodeName, getStepText } from '../../player/step-text.js';
import { findAssignedLab } from '../activity.js';
import { groupsText } from '../text.js';
import { groupResultsText } from './text.js';

export type GroupResult = {
  readonly number: number;
  /** Number of members who predicted each choice. */
  readonly counts: readonly number[];
  /** Null if the group has not found out yet. */
  readonly outcome: { readonly summary: string; readonly isSolved: boolean } | null;
};

/** One question of a lab or a lesson, with every group's predictions and outcome. */
export type QuestionResults = {
  /** The round or step, such as "Round 2". */
  readonly label: string;
  readonly question: string;
  /** The group whose wording is used, if the question mentions the nodes of a group's own run. */
  readonly wordedFor: number | null;
  readonly choices: readonly { readonly label: string; readonly isCorrect: boolean }[];
  readonly groups: readonly GroupResult[];
};

/** Returns the results of every round of a lab, or of the questions of a lesson that some group has reached. */
export function collectResults(
  activity: GroupActivity,
  groups: readonly GroupInfo[],
  findName: FindNodeName,
): readonly QuestionResults[] {
  const lab = findAssignedLab(activity);
  if (lab !== undefined) return collectLabResults(lab, groups);
  if (activity.kind !== 'lesson') return [];
  const entry = findLesson(activity.id);
  return entry === undefined ? [] : collectLessonResults(entry.lesson, groups, findName, activity.wording);
}

function collectLabResults(lab: Lab, groups: readonly GroupInfo[]): readonly QuestionResults[] {
  return lab.rounds.map((round, i) => {
    const text = round.text();
    return {
      label: groupsText.value.round(i + 1),
      wordedFor: null,
      ...describeQuestion(text, round.answer),
      groups: groups.map((group) => ({
        ...countAnswers(group, getPredictionKey(i + 1), text),
        outcome: findOutcome(lab, group.report?.lab ?? initialProgress, i + 1) ?? null,
      })),
    };
  });
}

function collectLessonResults(
  lesson: Lesson,
  groups: readonly GroupInfo[],
  findName: FindNodeName,
  wording?: LessonWording,
): readonly QuestionResults[] {
  return Object.entries(lesson.steps).flatMap(([step, { answer }], i) => {
    if (answer === undefined) return [];
    const [asked] = groups.flatMap(({ number, report }) => {
      const scene = report?.lesson?.scenes[i];
      const text = scene?.step === step ? findStepText(lesson, scene, findName, wording) : null;
      return text === null ? [] : { number, text };
    });
    if (asked === undefined) return [];
    const revealed = { summary: groupResultsText.value.revealed, isSolved: true };
    return {
      label: groupsText.value.step(i + 1),
      wordedFor: asked.number,
      ...describeQuestion(asked.text, String(answer)),
      groups: groups.map((group) => ({
        ...countAnswers(group, `lesson/${step}`, asked.text),
        outcome: group.report?.lesson?.scenes[i + 1] === undefined ? null : revealed,
      })),
    };
  });
}

/** Returns null if the facts, which come from a student's tab, do not fit the step. */
function findStepText(
  lesson: Lesson,
  scene: Scene,
  findName: FindNodeName,
  wording?: LessonWording,
): StepText | null {
  try {
    return getStepText(lesson, scene, findName, wording);
  } catch (error) {
    console.warn(`A group reported malformed facts for the step ${scene.step}:`, error);
    return null;
  }
}

type QuestionText = Pick<StepText, 'question' | 'choices'>;

function describeQuestion({ question = '', choices = {} }: QuestionText, answer: string) {
  return {
    question: stripMarkup(question),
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

/** Returns whether every group has an outcome, so that showing the answer cannot affect a prediction. */
export function isQuestionClosed({ groups }: QuestionResults): boolean {
  return groups.every(({ outcome }) => outcome !== null);
}
