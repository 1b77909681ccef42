import {
  type Assignment,
  AssignmentError,
  type AssignmentLanguage,
  assignmentsText,
  describeLoadError,
  findAssignment,
  loadCourseAssignment,
  type RunSpec,
  Tester,
  type TestResult,
} from '@quorate/grader/assignments';
import { compileEngine, compileProgram, type Engine, ProgramError } from '@quorate/grader/sdk';
import type { Job, TestTask, WorkerMessage } from './messages.js';

const post = (message: WorkerMessage): void => postMessage(message);

async function perform({ source, language, task }: Job): Promise<void> {
  post({ kind: 'compiling' });
  post({ kind: 'compiled', script: compileProgram(source) });
  if (task === null) return;
  const engine = await compileEngine(task.wasm);
  const assignment = await loadAssignment(engine, task, language);
  if (task.tests.length === 0) return;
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
  const recording = await tester.replay(spec);
  const { failure, missed } = recording;
  if (failure === null) post({ kind: 'recording', recording });
  return {
    test: spec.test,
    verdict: failure ? 'failed' : missed === null ? 'passed' : 'inconclusive',
    missed,
    spec,
    runs: 1,
    scores: [],
    failure,
  };
}

async function loadAssignment(
  engine: Engine,
  { assignment }: TestTask,
  language: AssignmentLanguage,
): Promise<Assignment> {
  if (typeof assignment === 'string') {
    const builtIn = findAssignment(assignment, language);
    if (builtIn === null) throw new RangeError(`there is no assignment ${assignment}`);
    return builtIn;
  }
  const course = loadCourseAssignment(
    await engine.instantiate(),
    { name: 'assignment', ...assignment },
    language,
  );
  post({ kind: 'course', definition: course.definition });
  return course;
}

function describeError(error: unknown, language: AssignmentLanguage): WorkerMessage {
  if (error instanceof AssignmentError) return { kind: 'mistake', reason: error.reason, line: error.line };
  return error instanceof ProgramError
    ? { kind: 'done', error: describeLoadError(error, assignmentsText[language].harness) }
    : { kind: 'crashed', reason: String(error) };
}

addEventListener('message', ({ data: job }: MessageEvent<Job>) => {
  perform(job).then(
    () => post({ kind: 'done', error: null }),
    (error: unknown) => post(describeError(error, job.language)),
  );
});
