import { formatScriptStep } from './format.js';
import { parseScriptStep } from './parse-step.js';
import type { ScriptResult } from './runner.js';
import { type ScriptStep, stripQuietlyModifier } from './steps.js';
import { ScriptError, tokenizeCommand } from './tokenizer.js';

/** A command in a script file, with the expected transcript written below it. */
export type ScriptFileStep = {
  readonly line: number;
  readonly step: ScriptStep;
  readonly expected: readonly string[];
};

/** Maximum number of lines in a script file. */
export const maxScriptFileLines = 2_000;
const mark = '|';

/** Parses a script file. Throws a `ScriptError` if it is invalid. */
export function parseScriptFile(source: string): readonly ScriptFileStep[] {
  const lines = source.split('\n');
  if (lines.length > maxScriptFileLines) {
    throw new ScriptError(
      maxScriptFileLines + 1,
      1,
      `a script has at most ${maxScriptFileLines} lines: split it into two`,
    );
  }
  const steps: { line: number; step: ScriptStep; expected: string[] }[] = [];
  for (const [at, text] of lines.entries()) {
    const line = at + 1;
    if (text.startsWith(mark)) {
      const last = steps.at(-1);
      if (last === undefined) {
        throw new ScriptError(
          line,
          1,
          `a transcript line belongs below a command: remove the line that begins with ${mark}`,
        );
      }
      last.expected.push(text.slice(mark.length).trim());
    } else if (tokenizeCommand(text, line).length > 0) {
      steps.push({ line, step: parseScriptStep(text, line), expected: [] });
    }
  }
  if (steps[0] === undefined || stripQuietlyModifier(steps[0].step).type !== 'cluster') {
    throw new ScriptError(steps[0]?.line ?? 1, 1, 'begin with a cluster: a line such as cluster 3 raft');
  }
  return steps;
}

/**
 * Returns the text of a script file with the expected output below each command replaced by this run's
 * output. Everything else is unchanged.
 */
export function updateExpectedOutput(source: string, { transcripts }: ScriptResult): string {
  const linesOf = new Map(parseScriptFile(source).map(({ line }, at) => [line, transcripts[at] ?? []]));
  const lines = source.split('\n').flatMap((text, at) => {
    if (text.startsWith(mark)) return [];
    return [text, ...(linesOf.get(at + 1) ?? []).map((line) => `${mark} ${line}`)];
  });
  return lines.join('\n');
}

/** Formats script steps as the text of a script file, without any expected output. */
export function formatScriptFile(steps: readonly ScriptStep[]): string {
  return steps.map((step) => `${formatScriptStep(step)}\n`).join('');
}

/**
 * Describes how a run's output differs from the output that the script file expects, and why the run
 * failed. Returns null if it passed and matches.
 */
export function describeTranscriptDifference(
  script: readonly ScriptFileStep[],
  { transcripts, failure }: ScriptResult,
): string | null {
  const parts = script.slice(0, transcripts.length).flatMap(({ line, step, expected }, at) => {
    const actual = transcripts[at] ?? [];
    if (actual.join('\n') === expected.join('\n')) return [];
    return [`line ${line}: ${formatScriptStep(step)}`, ...compareLines(expected, actual)];
  });
  const failed = failure === null ? undefined : script[failure.step];
  if (failed !== undefined && failure !== null) {
    parts.push(`line ${failed.line}: ${formatScriptStep(failed.step)}`, `  failed: ${failure.why}`);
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
