import type { NodeId } from '@quorate/protocols/core';
import { redact } from '../../ui/redaction/redact.js';
import type { EventFields } from '../../ui/text/event-sentences.js';
import { language } from '../../ui/text/language.js';
import { markUpNodeName, stripMarkup } from '../../ui/text/sentence.js';
import type { ExplainedSentence } from '../protocol-view.js';
import { customText } from './text.js';

/** Returns the id that identifies a voter inside student-written programs. */
export function getProgramId(voters: readonly NodeId[], node: NodeId): string {
  return `n${voters.indexOf(node) + 1}`;
}

/** Describes an error or violation of a user's program in the current language. `names` has the voters' names. */
export function describeProblem(problem: EventFields, names: readonly string[]): ExplainedSentence {
  const read = (field: string) =>
    redact(
      stripMarkup(String(problem[`${field}.${language.value}`] ?? problem[`${field}.en`] ?? '')).replaceAll(
        '`',
        '',
      ),
    );
  const { line } = problem;
  const text = customText.value;
  // A request's id, such as n1.2.3, starts with a node's id.
  const why = read('explanation').replace(/\bn(\d)\b(?!\.\d)/g, (id, number) => {
    const name = names[number - 1];
    return name === undefined ? id : text.named(markUpNodeName(name), id);
  });
  return { text: read('title'), why: typeof line === 'number' ? text.atLine(why, line) : why };
}

/** Says which nodes an error has stopped, and at which line. `names` are marked up. */
export function describeStop(problem: EventFields, names: readonly string[]): string {
  const { line } = problem;
  const text = customText.value;
  const title = describeProblem(problem, []).text;
  return text.stopped(names, typeof line === 'number' ? text.atLine(title, line) : title);
}
