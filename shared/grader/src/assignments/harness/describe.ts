import { truncateText } from '@quorate/protocols/core';
import {
  listNodeIds,
  type NodeAction,
  type NodeState,
  type ProgramError,
  stringifyState,
} from '../../sdk/index.js';
import type { HarnessText } from './text.js';
import type { Failure, RunEvent, Step, Violation } from './types.js';

/** Describes an event in a short phrase, such as "n2 receives Vote from n1". */
export function describeEvent(event: RunEvent, text: HarnessText): string {
  const { events } = text;
  switch (event.kind) {
    case 'step':
      return event.input.kind === 'start' && event.before !== null
        ? events.restart(event.node)
        : describeStep(event, text);
    case 'crash':
      return events.crash(event.node);
    case 'partition':
      return events.partition(event.side.join(', '));
    case 'heal':
      return events.heal;
    case 'earlyTimeout':
      return events.earlyTimeout(event.node, event.name);
    default:
      return events[event.kind](event.message.type, event.from, event.to);
  }
}

export function describeStep({ node, input }: Step, { events }: HarnessText): string {
  switch (input.kind) {
    case 'start':
      return events.start(node);
    case 'message':
      return events.message(node, input.message.type, input.from);
    case 'timer':
      return events.timer(node, input.name);
    case 'request':
      return events.request(node, input.request.type);
  }
}

/** Describes the size of a shrunk run, and names the nodes whose messages the test controls. */
export function describeExample(
  { spec, faultCount, scriptedNodes, events }: Failure,
  text: HarnessText,
): string {
  const senders = events.flatMap((event) => (event.kind === 'scripted' ? event.from : []));
  const scripted = listNodeIds(spec.nodeCount).filter(
    (id) => scriptedNodes.includes(id) || senders.includes(id),
  );
  return scripted.length === 0
    ? text.reduced(spec.nodeCount, faultCount)
    : text.reducedWithScript(spec.nodeCount, faultCount, scripted.join(', '));
}

/** Returns the index of the event that a failure's report selects: its cause, or else the violating step. */
export function getFocusIndex({ cause, events }: Pick<Failure, 'cause' | 'events'>): number {
  return cause?.index ?? events.length - 1;
}

/** Returns a failure's events up to the selected one, followed by the faults that affected that step's messages. */
export function listEventsToFocus(failure: Pick<Failure, 'cause' | 'events'>): readonly RunEvent[] {
  const focus = getFocusIndex(failure);
  const end = failure.events.findIndex(
    ({ kind }, i) => i > focus && !['drop', 'duplicate', 'delay'].includes(kind),
  );
  return end < 0 ? failure.events : failure.events.slice(0, end);
}

/** Says which earlier step caused a failure, and why. Returns null if the last event is itself the violation. */
export function describeCause({ cause, events }: Failure, text: HarnessText): string | null {
  const step = cause && events[cause.index];
  if (cause === null || step?.kind !== 'step') return null;
  return text.cause(Math.round(step.timeMs), describeEvent(step, text), text.causes[cause.reason](step.node));
}

/** Describes an error that occurred while a program was being loaded. */
export function describeLoadError({ kind, message, line, logs }: ProgramError, text: HarnessText): Violation {
  return { ...text.programErrors[kind](text.program, message), nodes: [], line: line ?? undefined, logs };
}

/** Writes a JSON value as a JavaScript literal on one line, shortened to `maxLength` characters. */
export function formatValue(value: unknown, maxLength = 200): string {
  const write = (part: unknown): string => {
    if (Array.isArray(part)) return `[${part.map(write).join(', ')}]`;
    if (typeof part === 'number') return String(part);
    if (typeof part !== 'object' || part === null) return String(JSON.stringify(part));
    const fields = Object.entries(part).map(([name, field]) => `${name}: ${write(field)}`);
    return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`;
  };
  return truncateText(write(value), maxLength);
}

/** Writes an action as the call that caused it, such as `setTimer("election", 150)`. */
export function formatAction(action: NodeAction, maxLength?: number): string {
  if (action.kind === 'log') return `log: ${action.text}`;
  const { kind, line: _line, callerLine: _callerLine, ...args } = action;
  return `${kind}(${Object.values(args)
    .map((value) => formatValue(value, maxLength))
    .join(', ')})`;
}

export type StateField = {
  /** The field's path in the node's state, such as `durable.term`. */
  readonly name: string;
  readonly before: unknown;
  readonly after: unknown;
  readonly hasChanged: boolean;
};

/** Pairs the top-level fields of a node's state before and after a step. */
export function compareStates(before: NodeState | null, after: NodeState | null): StateField[] {
  return pairFields(listFields(before ?? after), listFields(after ?? before));
}

function pairFields(old: Map<string, unknown>, current: Map<string, unknown>): StateField[] {
  return [...new Set([...current.keys(), ...old.keys()])].map((name) => ({
    name,
    before: old.get(name),
    after: current.get(name),
    hasChanged: stringifyState(old.get(name)) !== stringifyState(current.get(name)),
  }));
}

const shortValueLength = 60;
/** Limits the depth of the comparison. */
const maxPathLength = 80;

/**
 * Reduces a change in a long array or object to the nested elements that changed. It does not split the values
 * for which `isShownWhole` returns true.
 */
export function listChangedElements(
  field: StateField,
  isShownWhole?: (part: StateField) => boolean,
): StateField[] {
  const { name, before, after, hasChanged } = field;
  if (!hasChanged || !(before instanceof Object && after instanceof Object)) return [field];
  if (name.length > maxPathLength || isShownWhole?.(field)) return [field];
  if ([before, after].every((value) => formatValue(value).length <= shortValueLength)) return [field];
  const changes = pairFields(new Map(Object.entries(before)), new Map(Object.entries(after)))
    .filter((part) => part.hasChanged)
    .map((part) => ({
      ...part,
      name: Array.isArray(after) ? `${name}[${part.name}]` : `${name}.${part.name}`,
    }))
    .flatMap((part) => listChangedElements(part, isShownWhole));
  return changes.length > 0 ? changes : [field];
}

function listFields(state: NodeState | null): Map<string, unknown> {
  const fields = new Map<string, unknown>();
  if (state === null) return fields;
  for (const part of ['durable', 'volatile'] as const) {
    const value = state[part];
    if (typeof value !== 'object' || value === null) fields.set(part, value);
    else for (const [name, field] of Object.entries(value)) fields.set(`${part}.${name}`, field);
  }
  return fields;
}
