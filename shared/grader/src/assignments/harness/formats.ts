import { clipText } from '@quorate/protocols/core';
import * as v from 'valibot';
import { type NodeAction, programLimits, type Tagged } from '../../sdk/index.js';
import type { HarnessText } from './text.js';
import type { Step, Violation } from './types.js';

/** The schema of one type of message, request or output. Values may have additional fields. */
export type Format = v.GenericSchema<unknown, Tagged> & {
  readonly entries: { readonly type: { readonly literal: string } };
};

/** The formats that an assignment fixes, so that different implementations can work together. */
export type Formats = {
  readonly messages: readonly Format[];
  readonly requests: readonly Format[];
  readonly outputs: readonly Format[];
  /** The permitted timer names, or null if any name is permitted. */
  readonly timers: readonly string[] | null;
};

export type MessageOf<F extends Formats> = v.InferOutput<F['messages'][number]>;
export type RequestOf<F extends Formats> = v.InferOutput<F['requests'][number]>;
export type OutputOf<F extends Formats> = v.InferOutput<F['outputs'][number]>;
export type StepOf<F extends Formats> = Step<MessageOf<F>, RequestOf<F>, OutputOf<F>>;

/** A term, index or count. */
export const naturalNumber = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/** Creates a schema for strings whose JSON encoding, including escape sequences, is at most this long. */
function boundedText(maxJsonLength: number) {
  return v.pipe(
    v.string(),
    v.check((text) => JSON.stringify(text).length <= maxJsonLength),
  );
}

/** Schema of a request id. Its length is limited to what `node.reply` accepts. */
export const requestIdSchema = boundedText(programLimits.nameLength);

/** A client's key or value. It is short, so that a node can always relay a batch of them in one message. */
export const shortText = boundedText(200);

export function defineFormat<const Type extends string, const Fields extends v.ObjectEntries>(
  type: Type,
  fields: Fields,
) {
  return v.object({ type: v.literal(type), ...fields });
}

/** Writes a schema as a TypeScript type, such as `{ type: 'Vote', term: number }`. */
export function describeFormat(schema: v.GenericSchema): string {
  const { entries, item, wrapped } = schema as {
    entries?: Record<string, v.GenericSchema>;
    item?: v.GenericSchema;
    wrapped?: v.GenericSchema;
  };
  if (item !== undefined) return `${describeFormat(item)}[]`;
  if (wrapped !== undefined)
    return `${describeFormat(wrapped)} | ${schema.type === 'optional' ? 'undefined' : 'null'}`;
  if (entries === undefined) return v.getTitle(schema) ?? schema.expects.replaceAll('"', "'");
  const fields = Object.entries(entries).map(([name, field]) => `${name}: ${describeFormat(field)}`);
  return v.getTitle(schema) ?? `{ ${fields.join(', ')} }`;
}

/** Returns why a value has none of these formats, or null if it has one. */
export function findFormatError(formats: readonly Format[], value: Tagged, text: HarnessText): string | null {
  const format = formats.find(({ entries }) => entries.type.literal === value.type);
  if (format === undefined)
    return text.unknownType(
      value.type,
      formats.map(({ entries }) => entries.type.literal),
    );
  const { issues } = v.safeParse(format, value, { abortEarly: true });
  if (issues === undefined) return null;
  if (issues[0].expected === 'never')
    return text.extraField(clipText(v.getDotPath(issues[0]) ?? '', 80), describeFormat(format));
  if (issues[0].type === 'min_value')
    return text.tooSmall(v.getDotPath(issues[0]) ?? '', issues[0].received, String(issues[0].requirement));
  return text.wrongField(
    v.getDotPath(issues[0]) ?? '',
    clipText(issues[0].received, 40),
    describeFormat(format),
  );
}

/** Returns a violation if a step sends, outputs or sets something that the assignment does not define. */
export function checkFormats(formats: Formats, { node, actions }: Step, text: HarnessText): Violation | null {
  for (const action of actions) {
    const error = findActionError(formats, action, text);
    if (error !== null)
      return {
        ...text.wrongFormat(node, action.kind, error),
        nodes: [node],
        line: action.line,
        callerLine: action.callerLine,
      };
  }
  return null;
}

function findActionError(
  { messages, outputs, timers }: Formats,
  action: NodeAction,
  text: HarnessText,
): string | null {
  if (action.kind === 'send') return findFormatError(messages, action.message, text);
  if (action.kind === 'output') return findFormatError(outputs, action.output, text);
  if (action.kind === 'setTimer' && timers !== null && !timers.includes(action.name))
    return text.unknownTimer(action.name, timers);
  return null;
}
