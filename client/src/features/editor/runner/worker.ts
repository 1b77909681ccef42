import {
  assignmentsText,
  describeLoadError,
  findAssignment,
  type RunSpec,
  Tester,
  type TestResult,
} from '@quorate/shared/assignments';
import { compileEngine, compileProgram, ProgramError } from '@quorate/shared/sdk';
import type { Job, WorkerMessage } from './messages.js';

const post = (message: WorkerMessage): void => postMessage(message);

async function perform({ source, language, task }: Job): Promise<void> {
  post({ kind: 'compiling' });
  post({ kind: 'compiled', script: compileProgram(source) });
  if (task === null) return;
  const assignment = findAssignment(task.assignment, language);
  if (assignment === null) throw new RangeError(`there is no assignment ${task.assignment}`);
  const engine = await compileEngine(task.wasm);
  const tester = await Tester.create({ engine, assignment, source, text: assignmentsText[language].harness });
  for (const test of assignment.tests.filter(({ id }) => task.tests.includes(id))) {
    const result =
      task.replay === null
        ? await tester.runTest(test, {
            onProgress: (progress) => post({ kind: 'progress', test: test.id, ...progress }),
          })
        : await replay(tester, task.replay);
    post({ kind: 'result', result });
    if (result.failure !== null) return;
  }
}

async function replay(tester: Tester, spec: RunSpec): Promise<TestResult> {
  const { failure } = await tester.replay(spec);
  return {
    test: spec.test,
    verdict: failure ? 'failed' : 'passed',
    missed: null,
    runs: 1,
    scores: [],
    failure,
  };
}

addEventListener('message', ({ data: job }: MessageEvent<Job>) => {
  perform(job).then(
    () => post({ kind: 'done', error: null }),
    (error: unknown) =>
      post(
        error instanceof ProgramError
          ? { kind: 'done', error: describeLoadError(error, assignmentsText[job.language].harness) }
          : { kind: 'crashed', reason: String(error) },
      ),
  );
});
