import { formatScenarioStep } from './format.js';
import { parseScenarioStep } from './parse-step.js';
import type { ScenarioResult } from './runner.js';
import { type ScenarioStep, stripQuietlyModifier } from './steps.js';
import { ScenarioError, tokenizeCommand } from './tokenizer.js';

/** A command in a scenario file, with the expected transcript written below it. */
export type ScenarioFileStep = {
  readonly line: number;
  readonly step: ScenarioStep;
  readonly expected: readonly string[];
};

/** Maximum number of lines in a scenario file. */
export const maxScenarioFileLines = 2_000;
const mark = '|';

/** Parses a scenario file. Throws a `ScenarioError` if it is invalid. */
export function parseScenarioFile(source: string): readonly ScenarioFileStep[] {
  const lines = source.split('\n');
  if (lines.length > maxScenarioFileLines) {
    throw new ScenarioError(
      maxScenarioFileLines + 1,
      1,
      `a scenario has at most ${maxScenarioFileLines} lines: split it into two`,
    );
  }
  const steps: { line: number; step: ScenarioStep; expected: string[] }[] = [];
  for (const [at, text] of lines.entries()) {
    const line = at + 1;
    if (text.startsWith(mark)) {
      const last = steps.at(-1);
      if (last === undefined) {
        throw new ScenarioError(
          line,
          1,
          `a transcript line belongs below a command: remove the line that begins with ${mark}`,
        );
      }
      last.expected.push(text.slice(mark.length).trim());
    } else if (tokenizeCommand(text, line).length > 0) {
      steps.push({ line, step: parseScenarioStep(text, line), expected: [] });
    }
  }
  if (steps[0] === undefined || stripQuietlyModifier(steps[0].step).type !== 'cluster') {
    throw new ScenarioError(steps[0]?.line ?? 1, 1, 'begin with a cluster: a line such as cluster 3 raft');
  }
  return steps;
}

/**
 * Returns the text of a scenario file with the expected output below each command replaced by this run's
 * output. Everything else is unchanged.
 */
export function updateExpectedOutput(source: string, { transcripts }: ScenarioResult): string {
  const linesOf = new Map(parseScenarioFile(source).map(({ line }, at) => [line, transcripts[at] ?? []]));
  const lines = source.split('\n').flatMap((text, at) => {
    if (text.startsWith(mark)) return [];
    return [text, ...(linesOf.get(at + 1) ?? []).map((line) => `${mark} ${line}`)];
  });
  return lines.join('\n');
}

/** Formats scenario steps as the text of a scenario file, without any expected output. */
export function formatScenarioFile(steps: readonly ScenarioStep[]): string {
  return steps.map((step) => `${formatScenarioStep(step)}\n`).join('');
}

/**
 * Describes how a run's output differs from the output that the scenario file expects, and why the run
 * failed. Returns null if it passed and matches.
 */
export function describeTranscriptDifference(
  script: readonly ScenarioFileStep[],
  { transcripts, failure }: ScenarioResult,
): string | null {
  const parts = script.slice(0, transcripts.length).flatMap(({ line, step, expected }, at) => {
    const actual = transcripts[at] ?? [];
    if (actual.join('\n') === expected.join('\n')) return [];
    return [`line ${line}: ${formatScenarioStep(step)}`, ...compareLines(expected, actual)];
  });
  const failed = failure === null ? undefined : script[failure.step];
  if (failed !== undefined && failure !== null) {
    parts.push(`line ${failed.line}: ${formatScenarioStep(failed.step)}`, `  failed: ${failure.why}`);
  }
  return parts.length === 0 ? null : parts.join('\n');
}

/**
 * Diffs two transcripts: `-` marks missing lines and `+` unexpected ones. Common lines at both ends are shown
 * as context.
 */
function compareLines(expected: readonly string[], actual: readonly string[]): readonly string[] {
  let begin = 0;
  while (begin < Math.min(expected.length, actual.length) && expected[begin] === actual[begin]) begin += 1;
  let same = 0;
  const maxCommonSuffix = Math.min(expected.length, actual.length) - begin;
  while (same < maxCommonSuffix && expected.at(-1 - same) === actual.at(-1 - same)) same += 1;
  return [
    ...actual.slice(0, begin).map((line) => `  | ${line}`),
    ...expected.slice(begin, expected.length - same).map((line) => `- | ${line}`),
    ...actual.slice(begin, actual.length - same).map((line) => `+ | ${line}`),
    ...actual.slice(actual.length - same).map((line) => `  | ${line}`),
  ];
}
