import { type Figure, type Panel, withTitle } from '../../../figure/figure.js';
import { type BarRow, bars } from '../../../figure/parts/bars.js';
import { logs } from '../../../figure/parts/logs.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { drawVotes, findVote } from '../election-panels.js';
import { timeoutRange } from '../elections.js';
import { sampleSize } from './sample-elections.js';
import { type Sample, text } from './text.js';

/** The terms after the first leader's. */
const terms = [2, 3];

export function drawElections(run: TracedRun, maxMs: number): Figure {
  return [drawCluster(run, maxMs), drawVoteTable(run)];
}

/** Draws one run, and a histogram of the split votes in many. */
export function drawTrial(run: TracedRun, maxMs: number, sample: Sample | undefined): Figure {
  const labels = text.value.figure;
  const rows = labels.splitVotes.map((label, splitVotes): BarRow => {
    const count = sample?.splitVotes.filter((each) => each === splitVotes).length ?? 0;
    const tone = splitVotes === 0 ? 'plain' : 'muted';
    return { label, value: sample && labels.runs(count, sampleSize), spans: [{ from: 0, to: count, tone }] };
  });
  return [drawCluster(run, maxMs), bars({ range: [0, sampleSize], rows })];
}

/** Draws the latest election, with the range of its timeouts in the corner. */
function drawCluster(run: TracedRun, maxMs: number): Panel {
  const { minMs } = timeoutRange;
  const { fixed, random } = text.value.figure;
  const lines = maxMs === minMs ? fixed(minMs) : random(minMs, maxMs);
  return withTitle(drawVotes(run, 1, 0.56), lines);
}

/** Draws each follower's vote in each term, and the winner once the result is known. */
function drawVoteTable(run: TracedRun): Panel {
  const labels = text.value.figure;
  const followers = run.voters.slice(1);
  const votes = followers.map((node) => ({
    name: run.nameOf(node),
    cells: terms.map((term) => {
      const vote = findVote(run, node, term);
      return vote === undefined ? {} : { text: run.nameOf(vote), tone: 'plain' as const };
    }),
  }));
  const winners = terms.map((term) => {
    const winner = run.eventsOf('role').find(({ role, epoch }) => role === 'leader' && epoch === term);
    if (winner !== undefined)
      return { text: run.nameOf(winner.node), tone: 'plain' as const, isCommitted: true };
    const refusals = run.notes('vote-refused').filter(({ data }) => data['term'] === term);
    return refusals.length < 2 ? {} : { text: labels.nobody, tone: 'plain' as const };
  });
  const rows = [...votes, { name: labels.winner, cells: winners }];
  return logs({ rows, columns: terms.map(labels.term), heading: labels.voter, legend: null });
}
