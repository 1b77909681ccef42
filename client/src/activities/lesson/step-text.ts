import { getOwn } from '@quorate/protocols/core';
import type { LessonWording } from '../../api/types.js';
import { quoteUserText, redact } from '../../ui/redaction/redact.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import type { Facts, Lesson, Scene, StepText } from './lesson.js';
import { fillTemplate, findReworded, mapStepText } from './wording.js';

/** Returns the display name of a node, or undefined if the string is not a node's id. */
export type FindNodeName = (id: string) => string | undefined;

/** Returns a scene's text in the current language, or in the teacher's `wording`. Throws if the lesson has no such step. */
export function getStepText(
  lesson: Lesson,
  { step, facts }: Scene,
  findName: FindNodeName,
  wording: LessonWording = {},
): StepText {
  const builtIn = getOwn(lesson.text.value.steps, step);
  if (builtIn === undefined) throw new Error(`The lesson has no step "${step}".`);
  const shown = markUpFacts(facts, findName);
  return mapStepText(step, builtIn, (key, template) => {
    const reworded = findReworded(wording, key);
    return reworded === undefined ? fillTemplate(template, shown) : fillTemplate(reworded, shown, redact);
  });
}

/** Prepares facts for display: node ids become names, and all other strings are marked up as commands. */
export function markUpFacts(facts: Facts, findName: FindNodeName): Facts {
  return mapFacts(facts, (value) => {
    const name = findName(value);
    return name === undefined ? quoteUserText(value) : markUpNodeName(name);
  });
}

/** Applies `map` to every string in the facts. */
export function mapFacts(facts: Facts, map: (value: string) => string): Facts {
  const mapped = Object.entries(facts).map(([key, value]) => [
    key,
    typeof value === 'number' ? value : typeof value === 'string' ? map(value) : value.map(map),
  ]);
  return Object.fromEntries(mapped);
}
