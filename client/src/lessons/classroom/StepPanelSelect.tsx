import type { Panel } from '../../screens/feature.js';
import { getTracePanels } from '../../screens/projector/ProjectedPanel.js';
import { type Stores, useStores } from '../../stores/index.js';
import { getRoomInfo } from '../../stores/room.js';
import { type ClassLesson, hasQuestion } from './class-lesson.js';
import { classroomText } from './text.js';
import './classroom.css';

/**
 * Returns whether the teacher may replace the current step's panel. That is not allowed in a step with a
 * question, because another panel could give the answer away.
 */
function canReplacePanel({ entry, scene }: ClassLesson): boolean {
  return scene !== undefined && !hasQuestion(entry.lesson, scene);
}

/** Returns the panel that replaces the step's own on the projector and on the teacher's screen, if any. */
export function findReplacementPanel(stores: Stores, lesson: ClassLesson): Panel | undefined {
  const { room, navigation } = stores;
  const name = navigation.isProjector ? getRoomInfo(room)?.projectorPanel?.name : navigation.stepPanel.value;
  if (typeof name !== 'string' || !canReplacePanel(lesson)) return undefined;
  return getTracePanels(stores).find((panel) => panel.name === name);
}

/** Lets the teacher show another panel on the projector until the next step. */
export function StepPanelSelect({ lesson }: { readonly lesson: ClassLesson }) {
  const stores = useStores();
  const text = classroomText.value;
  if (lesson.scene === undefined) return null;
  const isEnabled = canReplacePanel(lesson);
  return (
    <label class="step-panel-select">
      {text.projectorPanel}
      <select
        class="button"
        disabled={!isEnabled}
        value={findReplacementPanel(stores, lesson)?.name ?? ''}
        onChange={({ currentTarget }) => {
          stores.navigation.stepPanel.value = currentTarget.value || null;
        }}
      >
        <option value="">{isEnabled ? text.stepPanel : text.fixedPanel}</option>
        {getTracePanels(stores).map(({ name, label }) => (
          <option key={name} value={name}>
            {label(stores)}
          </option>
        ))}
      </select>
    </label>
  );
}
