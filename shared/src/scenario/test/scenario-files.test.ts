import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { describe, expect, test } from 'vitest';
import {
  describeTranscriptDifference,
  formatScenarioStep,
  parseScenarioFile,
  parseScenarioStep,
  runScenario,
  ScenarioError,
  updateExpectedOutput,
} from '../index.js';

const root = path.join(import.meta.dirname, '../..');
/**
 * Whether to overwrite the expected output in each scenario file with the actual output. Files whose scenario
 * fails are not changed.
 */
const rewrites = process.env['QUORATE_REWRITE'] === '1';

const files = readdirSync(root, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.scenario'))
  .sort();
/**
 * The scenario files that are run twice to check determinism. A sample is enough, because every file is also
 * compared with its recorded output.
 */
const repeated = process.env['QUORATE_FULL'] === '1' ? files : files.filter((_, at) => at % 8 === 0);

function runSource(source: string) {
  const script = parseScenarioFile(source);
  const steps = script.map(({ step }) => step);
  return { script, result: runScenario(steps) };
}

describe('scenario files', () => {
  test.each(files)('running %s produces the output recorded in the file', (file) => {
    const source = readFileSync(path.join(root, file), 'utf8');
    const { script, result } = runSource(source);
    if (rewrites && result.failure === null) {
      writeFileSync(path.join(root, file), updateExpectedOutput(source, result));
    } else {
      expect(describeTranscriptDifference(script, result) ?? 'as it is written').toBe('as it is written');
    }
  });

  test.each(repeated)('%s gives an identical transcript when run twice', (file) => {
    const source = readFileSync(path.join(root, file), 'utf8');
    const [first, second] = [runSource(source), runSource(source)];
    expect(updateExpectedOutput(source, second.result)).toBe(updateExpectedOutput(source, first.result));
  });

  test('the list of files under test is not empty', () => {
    expect(files.length).toBeGreaterThan(0);
  });
});

describe('docs/scenarios.md', () => {
  const page = readFileSync(path.join(root, '../../docs/scenarios.md'), 'utf8');
  const example = /```scenario\n([^`]*)```/.exec(page)?.[1] ?? '';
  const rows = page.split('\n').filter((row) => row.startsWith('| `'));
  const examples = rows.map((row) => /`([^`]+)` \|$/.exec(row)?.[1]?.replace('\\|', '|') ?? row);

  test('contains an example scenario whose output is as documented', () => {
    const { script, result } = runSource(example);
    expect(describeTranscriptDifference(script, result) ?? 'as it is written').toBe('as it is written');
  });

  test.each(examples)('has an example command that parses: %s', (example) => {
    expect(formatScenarioStep(parseScenarioStep(example))).toBeTypeOf('string');
  });

  test('has a table row for every scenario command', () => {
    const named = rows.flatMap((row) =>
      [...(row.split('|')[1] ?? '').matchAll(/`(\w+)/g)].map((match) => match[1]),
    );
    const known = /write (.*), quietly and/.exec(errorOf('explode'))?.[1]?.split(', ') ?? [];
    expect(known.length).toBeGreaterThan(20);
    expect(named).toEqual(expect.arrayContaining(known));
  });
});

function errorOf(command: string): string {
  try {
    parseScenarioStep(command);
  } catch (error) {
    if (error instanceof ScenarioError) return error.why;
    throw error;
  }
  throw new Error(`${command} was parsed without an error`);
}
