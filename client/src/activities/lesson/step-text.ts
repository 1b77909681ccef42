import { getOwn } from '@quorate/protocols/core';
import { createContext } from 'preact';
import type { LessonWording, RoomInfo } from '../../api/types.js';
import { quoteUserText, redact } from '../../ui/redaction/redact.js';
import { exampleValues } from '../../ui/text/example-values.js';
import { appendKoreanParticle, particlePairs } from '../../ui/text/josa.js';
import { language } from '../../ui/text/language.js';
import { markUpNodeName, markUpUserText, parseSentenceMarkup, stripMarkup } from '../../ui/text/sentence.js';
import { experimentStep, type Facts, type Lesson, type Scene, type StepText } from './lesson.js';
import { playerText } from './text.js';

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

/** The key of a lesson's takeaway in a `LessonWording`. */
export const takeawayKey = `${experimentStep}.takeaway`;

/** Returns a lesson's takeaway in the current language, or in the teacher's `wording`. */
export function getTakeaway(lesson: Lesson, wording: LessonWording | undefined): string {
  const reworded = findReworded(wording, takeawayKey);
  return markUpExampleValues(
    reworded === undefined ? lesson.text.value.takeaway : fillTemplate(reworded, {}, redact),
  );
}

/** Prepares facts for display: node ids become names, and all other strings are marked up as commands. */
export function markUpFacts(facts: Facts, findName: FindNodeName): Facts {
  return mapFacts(facts, (value) => {
    const name = findName(value);
    return name === undefined ? quoteUserText(value) : markUpNodeName(name);
  });
}

/** Marks up the dishes that a text names without a placeholder. The other example values are also ordinary words. */
export function markUpExampleValues(text: string): string {
  const { pizza, tea, soup, rice, bulgogi, kimbap } = exampleValues.value;
  // A Korean particle may follow a value directly.
  const dish = new RegExp(
    `(?<!\\p{L})(?:${[pizza, tea, soup, rice, bulgogi, kimbap].join('|')})(?![a-z])`,
    'gu',
  );
  const markUp = {
    plain: (words: string) => words.replace(dish, markUpUserText),
    name: markUpNodeName,
    quote: markUpUserText,
  };
  return parseSentenceMarkup(text)
    .map((piece) => markUp[piece.kind](piece.text))
    .join('');
}

/** Applies `map` to every string in the facts. */
export function mapFacts(facts: Facts, map: (value: string) => string): Facts {
  const mapped = Object.entries(facts).map(([key, value]) => [
    key,
    typeof value === 'number' ? value : typeof value === 'string' ? map(value) : value.map(map),
  ]);
  return Object.fromEntries(mapped);
}

/** Matches a placeholder such as `{leader}`. It captures the name, and the Korean particle that follows, if any. */
export const placeholderPattern = /\{ ?([\p{L}\w-]+) ?\}([은는이가을를](?![가-힣])|[과와]|으?로|)/gu;
/** Maximum length of a text with its facts filled in. Both come from other tabs. */
const maxFilledLength = 2_000;

/** The wording of a lesson that a teacher rehearses alone. */
export const RehearsedWording = createContext<LessonWording | undefined>(undefined);

/** Returns the teacher's wording of the room's or the group's lesson. */
export function getRoomWording(room: RoomInfo | null): LessonWording | undefined {
  if (!room?.group) return room?.lesson?.wording;
  const activity = room.groupWork?.assignment?.activity;
  return activity?.kind === 'lesson' ? activity.wording : undefined;
}

/** Returns the teacher's text for a key in the current language, or undefined if the built-in text applies. */
export function findReworded(wording: LessonWording | undefined, key: string): string | undefined {
  return wording?.[`${key}.${language.value}`] ?? wording?.[key];
}

/** Replaces each string of a step's text. `replace` receives the string's key in a `LessonWording`. */
export function mapStepText(
  step: string,
  { headline, body, question, choices = {} }: StepText,
  replace: (key: string, text: string) => string,
): StepText {
  const map = (part: string, text: string): string => replace(`${step}.${part}`, text);
  const text = { headline: map('headline', headline), body: map('body', body) };
  if (question === undefined) return text;
  const mapped = Object.entries(choices).map(([id, { label, reply }]) => [
    id,
    { label: map(`${id}.label`, label), reply: map(`${id}.reply`, reply) },
  ]);
  return { ...text, question: map('question', question), choices: Object.fromEntries(mapped) };
}

/** Returns all strings of a lesson's steps, by their keys. */
export function toWording(steps: { readonly [step: string]: StepText }): LessonWording {
  const wording: Record<string, string> = {};
  for (const [step, text] of Object.entries(steps))
    mapStepText(step, text, (key, template) => {
      wording[key] = template;
      return template;
    });
  return wording;
}

/** Replaces placeholders with facts, and adapts a Korean particle to each. An unknown placeholder stays as it is. */
export function fillTemplate(template: string, facts: Facts, mapLiteral = (text: string) => text): string {
  const pieces = stripMarkup(template).split(placeholderPattern);
  let filled = '';
  for (let i = 0; i < pieces.length && filled.length < maxFilledLength; i += 3) {
    const [literal = '', name, particle = ''] = pieces.slice(i, i + 3);
    filled += mapLiteral(literal);
    if (name === undefined) break;
    const fact = getOwn(facts, name) ?? `{${name}}`;
    const value = typeof fact === 'object' ? playerText.value.joinList(fact) : String(fact);
    const pair = particlePairs.find((each) => each.split('/').includes(particle));
    filled += pair === undefined ? value : appendKoreanParticle(value, pair);
  }
  return filled.slice(0, maxFilledLength);
}

/** Returns the letter of the choice at an index: A for 0, B for 1, and so on. */
export function getChoiceLetter(index: number): string {
  return String.fromCharCode(65 + index);
}
