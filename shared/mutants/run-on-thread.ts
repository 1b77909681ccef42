import { Worker } from 'node:worker_threads';
import type { Mutant } from './mutant.js';
import type { MutantResult } from './run-mutant.js';

/** The input of a mutant's worker thread, as serializable data. */
export type MutantTask = { readonly protocol: string; readonly mutant: Mutant };

/** Runs one mutant on its own worker thread, so that no state carries over to the next mutant. */
export function runMutantOnThread(task: MutantTask): Promise<MutantResult> {
  const worker = new Worker(new URL('./run-mutant-worker.js', import.meta.url), { workerData: task });
  return new Promise((resolve, reject) => {
    worker.once('message', resolve);
    worker.once('error', reject);
    // This has no effect after a message, because the promise is already settled.
    worker.once('exit', (code) =>
      reject(new Error(`the worker for ${task.mutant.name} exited with code ${code}`)),
    );
  });
}
