import type { ComponentChildren } from 'preact';
import { useErrorBoundary, useMemo, useState } from 'preact/hooks';
import type { LessonInfo } from '../../api/types.js';
import { withoutControl } from '../../cluster/cluster.js';
import { ActionButton } from '../../screens/actions/action.js';
import { Legend } from '../../screens/cluster/diagram/Legend.js';
import { formatRoomCode, useInvite } from '../../screens/lobby/invite/invite.js';
import { StoresProvider, useStores } from '../../stores/index.js';
import { getCurrentGroup, getRoomInfo, getRoomLesson, isStudyGroup, isTeacher } from '../../stores/room.js';
import { groupText } from '../../stores/text.js';
import type { Scene } from '../lesson.js';
import { SceneView } from '../player/SceneView.js';
import { LessonHeading, StepBody, useStepText } from '../player/StepView.js';
import { playerText } from '../player/text.js';
import { createRequestAction, formatNodeNames, leaveLessonAction } from './actions.js';
import {
  type ClassLesson,
  findAssignedLesson,
  findTabsToInviteBack,
  isLastStep,
  isPollOpen,
  resolveClassLesson,
} from './class-lesson.js';
import { LessonButtons } from './LessonButtons.js';
import { LessonCluster } from './LessonCluster.js';
import { LessonNotices, TaskPrompt } from './LessonNotices.js';
import { LessonPoll, LessonPollResult } from './LessonPoll.js';
import { OwnNodeHint } from './OwnNodeHint.js';
import { SettingUp } from './SettingUp.js';
import { findReplacementPanel } from './StepPanelSelect.js';
import { classroomText } from './text.js';
import '../player/lesson-page.css';
import './classroom.css';

type Props = { readonly lesson: ClassLesson };

/** The page that every tab of a room shows during a lesson. */
export function ClassroomPage() {
  const { room, navigation } = useStores();
  const info = getRoomInfo(room);
  const lesson = resolveClassLesson(info);
  const assigned = findAssignedLesson(info);
  const Page = navigation.isProjector ? ProjectorLesson : TabLesson;
  if (assigned !== undefined && info?.lesson === null) return <SettingUp entry={assigned} isRunning />;
  if (lesson === null) return <UnknownLesson />;
  return (
    <MalformedStepBoundary>
      <LessonCluster lesson={lesson} Page={Page} />
    </MalformedStepBoundary>
  );
}

/**
 * An error boundary that shows `UnknownLesson` if rendering a step throws, because another tab has
 * published malformed data.
 */
function MalformedStepBoundary({ children }: { readonly children: ComponentChildren }) {
  const published = getRoomLesson(useStores().room);
  const [failed, setFailed] = useState<LessonInfo | null>(null);
  useErrorBoundary((error: unknown) => {
    console.warn('The lesson’s step could not be displayed:', error);
    setFailed(published);
  });
  return failed === published ? <UnknownLesson /> : children;
}

function UnknownLesson() {
  const isGroup = getRoomLesson(useStores().room)?.group !== undefined;
  return (
    <main class="home">
      <p class="intro" role="alert">
        {classroomText.value.unknown}
      </p>
      <div>
        <ActionButton
          action={
            isGroup ? createRequestAction({ step: 1 }, () => classroomText.value.restart) : leaveLessonAction
          }
        />
      </div>
    </main>
  );
}

