import type { Figure } from '../../../figure/figure.js';
import { eventHeight, type LocalEvent } from '../../../figure/parts/lanes.js';
import { type Phase, phases } from '../../../figure/parts/phases.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { pbftFigureText } from '../../text.js';
import {
  describePhases,
  describeReplica,
  describeRequest,
  drawContest,
  listProgress,
  listSent,
} from '../figure-parts.js';
import { text } from './text.js';

export function drawEquivocation(run: TracedRun): Figure {
  const [prePrepare, prepare, commit] = describePhases(run);
  return drawContest(run, 0, [prePrepare, { ...prepare, isMarked: true }, commit]);
}

/** Draws the VIEW-CHANGE messages of the backups that timed out, and then those of the backup that joined them. */
export function drawViewChange(run: TracedRun): Figure {
  const { figure } = text.value;
  const hasJoined = (node: string) =>
    run.notes('view-change', node).some(({ data }) => data['reason'] === 'others-left');
  const prepared = run.voters.slice(1).map((at): LocalEvent => {
    const slot = run.history(at).findLast(({ epoch }) => epoch === 0)?.slots?.shown[0];
    return slot?.phase === 'prepared'
      ? { ...describeRequest(run, slot.digest), at, paint: 'outline' }
      : { at, text: '–', tone: 'muted', paint: 'dashed' };
  });
  const messages = listSent(run, 'ViewChange', ({ from, summary }) => summary['of'] === from).map(
    (message) => ({ ...message, tone: prepared.find(({ at }) => at === message.from)?.tone }),
  );
  const early = messages.filter(({ from }) => !hasJoined(from));
  const describeRound = (subtitle: string, arrows: typeof messages, counted: typeof messages): Phase => {
    const badges = prepared.map(({ at }): LocalEvent => {
      const known = counted.filter(
        ({ from, to, fate }) => from === at || (to === at && fate === 'delivered'),
      );
      const { size } = new Set(known.map(({ from }) => from));
      return { at, text: `${size}`, tone: 'plain', paint: 'outline' };
    });
    return {
      title: 'view-change',
      subtitle,
      width: 112,
      arrows,
      badges: arrows.length > 0 ? badges : [],
      badgeWidth: eventHeight,
    };
  };
  return [
    phases({
      actors: run.voters.map((id) => describeReplica(run, id)),
      columns: [
        { title: pbftFigureText.value.prepared, subtitle: '#1', width: 70, badges: prepared, badgeWidth: 48 },
        describeRound(figure.afterTimeout, early, early),
        {
          ...describeRound(
            figure.afterOthers,
            messages.filter(({ from }) => hasJoined(from)),
            messages,
          ),
          isMarked: true,
        },
      ],
      note: figure.viewChangeNote,
    }),
  ];
}

/** Draws view 1, in which NEW-VIEW takes the place of the PRE-PREPARE. */
export function drawNewView(run: TracedRun): Figure {
  const [prePrepare, ...voting] = describePhases(run, 1, 1);
  const tone = listProgress(run, 1, 1)[0]?.tone;
  const arrows = listSent(run, 'NewView').map((message) => ({ ...message, tone }));
  const subtitle = `${pbftFigureText.value.view(1)}, #1`;
  return drawContest(run, 1, [
    { ...prePrepare, title: 'new-view', subtitle, arrows, isMarked: true },
    ...voting,
  ]);
}
