import { formatValueText } from '@quorate/runtime/store';
import { parseCommand } from '../parse-command.js';
import { summarizeCommand } from './command-entry.js';
import type { Narration } from './narration-state.js';

/**
 * Returns the value at each path according to the committed commands in the trace, with the latest write last. A
 * busy cluster traces only some of its commands.
 */
export function getStoreContents({ committed }: Narration): ReadonlyMap<string, string> {
  const values = new Map<string, string>();
  const write = (path: string, value: string): void => {
    values.delete(path);
    values.set(path, value);
  };
  for (const { path, text } of [...committed.values()].sort((a, b) => a.index - b.index)) {
    const parsed = parseCommand(text);
    const command = parsed.ok ? parsed.command : undefined;
    if (path !== undefined) write(`/${path}`, text);
    else if (command?.op === 'delete') values.delete(command.path);
    else if (command?.op === 'cas') {
      const [from, to = ''] = [command.from, command.to].map((value) =>
        summarizeCommand(`put ${command.path} ${formatValueText(value)}`),
      );
      if (values.get(command.path) === from) write(command.path, to);
    }
  }
  return values;
}
