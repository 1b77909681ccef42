import { getOwn } from '@quorate/shared/core';
import type { Facts, Lesson, StepText } from '../../../activities/lesson/lesson.js';
import { mapStepText } from '../../../activities/lesson/wording.js';
import type { LessonWording } from '../../../api/types.js';

/** The stand-ins for facts that are lists. Without an `unreachable` node, Gossip's conclusion is true of every run. */
const listFacts: Facts = { matching: ['{matching}'], unreachable: [] };

export type StepTemplate = {
  readonly text: StepText;
  /** The same strings, by their keys. */
  readonly wording: LessonWording;
  /** The names of the facts that the text uses. */
  readonly facts: readonly string[];
};

/** Returns a step's built-in text in the current language, with placeholders instead of facts. */
export function getStepTemplate(lesson: Lesson, step: string): StepTemplate {
  const facts: string[] = [];
  const get = (_: Facts, name: string) => {
    facts.push(name);
    return getOwn(listFacts, name) ?? `{${name}}`;
  };
  const render = lesson.text.value.steps[step] as (facts: Facts) => StepText;
  const wording: Record<string, string> = {};
  const text = mapStepText(step, render(new Proxy({}, { get })), (key, template) => {
    wording[key] = template;
    return template;
  });
  return { text, wording, facts };
}
