import type { HistoryLine } from '@quorate/checkers/linearizability';
import type { Command } from '@quorate/protocols/commands';
import type { CommandResult, Json } from '../../client/src/api/types.js';
import type { Tab } from './tabs.js';

/**
 * Records an operation history in the test process, with the test's clock, because a killed tab loses its own
 * history.
 */
export class HistoryRecorder {
  readonly lines: HistoryLine[] = [];
  #nextOp = 1;
  #acknowledged = 0;

  /** Number of operations with a known outcome. */
  get acknowledged(): number {
    return this.#acknowledged;
  }

  /** Submits a command and records it. Returns its result, or null if the outcome is unknown. */
  async submit(tab: Tab, process: string, command: Command): Promise<CommandResult | null> {
    const op = this.#nextOp++;
    const written = writtenBy(command);
    const write = (type: HistoryLine['type'], value: Json): void => {
      const timeMs = performance.timeOrigin + performance.now();
      this.lines.push({ op, process, type, f: command.op, key: command.path, value, timeMs });
    };
    write('invoke', written);
    try {
      const result = await tab.submit(command);
      this.#acknowledged += 1;
      if (!result.ok) write('fail', written);
      else
        write('ok', result.op === 'get' ? result.value : result.op === 'list' ? [...result.paths] : written);
      return result;
    } catch {
      // The tab was closed or got no response, so the operation may or may not take effect.
      write('info', written);
      return null;
    }
  }
}

function writtenBy(command: Command): Json {
  if (command.op === 'put') return command.value;
  if (command.op === 'cas') return [command.from, command.to];
  return null;
}
