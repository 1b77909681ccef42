import { listStages, type Stage } from '@quorate/shared/assignments';
import { readDraft } from '../../browser/drafts.js';
import { Menu } from '../../ui/Menu.js';
import { formatRoute } from '../../ui/platform/routes.js';
import { listRecentCourses } from '../course.js';
import { hasPassed } from '../progress.js';
import { editorText } from '../text.js';
import { assignments, type Workspace } from '../workspace.js';
import './panes.css';

/** The assignment's title, and the menus that open another assignment or stage. */
export function AssignmentHeading({ workspace }: { readonly workspace: Workspace }) {
  const text = editorText.value;
  const all = assignments.value;
  const current = workspace.assignment.value;
  const courses = listRecentCourses();
  return (
    <div class="buttons assignment-heading">
      <h1>{current.title}</h1>
      <Menu
        title={`${workspace.course === null ? text.place(all.findIndex(({ id }) => id === current.id) + 1, all.length) : text.course.label} ▾`}
      >
        {all.map((assignment, i) => (
          <a
            key={assignment.id}
            class="button"
            href={formatRoute('editor', { assignment: assignment.id })}
            aria-current={assignment === current}
          >
            {i + 1}. {assignment.title}{' '}
            <Progress assignment={assignment.id} stages={listStages(assignment)} />
          </a>
        ))}
        {courses.length > 0 && <hr />}
        {courses.map(({ key, id, title, fragment }, i) => (
          <a
            key={key}
            class="button"
            href={formatRoute('editor', {}) + fragment}
            aria-current={key === current.id}
          >
            {title}{' '}
            {courses.findIndex((each) => each.id === id) < i && (
              <span class="assignment-progress">{text.course.otherVersion}</span>
            )}
          </a>
        ))}
      </Menu>
      {current.stages !== undefined && workspace.origin.value === 'draft' && (
        <Menu
          title={`${text.stage(current.stages.indexOf(workspace.stage.value) + 1, workspace.stage.value.title)} ▾`}
        >
          {current.stages.map((stage, i) => (
            <a
              key={stage.id}
              class="button"
              href={workspace.formatUrl({ stage: stage.id })}
              aria-current={stage === workspace.stage.value}
            >
              {text.stage(i + 1, stage.title)}{' '}
              {hasPassed(current.id, stage.id) && <Progress assignment={current.id} stages={[stage]} />}
            </a>
          ))}
        </Menu>
      )}
    </div>
  );
}

function Progress({
  assignment,
  stages,
}: {
  readonly assignment: string;
  readonly stages: readonly Stage[];
}) {
  const text = editorText.value;
  const passed = stages.filter(({ id }) => hasPassed(assignment, id)).length;
  if (passed === stages.length) return <span class="assignment-progress passed">✓ {text.passed}</span>;
  if (passed > 0) return <span class="assignment-progress">{text.partlyPassed(passed, stages.length)}</span>;
  return readDraft(assignment) !== null ? <span class="assignment-progress">{text.started}</span> : null;
}
