import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { isFull } from '@quorate/protocols/testing/suite.js';
import { describe, expect, test } from 'vitest';
import {
  describeTranscriptDifference,
  formatScriptStep,
  parseScriptFile,
  parseScriptStep,
  runScript,
  ScriptError,
  updateExpectedOutput,
} from '../index.js';

const root = path.join(import.meta.dirname, '../../../protocols/src');
/**
 * Whether to overwrite the expected output in each script file with the actual output. Files whose script
 * fails are not changed.
 */
const rewrites = process.env['QUORATE_REWRITE'] === '1';

const files = readdirSync(root, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.sim'))
  .sort();
/**
 * The script files that are run twice to check determinism. A sample is enough, because every file is also
 * compared with its recorded output.
 */
const repeated = isFull ? files : files.filter((_, at) => at % 8 === 0);

function runSource(source: string) {
  const script = parseScriptFile(source);
  const steps = script.map(({ step }) => step);
  return { script, result: runScript(steps) };
}

describe('script files', () => {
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

describe('the README', () => {
  const page = readFileSync(path.join(import.meta.dirname, '../README.md'), 'utf8');
  const example = /```sim\n([^`]*)```/.exec(page)?.[1] ?? '';
  const rows = page.split('\n').filter((row) => row.startsWith('| `'));
  const examples = rows.map((row) => /`([^`]+)` \|$/.exec(row)?.[1]?.replace('\\|', '|') ?? row);

  test('contains an example script whose output is as documented', () => {
    const { script, result } = runSource(example);
    expect(describeTranscriptDifference(script, result) ?? 'as it is written').toBe('as it is written');
  });

  test.each(examples)('has an example command that parses: %s', (example) => {
    expect(formatScriptStep(parseScriptStep(example))).toBeTypeOf('string');
  });

  test('has a table row for every script command', () => {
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
    parseScriptStep(command);
  } catch (error) {
    if (error instanceof ScriptError) return error.why;
    throw error;
  }
  throw new Error(`${command} was parsed without an error`);
}
