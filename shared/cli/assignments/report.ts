import {
  compareStates,
  describeEvent,
  describeStep,
  type Failure,
  formatAction,
  formatValue,
  type HarnessText,
  type RunEvent,
  type Score,
  type Stall,
  type Violation,
} from '../../src/assignments/index.js';
import { clipText } from '../../src/core/index.js';
import { showProgress } from '../output.js';

/** Replaces control characters, with which a program's text could take over a terminal or forge a line. */
export function sanitise(text: string): string {
  return text.replace(/\p{Cc}/gu, ' ');
}

export function print(lines: readonly string[]): void {
  showProgress('');
  console.log(lines.map(sanitise).join('\n'));
}

/** Returns what a program logged in a recorded run. */
export function formatLogs({
  events,
  omittedEventCount,
}: Pick<Failure, 'events' | 'omittedEventCount'>): string[] {
  const lines = events
    .filter((event) => event.kind === 'step')
    .flatMap(({ timeMs, node, actions }) =>
      actions.flatMap((action) =>
        action.kind === 'log' ? `${String(timeMs).padStart(6)} ms  ${node}: ${action.text}` : [],
      ),
    );
  return [
    ...(omittedEventCount > 0 ? [`  … the logs of ${omittedEventCount} earlier events were not kept`] : []),
    ...(lines.length > 0 ? lines : ['    No logs.']),
  ];
}

export function formatScore({ label, value, builtIn }: Score): string {
  return `${label}: ${value.toFixed(1)}${builtIn === undefined ? '' : ` (built-in protocol: ${builtIn})`}`;
}

export function formatViolation(
  { title, explanation, line, logs = [] }: Violation,
  file: string,
  source: string,
): string[] {
  const code = line === undefined ? undefined : source.split('\n')[line - 1]?.trim();
  return [
    ...logs.map((log) => formatAction(log)),
    `${title}: ${explanation}`,
    ...(code === undefined ? [] : [`  ${file}:${line}  ${clipText(code, 160)}`]),
  ];
}

/** Returns the lines that describe the end of a failed run. */
export function formatFailedRun(failure: Failure, maxEvents: number, text: HarnessText): string[] {
  const { spec, faultCount, events, omittedEventCount, stall } = failure;
  const shown = events.slice(-maxEvents);
  const hiddenCount = omittedEventCount + events.length - shown.length;
  return [
    text.reduced(spec.nodeCount, faultCount),
    '',
    ...(hiddenCount > 0 ? [`  … ${hiddenCount} earlier events (see --events)`] : []),
    ...shown.flatMap((event) => formatEvent(event, text)),
    ...(stall === null ? [] : ['', ...formatStall(stall, text)]),
  ];
}

function formatEvent(event: RunEvent, text: HarnessText): string[] {
  const heading = `${String(event.timeMs).padStart(6)} ms  ${describeEvent(event, text)}`;
  if (event.kind !== 'step') return [heading];
  const { input, actions, before, after } = event;
  const details = [
    ...(input.kind === 'message' ? [formatValue(input.message)] : []),
    ...(input.kind === 'request' ? [formatValue(input.request)] : []),
    ...compareStates(before, after)
      .filter(({ hasChanged }) => hasChanged)
      .map((field) => `${field.name}: ${formatValue(field.before)} → ${formatValue(field.after)}`),
    ...actions.map((action) => `line ${action.line ?? '?'}: ${formatAction(action)}`),
  ];
  return [heading, ...details.map((detail) => `${' '.repeat(13)}${detail}`)];
}

function formatStall({ unanswered, nodes }: Stall, text: HarnessText): string[] {
  return [
    ...unanswered.slice(-3).map(({ node, request }) => `Unanswered at ${node}: ${formatValue(request)}`),
    ...nodes.map(({ id, isRunning, lastStep, timers }) => {
      if (!isRunning || lastStep === null) return `${id} is down.`;
      const pending = timers.map(({ name, dueMs }) => `${name} at ${dueMs} ms`).join(', ') || 'none';
      return `Last event of ${id}: ${describeStep(lastStep, text)} (${lastStep.timeMs} ms). Pending timers: ${pending}.`;
    }),
  ];
}
