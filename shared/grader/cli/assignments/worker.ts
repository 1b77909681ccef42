import { parentPort, workerData } from 'node:worker_threads';
import { AssignmentError, assignmentsText, describeLoadError, Tester } from '../../src/assignments/index.js';
import { ProgramError } from '../../src/sdk/index.js';
import { loadEngine } from '../../testing/programs.js';
import type { Job, JobEvent } from './job.js';
import { loadAssignment } from './load.js';
import { formatLogs } from './report.js';

const job: Job = workerData;
const { language, source, isGrading } = job;
const text = assignmentsText[language].harness;
const assignment = await loadAssignment(job.assignment, language);
const emit = (event: JobEvent) => parentPort?.postMessage(event);

try {
  const tester = await Tester.create({ engine: await loadEngine(), assignment, source, text, isGrading });
  for (const test of assignment.tests.filter(({ id }) => job.tests.includes(id))) {
    const { title } = test;
    const result = await tester.runTest(test, {
      multiplier: job.runs,
      seed: job.seed,
      onProgress: (progress) => emit({ kind: 'progress', title, ...progress }),
    });
    const { failure, spec } = result;
    const logs = job.logs && spec !== null ? formatLogs(failure ?? (await tester.replay(spec))) : [];
    emit({ kind: 'result', title, logs, ...result });
    if (result.failure !== null && !isGrading) break;
  }
} catch (error) {
  if (error instanceof AssignmentError) emit({ kind: 'fault', reason: error.message });
  else if (error instanceof ProgramError) emit({ kind: 'error', violation: describeLoadError(error, text) });
  else throw error;
}
