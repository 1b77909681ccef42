import { byzantineQuorumSize } from '@quorate/protocols/core';
import type { Figure } from '../../../figure/figure.js';
import { type OverlapSet, overlap } from '../../../figure/parts/overlap.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { getValueTone } from '../../../figure/value-tone.js';
import { pbftFigureText } from '../../text.js';
import { listPhaseMessages, listProgress } from '../figure-parts.js';
import { text } from './text.js';

/** Draws two quorums of four replicas with the smallest overlap. */
export function drawQuorums(run: TracedRun): Figure {
  const { figure } = text.value;
  const describe = (tone: number, omitted: number): OverlapSet => {
    const ids = run.voters.toSpliced(omitted, 1);
    return { label: figure.quorumOf(ids.length, run.voters.length), tone, ids, isQuorum: true };
  };
  return [
    overlap({
      actors: run.voters.map((id) => run.node(id)),
      sets: [describe(getValueTone('pizza'), 3), describe(getValueTone('tea'), 2)],
      sharedLabel: figure.inBoth,
      notes: [{ text: '3 + 3 − 4 = 2', tone: 'plain' }],
    }),
  ];
}

/** Draws the replicas that have voted for each request, and what the correct ones have executed. */
export function drawVotes(run: TracedRun): Figure {
  const { figure } = text.value;
  const quorum = byzantineQuorumSize(run.voters.length);
  const votes = ['PrePrepare', 'Prepare'].flatMap((kind) => listPhaseMessages(run, kind));
  const progress = listProgress(run);
  const describe = (name: 'pizza' | 'tea'): OverlapSet => {
    const tone = getValueTone(name);
    const accepted = progress.filter((slot) => slot.tone === tone);
    const ids = [
      ...new Set([
        ...accepted.map(({ at }) => at),
        ...votes.flatMap((vote) => (vote.tone === tone ? vote.from : [])),
      ]),
    ];
    const isQuorum = ids.length >= quorum;
    return {
      label: figure.tally(accepted[0]?.text ?? run.getExample(name), ids.length, isQuorum),
      tone,
      ids,
      isQuorum,
    };
  };
  const executed = progress.filter(({ phase }) => phase === 'executed');
  const actors = run.voters.map((id) => {
    const slot = executed.find(({ at }) => at === id);
    return {
      ...run.node(id),
      value: slot?.text,
      tone: slot?.tone,
      details: [slot && pbftFigureText.value.executed],
    };
  });
  const isViolated = new Set(executed.map(({ digest }) => digest)).size > 1;
  const size = figure.quorumOf(quorum, run.voters.length);
  return [
    overlap({
      actors,
      sets: [describe('pizza'), describe('tea')],
      sharedLabel: figure.votedTwice,
      notes: [
        isViolated ? { text: `${size} · ${figure.violated}`, tone: 'fault' } : { text: size, tone: 'plain' },
      ],
    }),
  ];
}

/** Draws the general case, in which each card stands for a group of replicas. */
export function drawBound(): Figure {
  const { figure } = text.value;
  const describe = (tone: number, own: string): OverlapSet => ({
    label: figure.generalQuorum,
    tone,
    ids: [own, 'byzantine', 'shared'],
    isQuorum: true,
  });
  return [
    overlap({
      actors: [
        ...['left', 'right'].map((id) => ({ id, name: 'f', details: [figure.correct] })),
        { id: 'byzantine', name: 'f', isByzantine: true },
        { id: 'shared', name: '1', details: [figure.correct], tone: 'plain' },
      ],
      sets: [describe(getValueTone('pizza'), 'left'), describe(getValueTone('tea'), 'right')],
      sharedLabel: `${figure.inBoth}: n − 2f`,
      notes: [{ text: 'n = f + (f + 1) + f = 3f + 1', tone: 'plain' }],
    }),
  ];
}