/** Shows the lesson on a laptop or phone, with controls for the teacher or the group, and poll choices for a student. */
function TabLesson({ lesson }: Props) {
  const { room } = useStores();
  const group = getCurrentGroup(room);
  const groupName = group === null || isStudyGroup(room) ? undefined : groupText.value.name(group.number);
  const { entry, scenes, scene } = lesson;
  const isWatching = !isTeacher(room) && scene !== undefined && !isPollOpen(lesson) && !isLastStep(lesson);
  return (
    <main class="lesson">
      <div class="panel lesson-text">
        <LessonHeading entry={entry} step={scenes.length} groupName={groupName} />
        {lesson.isSimulated === true && <p class="muted">{classroomText.value.isSimulated}</p>}
        <LessonNotices lesson={lesson} />
        <TaskPrompt lesson={lesson} />
        <div class="lesson-step" aria-live="polite">
          <LessonPollResult lesson={lesson} />
          {scene !== undefined && <StepExplanation lesson={lesson} scene={scene} />}
          <LessonPoll lesson={lesson} />
          {isWatching && <OwnNodeHint lesson={lesson} />}
        </div>
        {(isTeacher(room) || lesson.group !== undefined) && (
          <div class="lesson-buttons">
            <LessonButtons lesson={lesson} />
          </div>
        )}
      </div>
      <ClassScene lesson={lesson}>
        {isLastStep(lesson) ? <ConclusionFooter lesson={lesson} /> : undefined}
      </ClassScene>
    </main>
  );
}

/** The lesson in the projector view. The text spans the whole width, so that it can be large. */
function ProjectorLesson({ lesson }: Props) {
  const stores = useStores();
  const invite = useInvite();
  const absent = findTabsToInviteBack(stores.cluster, lesson);
  const { entry, scenes, scene } = lesson;
  const { steps, text } = entry.lesson;
  return (
    <main class="projected-lesson" inert>
      <header>
        <h1>{text.value.title}</h1>
        {scene !== undefined && <p>{playerText.value.step(scenes.length, Object.keys(steps).length)}</p>}
        {lesson.isSimulated === true && <strong>{classroomText.value.simulated}</strong>}
        <span class="space" />
        <p>
          {absent.length > 0 && (
            <strong>{classroomText.value.inviteBack(formatNodeNames(stores, absent))} </strong>
          )}
          {invite.address} <strong>{formatRoomCode(invite.code)}</strong>
        </p>
      </header>
      {scene !== undefined && <StepExplanation lesson={lesson} scene={scene} />}
      <ClassScene lesson={lesson} />
      {scene !== undefined && <Legend isBrief />}
      <LessonPollResult lesson={lesson} />
      <LessonPoll lesson={lesson} />
      <TaskPrompt lesson={lesson} />
      <LessonNotices lesson={lesson} />
    </main>
  );
}

function StepExplanation({ lesson, scene }: Props & { readonly scene: Scene }) {
  return <StepBody text={useStepText(lesson.entry.lesson)(scene)} />;
}

/** Shows the cluster, or the invitation until the lesson has reached its first step. */
function ClassScene({ lesson, children }: Props & { readonly children?: ComponentChildren }) {
  const stores = useStores();
  // An action in the inspector would make the lesson's text untrue, so the scene can only observe.
  const observing = useMemo(() => ({ ...stores, cluster: withoutControl(stores.cluster) }), [stores]);
  const { entry, scene, status } = lesson;
  if (scene === undefined) return <SettingUp entry={entry} isRunning={status === 'running'} />;
  const panel = entry.lesson.steps[scene.step]?.panel;
  return (
    <StoresProvider stores={observing}>
      <SceneView
        lesson={entry.lesson}
        scene={scene}
        isRunning={status === 'running'}
        isPanelFirst={isPollOpen(lesson) && (panel === 'nodes' || panel === 'mergedLog')}
        panel={findReplacementPanel(stores, lesson)?.Content}
      >
        {children}
      </SceneView>
    </StoresProvider>
  );
}

/** Cites the lesson's source, and links to the playground in the lesson's final state. */
function ConclusionFooter({ lesson: { entry } }: Props) {
  return (
    <>
      <p class="muted">{entry.lesson.text.value.source}</p>
      {/* The link opens a new tab, so that this one stays in the room. */}
      <a
        class="button"
        href={`playground/?lesson=${entry.id}&open=playground`}
        target="_blank"
        rel="noopener"
      >
        {playerText.value.tryIt}
      </a>
    </>
  );
}
