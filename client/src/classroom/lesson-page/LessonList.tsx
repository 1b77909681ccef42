import { ActionButton } from '../../workbench/actions/action.js';
import { useCluster } from '../../workbench/stores/index.js';
import { listUnits } from '../curriculum.js';
import { chooseLesson, createStartAction } from '../lesson/actions.js';
import { countMissingTabs } from '../lesson/class-lesson.js';
import { classroomText } from '../lesson/text.js';
import { showPlan } from '../plans/actions.js';
import './lesson-list.css';
import '../lobby/lobby.css';

/** The dialog in which the teacher picks a lesson. */
export function LessonList() {
  const cluster = useCluster();
  const text = classroomText.value;
  return (
    <div class="teach-list">
      <div class="buttons">
        <h2 class="space">{text.listTitle}</h2>
        <ActionButton action={showPlan} />
      </div>
      <p class="muted">{text.listIntro}</p>
      <div class="teach-units">
        {listUnits().map((unit) => (
          <section key={unit.title}>
            <h3>{unit.title}</h3>
            {unit.lessons.map((entry) => {
              const { title, summary } = entry.lesson.text.value;
              return (
                <ActionButton
                  key={entry.id}
                  action={{ ...createStartAction(entry, () => title), title: () => summary }}
                >
                  <span>{title}</span>{' '}
                  {countMissingTabs(cluster, entry.lesson) > 0 && (
                    <small>{text.tabCount(entry.lesson.nodeCount)}</small>
                  )}{' '}
                  <small class="teach-summary">{summary}</small>
                </ActionButton>
              );
            })}
          </section>
        ))}
      </div>
    </div>
  );
}

/** The lobby's card that opens the list of lessons. */
export function TeachCard() {
  const text = classroomText.value;
  return (
    <section class="panel start-card" aria-label={text.cardTitle}>
      <h2>{text.cardTitle}</h2>
      <p class="muted">{text.cardIntro}</p>
      <ActionButton action={chooseLesson} />
    </section>
  );
}
