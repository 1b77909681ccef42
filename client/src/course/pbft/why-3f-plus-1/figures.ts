import { byzantineQuorumSize } from '@quorate/protocols/core';
import type { Figure } from '../../../figure/figure.js';
import { network } from '../../../figure/parts/network.js';
import { type OverlapSet, overlap } from '../../../figure/parts/overlap.js';
import type { Tone } from '../../../figure/shapes.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { getValueTone } from '../../../figure/value-tone.js';
import { pbftFigureText } from '../../text.js';
import { describeReplica, listPhaseMessages, listProgress } from '../figure-parts.js';
import { text } from './text.js';

const phaseNames = { PrePrepare: 'PRE-PREPARE', Prepare: 'PREPARE', Commit: 'COMMIT' };
const places = [
  { x: 0.5, y: 0.1 },
  { x: 0.5, y: 0.9 },
  { x: 0.14, y: 0.5 },
  { x: 0.86, y: 0.5 },
];

/** Draws two quorums of four replicas with the smallest overlap. The requests' colours would answer the next question. */
export function drawQuorums(run: TracedRun): Figure {
  const { figure } = text.value;
  const describe = (tone: Tone, omitted: number): OverlapSet => {
    const ids = run.voters.toSpliced(omitted, 1);
    return { label: figure.quorumOf(ids.length, run.voters.length), tone, ids, isQuorum: true };
  };
  return [
    overlap({
      actors: run.voters.map((id) => run.node(id)),
      sets: [describe('plain', 3), describe('muted', 2)],
      sharedLabel: figure.inBoth,
      notes: [{ text: '3 + 3 − 4 = 2', tone: 'plain' }],
    }),
  ];
}

/** Draws each colluder's latest message to each correct replica. As in `drawQuorums`, the colluders are in the middle. */
export function drawAttack(run: TracedRun): Figure {
  const [colluders, correct] = [run.voters.slice(0, 2), run.voters.slice(2)];
  const messages = Object.entries(phaseNames).flatMap(([kind, name]) =>
    listPhaseMessages(run, kind).map((message) => ({ ...message, label: `${name}\n${message.label}` })),
  );
  const arrows = colluders.flatMap((sender) =>
    correct.flatMap(
      (receiver) => messages.findLast(({ from, to }) => from === sender && to === receiver) ?? [],
    ),
  );
  const actors = places.map((place, i) => ({ ...describeReplica(run, run.voters[i] ?? ''), ...place }));
  return [network({ actors, arrows, card: { width: 104, rowCount: 1 } })];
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
