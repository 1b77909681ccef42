import { useState } from 'preact/hooks';
import type { CourseEntry } from '../../activities/lesson/lesson.js';
import { playerText } from '../../activities/lesson/text.js';
import { isTabResponding } from '../../api/availability.js';
import { getLinkState } from '../../cluster/state/membership/link-state.js';
import { FigureView } from '../../figure/FigureView.js';
import type { Figure } from '../../figure/figure.js';
import { cluster as clusterPanel } from '../../figure/parts/cluster.js';
import { type Stores, useStores } from '../../workbench/stores/index.js';
import '../../activities/lesson/views/scene.css';
import { QrCode } from '../../ui/QrCode.js';
import { classroomText } from '../lesson/text.js';
import { useInvite } from '../lobby/invite/invite.js';
import { lobbyText } from '../lobby/text.js';
import './classroom.css';

/** Stands in for a lesson's first figure: a QR code for joining the room, and then the nodes while they start. */
export function SettingUp({
  entry,
  isRunning,
}: {
  readonly entry: CourseEntry;
  readonly isRunning: boolean;
}) {
  const invite = useInvite();
  const stores = useStores();
  const [earlierRun] = useState(stores.cluster.status.value.run);
  if (isRunning)
    return (
      <div class="panel scene">
        <p class="scene-title" role="status">
          {classroomText.value.settingUp}
        </p>
        <FigureView
          getFigure={() => drawVoters(stores, entry.lesson.nodeCount, earlierRun)}
          label={playerText.value.figure}
        />
      </div>
    );
  return (
    <section class="panel setting-up">
      <p>{entry.lesson.text.value.summary}</p>
      <QrCode text={invite.link} label={invite.link} />
      <p class="muted">{lobbyText.value.scan}</p>
    </section>
  );
}

/** Draws the voters and their real links. The `count` nodes have no names until the lesson has started a run. */
function drawVoters({ cluster, roster }: Stores, count: number, earlierRun: string | null): Figure {
  const status = cluster.status.value;
  const voters = status.run === earlierRun ? [] : status.voters;
  const tabs = voters.flatMap((voter) => roster.tabs.find(({ id }) => id === voter) ?? []);
  const actors =
    tabs.length > 0
      ? tabs.map((tab) => ({
          id: tab.id,
          name: roster.nameOf(tab.id),
          isSelf: tab.self,
          isSilent: !isTabResponding(tab),
        }))
      : Array.from({ length: count }, (_, i) => ({ id: String(i), name: '', isSilent: true }));
  const links = tabs.flatMap((a, i) =>
    tabs
      .slice(i + 1)
      .flatMap((b) =>
        ['none', 'silent'].includes(getLinkState(a, b)) ? [] : { ends: [a.id, b.id] as const },
      ),
  );
  return [clusterPanel({ actors, links })];
}
