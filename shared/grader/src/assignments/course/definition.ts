import * as v from 'valibot';
import { programLimits } from '../../sdk/index.js';
import { findAssignment } from '../catalogue.js';
import type { AssignmentDescription } from '../harness/assignment.js';
import { defineFormat } from '../harness/formats.js';
import type { AssignmentLanguage } from '../languages.js';
import { removeControlCharacters } from './error.js';

export const integer = (min: number, max: number) =>
  v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));
export const text = (maxLength: number) =>
  v.pipe(v.string(), v.maxLength(maxLength), v.transform(removeControlCharacters));
export const list = <Item extends v.GenericSchema>(item: Item, min: number, max: number) =>
  v.pipe(v.array(item), v.minLength(min), v.maxLength(max));

/** A function of the assignment file, which stays in the sandbox. */
export const callbackSchema = v.object(
  { callback: v.number(), line: v.nullable(integer(1, programLimits.sourceLength)) },
  'Expected a function.',
);
export type Callback = v.InferOutput<typeof callbackSchema>;

const id = v.pipe(
  v.string(),
  v.regex(
    /^[a-z][a-z\d-]{0,39}$/,
    'Use at most 40 lower-case letters, digits and hyphens, starting with a letter.',
  ),
);
const name = v.pipe(v.string(), v.regex(/^[a-z]\w{0,39}$/i, 'Use a name of at most 40 letters and digits.'));
const title = text(100);
const paragraph = text(2_000);
const titledList = v.strictObject({ title, items: list(paragraph, 1, 20) });
const statementPart = v.lazy((input) => (typeof input === 'object' ? titledList : paragraph));

const primitives = new Map<string, v.GenericSchema>([
  ['string', v.string()],
  ['number', v.number()],
  ['integer', v.pipe(v.number(), v.safeInteger())],
  ['boolean', v.boolean()],
  ['null', v.null()],
  ['any', v.unknown()],
]);

type Fields = { readonly [name: string]: FieldType };
type FieldType = string | [FieldType] | Fields;

const splitUnion = (type: string) => type.split('|').map((part) => part.trim());
const typeHint = `Use '${[...primitives.keys()].join("', '")}', a union such as 'string | null', [type] or { field: type }.`;
const fieldType: v.GenericSchema<FieldType> = v.lazy((input) => {
  if (Array.isArray(input)) return v.strictTuple([fieldType]);
  if (typeof input === 'object') return fields;
  return v.pipe(
    v.string(typeHint),
    v.maxLength(60),
    v.check((type) => splitUnion(type).every((part) => primitives.has(part)), typeHint),
  );
});
const fields = v.pipe(v.record(name, fieldType), v.maxEntries(30));
const format = v.pipe(
  fields,
  v.check((each) => !('type' in each), 'Leave out the field `type`, which is implied.'),
);
const formats = v.optional(v.pipe(v.record(name, format), v.maxEntries(30)), {});

const testSchema = v.strictObject({
  id,
  title,
  stage: v.optional(id),
  runs: integer(1, 1_000),
  nodeCounts: v.pipe(
    v.tupleWithRest([integer(1, 25)], integer(1, 25)),
    v.maxLength(10),
    v.transform((counts) => counts.sort((a, b) => a - b)),
  ),
  run: callbackSchema,
});

const commonEntries = {
  id,
  title,
  summary: paragraph,
  statement: list(statementPart, 0, 40),
  hints: v.optional(list(paragraph, 0, 20), []),
  starter: text(programLimits.sourceLength),
  tests: list(testSchema, 1, 40),
};

const standaloneSchema = v.strictObject({
  ...commonEntries,
  stages: v.optional(list(v.strictObject({ id, title, goal: paragraph }), 1, 10)),
  messages: formats,
  requests: formats,
  outputs: formats,
  timers: v.optional(list(text(programLimits.nameLength), 0, 30)),
  createChecker: callbackSchema,
});

const extensionSchema = v.strictObject({
  ...commonEntries,
  extends: v.pipe(
    id,
    v.check((base) => findAssignment(base, 'en') !== null, 'There is no such built-in assignment.'),
  ),
});

export const definitionSchema = v.lazy((input) =>
  'extends' in Object(input) ? extensionSchema : standaloneSchema,
);

/** The validated default export of an assignment file. It is plain data, so a worker can send it to the page. */
export type CourseDefinition = v.InferOutput<typeof definitionSchema>;

export function getBase(definition: { readonly extends: string }, language: AssignmentLanguage) {
  const base = findAssignment(definition.extends, language);
  if (base === null) throw new RangeError(`there is no assignment ${definition.extends}`);
  return base;
}

/** Returns all that can be displayed of a course's assignment without running its code. */
export function describeCourseAssignment(
  definition: CourseDefinition,
  language: AssignmentLanguage,
): AssignmentDescription {
  const { id, title, summary, statement, hints, tests } = definition;
  const own = { id, title, summary, statement, hints, tests };
  if ('extends' in definition) {
    const base = getBase(definition, language);
    return {
      ...own,
      stages: base.stages,
      formats: base.formats,
      statement: [...base.statement, ...statement],
      hints: [...base.hints, ...hints],
      tests: [...base.tests, ...tests],
    };
  }
  const { stages, messages, requests, outputs, timers = null } = definition;
  return {
    ...own,
    stages,
    formats: {
      messages: toFormats(messages),
      requests: toFormats(requests),
      outputs: toFormats(outputs),
      timers,
    },
  };
}

function toFormats(byType: Readonly<Record<string, Fields>>) {
  return Object.entries(byType).map(([type, each]) =>
    defineFormat<string, Record<never, never>>(type, toEntries(each)),
  );
}

function toEntries(byName: Fields): Record<string, v.GenericSchema> {
  return Object.fromEntries(Object.entries(byName).map(([field, type]) => [field, toSchema(type)]));
}

function toSchema(type: FieldType): v.GenericSchema {
  if (Array.isArray(type)) return v.array(toSchema(type[0]));
  if (typeof type === 'object') return v.object(toEntries(type));
  const parts = splitUnion(type);
  const options = parts.flatMap((part) => primitives.get(part) ?? []);
  return v.pipe(v.union(options), v.title(parts.length > 1 ? `(${parts.join(' | ')})` : parts.join()));
}
