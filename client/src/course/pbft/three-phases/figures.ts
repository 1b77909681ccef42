import { byzantineFaultsTolerated, byzantineQuorumSize } from '@quorate/shared/core';
import type { Figure } from '../../../figure/figure.js';
import type { LocalEvent } from '../../../figure/parts/lanes.js';
import { network } from '../../../figure/parts/network.js';
import { phases } from '../../../figure/parts/phases.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { describeClientPhases, describePhases, describeReplica, listProgress } from '../figure-parts.js';
import { pbftFigureText } from '../text.js';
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
  const badges = [...(prePrepare.badges ?? []), ...silent];
  return [
    phases({
      actors: [run.client(run.voters.at(-1) ?? ''), ...run.voters.map((id) => describeReplica(run, id))],
      columns: [request, { ...prePrepare, badges }, prepare, commit, reply].map((column) => ({
        ...column,
        isMarked: column.title === marked,
      })),
      note: prepare.badges?.length
        ? pbftFigureText.value.voteNote(byzantineQuorumSize(run.voters.length))
        : undefined,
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
      details: [{ text: count, isBold: true, tone: 'plain' as const }],
      x: 0.5,
      y: 0.24,
      side: 'above' as const,
    },
    ...run.voters.map((id, i) => {
      const slot = progress.find(({ at, phase }) => at === id && phase === 'executed');
      return {
        ...run.node(id),
        value: slot?.text,
        tone: slot?.tone,
        details: [slot && pbftFigureText.value.executed],
        x: 0.11 + 0.26 * i,
        y: 0.75,
      };
    }),
  ];
  return [network({ actors, arrows: arrows.map((arrow) => ({ ...arrow, label: title })) })];
}
