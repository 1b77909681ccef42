import { yieldToEventLoop } from '../../../browser/event-loop.js';
import { SimulatedRun } from '../../../cluster/simulated/simulated-run.js';
import { createExampleNodes } from '../../../workbench/setup/example-nodes.js';
import { countdownSpeed } from '../elections.js';

export const sampleSize = 40;
/** Number of consecutive split votes after which a run is stopped. */
export const maxSplitVotes = 2;
/** Virtual time that is long enough for that many elections in slow motion. */
const runLimitMs = 60_000;

/** Simulates `sampleSize` runs with different seeds, and returns the number of split votes in each. */
export async function sampleSplitVotes(electionTimeoutMaxMs: number): Promise<readonly number[]> {
  const counts: number[] = [];
  for (let seed = 1; seed <= sampleSize; seed++) {
    counts.push(countSplitVotes(electionTimeoutMaxMs, seed));
    await yieldToEventLoop();
  }
  return counts;
}

/** Runs two of three nodes. Their timers start together, as they do after a leader's last heartbeat. */
function countSplitVotes(electionTimeoutMaxMs: number, seed: number): number {
  const options = { electionTimeoutMaxMs };
  // The speed determines the message delay, which must equal that of the run on screen.
  const { history, setup } = new SimulatedRun(
    { ...createExampleNodes(3), seed },
    { run: 'sample', protocol: 'raft', options, speed: countdownSpeed },
    { isRewindable: false },
  );
  const [crashed = '', survivor = ''] = setup.voters;
  const countFailedTerms = () => (history.cluster.observed(survivor)?.epoch ?? 0) - 1;
  history.perform({ type: 'crash', node: crashed });
  history.advance(runLimitMs, () => history.cluster.leader !== null || countFailedTerms() >= maxSplitVotes);
  return countFailedTerms();
}
