import type { ComponentChildren } from 'preact';
import { isRunActive } from '../../cluster/cluster.js';
import { ActionButton } from '../../screens/actions/action.js';
import { openTabs } from '../../screens/lobby/open-tabs.js';
import { type Stores, useStores } from '../../stores/index.js';
import { canManageRoom, getTabs } from '../../stores/room.js';
import { scrollIntoView } from '../common/scroll-into-view.js';
import {
  createBecomeByzantineAction,
  createRepeatAction,
  createRerunAction,
  formatNodeNames,
  isTeaching,
  isTeachingTabLost,
  latestTeachingSession,
} from './actions.js';
import {
  type ClassLesson,
  countMissingTabs,
  findAbsentNodes,
  findPendingNodes,
  findTabsToInviteBack,
  getCurrentTask,
  isLastStep,
} from './class-lesson.js';
import { classroomText } from './text.js';
import './classroom.css';

type Props = { readonly lesson: ClassLesson };

/**
 * Prompts specific students to do the current step's task, such as closing their tab, until they have done
 * it.
 */
export function TaskPrompt({ lesson }: Props) {
  const stores = useStores();
  const { cluster, roster, navigation } = stores;
  const text = classroomText.value;
  const task = getCurrentTask(lesson);
  if (task === undefined || lesson.isSimulated === true) return null;
  // The teacher's Next button does the task for a teacher's own node.
  const nodes = findPendingNodes(cluster, task).filter(
    (id) => lesson.group !== undefined || (id !== lesson.by && !roster.tab(id)?.host),
  );
  if (nodes.length === 0) return null;
  const own = navigation.isProjector ? undefined : nodes.find((id) => id === roster.self?.id);
  const closed = findAbsentNodes(cluster, nodes);
  // A node that the teacher crashed for its student has an open tab, so there is nothing to reopen.
  const addressed = task.action === 'reopenTab' ? closed : nodes;
  if (addressed.length === 0) return null;
  const names = formatNodeNames(stores, addressed);
  return (
    <section
      class={`task-prompt ${own === undefined ? '' : 'own-task'}`}
      role="status"
      ref={own === undefined ? null : scrollIntoView}
    >
      <p>{text.tasks[task.action](names, addressed.length)}</p>
      {own !== undefined && task.action === 'closeTab' && <small>{text.howToReturn}</small>}
      {task.action === 'reopenTab' && <small>{text.howToReopen}</small>}
      {task.action === 'reopenTab' && !navigation.isProjector && (
        <ActionButton
          action={createRerunAction(lesson, () => text.continueWithout(names), {
            step: lesson.scenes.length + 1,
          })}
        />
      )}
      {own !== undefined && task.action === 'becomeByzantine' && (
        <ActionButton action={createBecomeByzantineAction(own, task.strategy)} />
      )}
    </section>
  );
}

/** Shows why the lesson cannot continue. The teacher also sees warnings, and buttons that fix the problem. */
export function LessonNotices({ lesson }: Props) {
  const stores = useStores();
  const { cluster, room, navigation } = stores;
  const text = classroomText.value;
  const { entry, status, isSimulated } = lesson;
  const isTeacher = canManageRoom(room) && !navigation.isProjector;
  const missingTabs =
    isSimulated === true || isRunActive(cluster) ? 0 : countMissingTabs(cluster, entry.lesson);
  if (status === 'interrupted')
    return <Notice text={`${text.interrupted} ${describeDisturbance(stores, lesson)}`} />;
  if (lesson.group !== undefined) return navigation.isProjector ? null : <InviteBack lesson={lesson} />;
  if (missingTabs > 0 && !isLastStep(lesson))
    return (
      <Notice text={text.missingTabs(entry.lesson.nodeCount, missingTabs)}>
        {isTeacher && <ActionButton action={openTabs(missingTabs)} />}
        {isTeacher && (
          <ActionButton action={createRerunAction(lesson, () => text.simulate, { isSimulated: true })} />
        )}
      </Notice>
    );
  return isTeacher ? <TeacherNotice lesson={lesson} /> : null;
}

/** Reminds a group, which has no projector, of the members who closed their tabs for an earlier step. */
function InviteBack({ lesson }: Props) {
  const stores = useStores();
  const absent = findTabsToInviteBack(stores.cluster, lesson);
  if (absent.length === 0) return null;
  return <p role="status">{classroomText.value.mayReturn(formatNodeNames(stores, absent))}</p>;
}

function TeacherNotice({ lesson }: Props) {
  const stores = useStores();
  const text = classroomText.value;
  const disturbance = describeDisturbance(stores, lesson);
  const teacher = getTabs(stores.room).find(({ id }) => id === lesson.by)?.name ?? '';
  if (isTeachingTabLost(stores, lesson)) return isLastStep(lesson) ? null : <Notice text={text.scriptLost} />;
  if (!isTeaching(stores, lesson)) return <p class="muted">{text.taughtBy(teacher)}</p>;
  if (disturbance === '') return null;
  return (
    <Notice text={`${disturbance} ${text.mayDiffer}`}>
      <ActionButton action={createRepeatAction(lesson)} />
    </Notice>
  );
}

/**
 * Returns a message that names the voters that crashed or stopped responding unexpectedly. It is empty except
 * in the tab that runs the lesson's script.
 */
function describeDisturbance(stores: Stores, lesson: ClassLesson): string {
  const nodes = isTeaching(stores, lesson) ? (latestTeachingSession.value?.disturbedNodes ?? []) : [];
  return nodes.length === 0 ? '' : classroomText.value.disturbed(formatNodeNames(stores, nodes));
}

function Notice(props: { readonly text: string; readonly children?: ComponentChildren }) {
  return (
    <section class="lesson-notice">
      <p role="status">{props.text}</p>
      {props.children}
    </section>
  );
}
