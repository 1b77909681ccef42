import { byzantineFaultsTolerated } from '@quorate/protocols/core';
import type { Figure } from '../../../figure/figure.js';
import type { LocalEvent } from '../../../figure/parts/lanes.js';
import { overlap } from '../../../figure/parts/overlap.js';
import { phases } from '../../../figure/parts/phases.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { getValueTone } from '../../../figure/value-tone.js';
import { describeClientPhases, describePhases, describeReplica, explainVotes } from '../figure-parts.js';
import { text } from './text.js';

const phaseNames = ['request', 'pre-prepare', 'prepare', 'commit', 'reply'] as const;

/** Draws the PBFT paper's Figure 1 for one sequence number. */
export function drawNormalCase(
  run: TracedRun,
  sequence: number,
  marked?: Exclude<(typeof phaseNames)[number], 'request'>,
): Figure {
  const { figure } = text.value;
  const [request, reply] = describeClientPhases(run, sequence);
  const [prePrepare, prepare, commit] = describePhases(run, sequence);
  const hasSent = (node: string) =>
    [prePrepare, prepare].some(({ arrows }) => arrows?.some(({ from }) => from === node));
  const silent = run.voters
    .filter((node) => run.node(node).isByzantine && !hasSent(node))
    .map((at): LocalEvent => ({ at, text: figure.silent, tone: 'fault', paint: 'outline' }));
  // The client shares a tab with a replica, and a node's silence does not stop messages within its tab.
  const replies = (reply.arrows ?? []).filter(({ from }) => !silent.some(({ at }) => at === from));
  const [legend, sum] = prepare.badges?.length ? explainVotes(run, sequence).split('\n') : [];
  const delivered = replies.filter(({ fate }) => fate === 'delivered').length;
  const faults = byzantineFaultsTolerated(run.voters.length);
  const conclusions = {
    'pre-prepare': sum,
    prepare: sum,
    commit: figure.commitMeaning,
    reply: figure.replies(delivered, faults + 1),
  };
  const conclusion = conclusions[marked ?? 'prepare'];
  const badges = [...(prePrepare.badges ?? []), ...silent];
  return [
    phases({
      actors: [run.client(run.voters.at(-1) ?? ''), ...run.voters.map((id) => describeReplica(run, id))],
      columns: [
        request,
        { ...prePrepare, badges },
        { ...prepare, subtitle: figure.isSame },
        commit,
        // A breakpoint does not stop a reply within the client's tab either.
        { ...reply, arrows: marked === 'commit' ? [] : replies },
      ].map((column, i) => ({
        ...column,
        isMarked: phaseNames[i] === marked,
      })),
      // Blank lines keep the lanes in place until there are votes.
      note: [marked && figure.purposes[marked], legend, conclusion].join('\n'),
    }),
  ];
}

/** Draws the worst case for a new primary: the reporters share only two replicas with the senders of three COMMITs. */
export function drawReports(run: TracedRun): Figure {
  const labels = text.value.figure.reports;
  const [pizza, tone] = [run.getExample('pizza'), getValueTone('pizza')];
  const lines = [
    [labels.notAsked],
    [{ text: labels.mayLie, tone: 'fault', isBold: true } as const],
    [{ text: labels.reports(pizza), tone, isBold: true }],
    [labels.mayNotKnow],
  ];
  return [
    overlap({
      actors: run.voters.map((id, i) => ({ ...run.node(id), details: lines[i] ?? [] })),
      sets: [
        { label: labels.committers(pizza), tone, ids: run.voters.slice(0, -1), isQuorum: true },
        { label: labels.reporters, tone: 'plain', ids: run.voters.slice(1), isQuorum: true },
      ],
      sharedLabel: labels.inBoth,
      notes: [{ text: labels.conclusion(pizza), tone: 'plain' }],
    }),
  ];
}
