import { truncateText } from '../../core/index.js';
import type { NodeAction, NodeState, ProgramError } from '../../sdk/index.js';
import type { HarnessText } from './text.js';
import type { RunEvent, Step, Violation } from './types.js';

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

/** Describes an error that occurred while a program was being loaded. */
export function describeLoadError({ kind, message, line, logs }: ProgramError, text: HarnessText): Violation {
  return { ...text.programErrors[kind](text.program, message), nodes: [], line: line ?? undefined, logs };
}

/** Writes a JSON value as a JavaScript literal on one line, shortened to `maxLength` characters. */
export function formatValue(value: unknown, maxLength = 200): string {
  const write = (part: unknown): string => {
    if (Array.isArray(part)) return `[${part.map(write).join(', ')}]`;
    if (typeof part !== 'object' || part === null) return String(JSON.stringify(part));
    const fields = Object.entries(part).map(([name, field]) => `${name}: ${write(field)}`);
    return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`;
  };
  return truncateText(write(value), maxLength);
}

/** Writes an action as the call that caused it, such as `setTimer("election", 150)`. */
export function formatAction(action: NodeAction, maxLength?: number): string {
  if (action.kind === 'log') return `log: ${action.text}`;
  const { kind, line: _line, ...args } = action;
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
  const [old, current] = [listFields(before ?? after), listFields(after ?? before)];
  return [...new Set([...current.keys(), ...old.keys()])].map((name) => ({
    name,
    before: old.get(name),
    after: current.get(name),
    hasChanged: JSON.stringify(old.get(name)) !== JSON.stringify(current.get(name)),
  }));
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
