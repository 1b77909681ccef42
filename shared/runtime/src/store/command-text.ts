import type { Command, Json } from '@quorate/protocols/commands';

/** Formats a command as a user would type it. */
export function formatCommandText(command: Command): string {
  switch (command.op) {
    case 'put':
      return `put ${command.path} ${formatValueText(command.value)}`;
    case 'cas':
      return `cas ${command.path} ${formatValueText(command.from)} ${formatValueText(command.to)}`;
    default:
      return `${command.op} ${command.path}`;
  }
}

/** Formats a value as a user would type it. */
export function formatValueText(value: Json): string {
  return typeof value === 'string' && value !== '' && parseValueText(value) === value
    ? value
    : JSON.stringify(value);
}

/** Matches the start of any JSON text. */
const jsonStart = /^\s*(?:[-\d"[{]|true|false|null)/;

/** Parses a typed value as JSON, or returns it as a string if it is not valid JSON. */
export function parseValueText(text: string): Json {
  // Most values are plain words, for which creating a `SyntaxError` would be slow.
  if (!jsonStart.test(text)) return text;
  try {
    return JSON.parse(text) as Json;
  } catch (error) {
    if (error instanceof SyntaxError) return text;
    throw error;
  }
}
