import { expect, it } from 'vitest';
import { listCorrect, listGenerated, type Program } from './programs.js';
import { runSeed, summarise } from './trial.js';

const createProgram = (name: string, source: string): Program => ({
  assignment: 'ping',
  kind: 'correct',
  name,
  source,
});

it('mutates each line once, and leaves types, comments and `display` alone', async () => {
  const source = '// 과반수: a > b\nconst won: true = a > b;\nexport default { display: () => a > 1 };';
  const generated = await listGenerated([
    createProgram('first', source),
    createProgram('second', `${source}\nreset();`),
  ]);
  expect(generated.map(({ name }) => name)).toEqual([
    'first:2:19 `a > b` → `a >= b`',
    'first:2:19 `a > b` → `a !== b`',
    'second:4:1 `reset();` → `;`',
  ]);
  expect(generated[0]?.source).toBe(source.replace('= a > b', '= a >= b'));
});

it('separates a mistake that only the longer search finds from a harmless change', async () => {
  const trials = listCorrect('ping', {
    correct: { rare: [[/\bonMessage\b/, 'onStart(node) { if (Math.random() < 0.003) throw 1; }, $&']] },
  }).map((program, i) => ({ program, seed: undefined, runs: 1, longer: i === 0 ? 1 : 1_000 }));
  expect((await runSeed(trials, 0)).verdict).toBe('passed');
  expect((await runSeed(trials, 1)).verdict).toBe('failedLater');
});

it('counts an inconclusive verdict against the tests, and a mutation only if it is shown to be wrong', () => {
  const reports = (['correct', 'handwritten', 'generated'] as const).flatMap((kind) =>
    (['passed', 'failed', 'inconclusive'] as const).map((verdict) => ({ program: { kind }, verdict })),
  );
  expect(summarise([...reports, { program: { kind: 'generated' }, verdict: 'failedLater' }])).toEqual([
    '1 of 3',
    '1 of 3',
    '1 of 2',
    '40.0%',
    '2',
  ]);
});
