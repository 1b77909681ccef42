import { useMemo, useState } from 'preact/hooks';
import type { CourseEntry, Scene } from '../../activities/lesson/lesson.js';
import { getStepSource } from '../../activities/lesson/step-figure.js';
import { playerText } from '../../activities/lesson/text.js';
import { type Snapshot, useSnapshot } from '../../activities/lesson/use-snapshot.js';
import { SceneView } from '../../activities/lesson/views/SceneView.js';
import { useStepText } from '../../activities/lesson/views/StepView.js';
import { isTabResponding } from '../../api/availability.js';
import { getLinkState } from '../../cluster/state/membership/member.js';
import { FigureView } from '../../figure/FigureView.js';
import type { Figure } from '../../figure/figure.js';
import { cluster as clusterPanel } from '../../figure/parts/cluster.js';
import { type Stores, useStores } from '../../workbench/stores/index.js';
import { type ClassLesson, getShownLesson, isReviewing } from '../lesson/class-lesson.js';
import { classroomText } from '../lesson/text.js';
import { type ClassExperiment, useSimulatedStep } from './use-simulations.js';
import '../../activities/lesson/views/scene.css';
import { QrCode } from '../../ui/QrCode.js';
import { useInvite } from '../lobby/invite/invite.js';
import { lobbyText } from '../lobby/text.js';
import './classroom.css';

type Props = ClassExperiment & { readonly lesson: ClassLesson };

/** Shows the displayed step's figure, or the invitation until the lesson has reached its first step. */
export function ClassScene(props: Props) {
  const { entry, scene, status } = getShownLesson(props.lesson);
  const [initialStep] = useState(scene?.step);
  if (scene === undefined) return <SettingUp entry={entry} isRunning={status === 'running'} />;
  return <StepScene key={entry.id} {...props} scene={scene} isLate={scene.step === initialStep} />;
}

type StepProps = Props & {
  readonly scene: Scene;
  /** Whether this page was opened after the lesson had reached the step. */
  readonly isLate: boolean;
};

function StepScene({ lesson, scene, experiment, controls, isLate }: StepProps) {
  const stores = useStores();
  const text = playerText.value;
  const { entry, scenes, status, replayTo } = getShownLesson(lesson);
  const isStalled = replayTo !== undefined || status === 'interrupted';
  const isRunning = status === 'running' && !isStalled;
  const isPast = isReviewing(lesson);
  const live = isStalled ? null : getStepSource(stores, entry.lesson, scene, isRunning);

  const history = useMemo(() => new Map<string, Snapshot>(), []);
  const recorded = history.get(scene.step);
  const kept = isPast && recorded?.key === live?.key ? recorded : undefined;
  // Whatever made a replay necessary, such as a voter's reload, may have left the old run contradicting the text.
  const isLiveRunUnfit = isPast || (replayTo !== undefined && lesson.isSimulated !== true);
  const simulated = useSimulatedStep(entry, isLiveRunUnfit && kept === undefined ? scenes : null);
  const source = isLiveRunUnfit ? simulated : live;
  const snapshot = useSnapshot(kept ?? source);
  const isLive = snapshot?.stores === stores;
  const isCurrent = isLive && !isPast && !isRunning && snapshot.key === live?.key;
  const isCatchingUp = isCurrent && lacksVoter(snapshot);
  // A step's text describes the nodes before its task, so a snapshot from after a student's crash does not count.
  const isAfterTask = scene.task?.nodes.some((id) =>
    scene.task?.action === 'closeTab'
      ? snapshot?.run.isUp(id) === false
      : recorded?.key === live?.key && recorded?.run.isUp(id) !== snapshot?.run.isUp(id),
  );
  if (isCurrent && !isCatchingUp && isAfterTask !== true) history.set(scene.step, snapshot);
  // A late page fetches the trace in parts, so its last snapshot before the task may be from long before the step.
  if (isCurrent && isLate && isAfterTask === true && scene.task?.action === 'closeTab')
    history.delete(scene.step);

  const { headline, question } = useStepText(entry.lesson)(scene);
  const isSimulated = lesson.isSimulated === true || experiment !== null || (snapshot !== null && !isLive);
  return (
    <SceneView
      headline={isRunning ? (question ?? text.running) : headline}
      figure={snapshot}
      controls={controls}
      experiment={experiment}
      note={
        isSimulated
          ? classroomText.value[experiment === null ? 'simulated' : 'simulatedTrial']
          : isCatchingUp
            ? text.catchingUp
            : undefined
      }
      isBusy={isCatchingUp || (isLiveRunUnfit && (kept ?? simulated) === null)}
    />
  );
}

/** Returns whether a running voter's trace is still missing, as it is when a page opens during a lesson. */
function lacksVoter({ stores, run }: Snapshot): boolean {
  return run.voters.some((node) => stores.roster.isUp(node) && !run.view.nodes.has(node));
}

/** Stands in for a lesson's first figure: a QR code for joining the room, and then the nodes while they start. */
function SettingUp({ entry, isRunning }: { readonly entry: CourseEntry; readonly isRunning: boolean }) {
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
      <QrCode text={invite.link} />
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
