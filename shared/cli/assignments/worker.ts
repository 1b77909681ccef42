import { parentPort, workerData } from 'node:worker_threads';
import { assignmentsText, describeLoadError, Tester } from '../../src/assignments/index.js';
import { ProgramError } from '../../src/sdk/index.js';
import { loadEngine } from '../../testing/programs.js';
import type { Job, JobEvent } from './job.js';
import { loadAssignment } from './load.js';

const job: Job = workerData;
const { language, source, isGrading } = job;
const text = assignmentsText[language].harness;
const assignment = await loadAssignment(job.assignment, language);
const emit = (event: JobEvent) => parentPort?.postMessage(event);

try {
  const tester = await Tester.create({ engine: await loadEngine(), assignment, source, text, isGrading });
  for (const test of assignment.tests.filter(({ id }) => id === (job.only ?? id))) {
    const { title } = test;
    const result = await tester.runTest(test, {
      multiplier: Math.max(1, (job.runs ?? 0) / test.runs),
      seed: job.seed,
      onProgress: (progress) => emit({ kind: 'progress', title, ...progress }),
    });
    emit({ kind: 'result', title, ...result });
    if (result.failure !== null && !isGrading) break;
  }
} catch (error) {
  if (!(error instanceof ProgramError)) throw error;
  emit({ kind: 'error', violation: describeLoadError(error, text) });
}
