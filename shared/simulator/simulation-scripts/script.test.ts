import { describe, expect, test } from 'vitest';
import {
  describeTranscriptDifference,
  formatScriptFile,
  maxScriptFileLines,
  parseScriptFile,
  updateExpectedOutput,
} from './script.js';
import { selectNodes } from './steps.js';
import { ScriptError } from './tokenizer.js';

const source = `# A story.
cluster 3 raft
| 0ms n1 n2 n3: is follower, epoch 0

crash leader   # poor thing
| old line
# The end.
heal
`;

const result = {
  transcripts: [['0ms n1 n2 n3: is follower, epoch 0'], ['1ms n2: is follower, epoch 1', '2ms n3: new'], []],
  failure: null,
};

describe('script files', () => {
  test('parses each command together with the expected output written below it', () => {
    expect(parseScriptFile(source)).toEqual([
      expect.objectContaining({ line: 2, expected: ['0ms n1 n2 n3: is follower, epoch 0'] }),
      expect.objectContaining({
        line: 5,
        step: expect.objectContaining({ type: 'crash' }),
        expected: ['old line'],
      }),
      { line: 8, step: { type: 'heal' }, expected: [] },
    ]);
  });

  test('replaces the expected output and preserves comments, blank lines and commands', () => {
    expect(updateExpectedOutput(source, result)).toBe(`# A story.
cluster 3 raft
| 0ms n1 n2 n3: is follower, epoch 0

crash leader   # poor thing
| 1ms n2: is follower, epoch 1
| 2ms n3: new
# The end.
heal
`);
  });

  test('a file that was updated with a run’s output matches that run', () => {
    const rewritten = updateExpectedOutput(source, result);
    expect(updateExpectedOutput(rewritten, result)).toBe(rewritten);
    expect(describeTranscriptDifference(parseScriptFile(rewritten), result)).toBeNull();
  });

  test('formats steps as a file that parses back to them', () => {
    const steps = [
      { type: 'cluster', nodes: 3, protocol: 'raft', seed: 1, options: {} },
      { type: 'crash', nodes: selectNodes('leader'), survivingWrites: 0 },
    ] as const;
    expect(formatScriptFile(steps)).toBe('cluster 3 raft\ncrash leader\n');
    expect(parseScriptFile(formatScriptFile(steps)).map(({ step }) => step)).toEqual(steps);
  });

  test.each([
    ['a transcript above all commands', '| early\ncluster 3 raft', 1, 'remove the line that begins with |'],
    ['an unknown command', 'cluster 3 raft\n\nexplode', 3, 'there is no command explode'],
    ['a first command other than cluster', '# Hm.\nheal', 2, 'begin with a cluster'],
    ['no commands', '', 1, 'begin with a cluster'],
    ['too many lines', '\n'.repeat(maxScriptFileLines), maxScriptFileLines + 1, 'split it into two'],
  ])('rejects a file with %s and reports the line', (_what, text, line, why) => {
    let error: unknown;
    try {
      parseScriptFile(text);
    } catch (thrown) {
      error = thrown;
    }
    expect(error).toBeInstanceOf(ScriptError);
    expect(error).toMatchObject({ line, why: expect.stringContaining(why) });
  });
});

describe('describeTranscriptDifference', () => {
  test('lists missing, unexpected and unchanged output lines below the command that they belong to', () => {
    const script = parseScriptFile('cluster 3 raft\n| one\n| two\n| three');
    const transcripts = [['one', 'zwei', 'three']];
    expect(describeTranscriptDifference(script, { transcripts, failure: null })).toBe(
      'line 1: cluster 3 raft\n  | one\n- | two\n+ | zwei\n  | three',
    );
  });

  test('reports output that the file does not expect, and expected output that the run did not produce', () => {
    const script = parseScriptFile('cluster 3 raft\nheal\n| gone');
    expect(describeTranscriptDifference(script, { transcripts: [['new'], []], failure: null })).toBe(
      'line 1: cluster 3 raft\n+ | new\nline 2: heal\n- | gone',
    );
  });

  test('ends with the failure reason and omits steps that did not run', () => {
    const script = parseScriptFile('cluster 3 raft\nexpect leader\nheal\n| not there yet');
    const failure = { step: 1, why: 'expected leader, but no node leads' };
    expect(describeTranscriptDifference(script, { transcripts: [[], []], failure })).toBe(
      'line 2: expect leader\n  failed: expected leader, but no node leads',
    );
  });
});
