import { byzantineFaultsTolerated } from '@quorate/protocols/core';
import type { Figure } from '../../../figure/figure.js';
import type { LocalEvent } from '../../../figure/parts/lanes.js';
import { network } from '../../../figure/parts/network.js';
import { overlap } from '../../../figure/parts/overlap.js';
import { phases } from '../../../figure/parts/phases.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { getValueTone } from '../../../figure/value-tone.js';
import { pbftFigureText } from '../../text.js';
import {
  describeClientPhases,
  describePhases,
  describeReplica,
  explainVotes,
  listProgress,
} from '../figure-parts.js';
import { text } from './text.js';

/** Draws the PBFT paper's Figure 1 for one sequence number. */
export function drawNormalCase(
  run: TracedRun,
  sequence: number,
  marked?: 'pre-prepare' | 'prepare' | 'commit',
): Figure {
  const [request, reply] = describeClientPhases(run, sequence);
  const [prePrepare, prepare, commit] = describePhases(run, sequence);
  const hasSent = (node: string) =>
    [prePrepare, prepare].some(({ arrows }) => arrows?.some(({ from }) => from === node));
  const silent = run.voters
    .filter((node) => run.node(node).isByzantine && !hasSent(node))
    .map((at): LocalEvent => ({ at, text: text.value.figure.silent, tone: 'fault', paint: 'outline' }));
  // The client shares a tab with a replica, and a node's silence does not stop messages within its tab.
  const replies = (reply.arrows ?? []).filter(({ from }) => !silent.some(({ at }) => at === from));
  const [legend, sum] = prepare.badges?.length ? explainVotes(run, sequence).split('\n') : [];
  const badges = [...(prePrepare.badges ?? []), ...silent];
  return [
    phases({
      actors: [run.client(run.voters.at(-1) ?? ''), ...run.voters.map((id) => describeReplica(run, id))],
      columns: [
        request,
        { ...prePrepare, badges },
        { ...prepare, subtitle: text.value.figure.isSame },
        commit,
        { ...reply, arrows: replies },
      ].map((column) => ({
        ...column,
        isMarked: column.title === marked,
      })),
      // Blank lines keep the lanes in place until there are votes.
      note: [marked && text.value.figure.purposes[marked], legend, marked === 'commit' ? '' : sum].join('\n'),
    }),
  ];
}

/** Draws the smallest overlap between a quorum of COMMITs and the quorum of a later view change. */
export function drawCommitOverlap(run: TracedRun): Figure {
  const { figure } = text.value;
  const pizza = run.getExample('pizza');
  return [
    overlap({
      actors: run.voters.map((id) => run.node(id)),
      sets: [
        {
          label: figure.committers(pizza),
          tone: getValueTone('pizza'),
          ids: run.voters.slice(0, -1),
          isQuorum: true,
        },
        { label: figure.reporters, tone: 'muted', ids: run.voters.slice(1), isQuorum: true },
      ],
      sharedLabel: figure.inBoth,
      notes: [{ text: figure.reported(pizza), tone: 'plain' }],
    }),
  ];
}

/** Draws the replies to the second request. */
export function drawReplies(run: TracedRun): Figure {
  const [, { arrows = [], title }] = describeClientPhases(run, 2);
  const progress = listProgress(run, 2);
  const count = text.value.figure.replies(arrows.length, byzantineFaultsTolerated(run.voters.length) + 1);
  const actors = [
    {
      ...run.client(run.voters.at(-1) ?? ''),
      details: [{ text: count, isBold: true, tone: 'plain' as const }, text.value.figure.oneIsCorrect],
      x: 0.5,
      y: 0.14,
    },
    ...run.voters.map((id, i) => {
      const slot = progress.find(({ at, phase }) => at === id && phase === 'executed');
      return {
        ...run.node(id),
        value: slot?.text,
        tone: slot?.tone,
        details: [slot && pbftFigureText.value.executed],
        x: 0.125 + 0.25 * i,
        y: 0.84,
      };
    }),
  ];
  return [
    network({
      actors,
      card: { width: 84, rowCount: 2 },
      arrows: arrows.map((arrow) => ({ ...arrow, label: title })),
    }),
  ];
}
