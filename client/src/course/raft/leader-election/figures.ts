import type { Figure } from '../../../figure/figure.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { drawTimers, drawVotes } from '../election-panels.js';

export function drawWaiting(run: TracedRun): Figure {
  return [drawTimers(run)];
}

export function drawFirstElection(run: TracedRun): Figure {
  return [drawVotes(run, 0)];
}

export function drawNextElection(run: TracedRun): Figure {
  return [drawVotes(run, 1)];
}
