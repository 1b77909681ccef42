import type { Starter } from '@quorate/shared/assignments';
import { readDraft } from '../../../browser/drafts.js';
import { Menu } from '../../../ui/Menu.js';
import { formatEditorUrl } from '../../../ui/platform/page-urls.js';
import { hasPassed } from '../progress.js';
import { editorText } from '../text/index.js';
import { assignments, type Workspace } from '../workspace.js';
import './panes.css';

/** The assignment's title, and the menus that open another assignment or starter. */
export function AssignmentHeading({ workspace }: { readonly workspace: Workspace }) {
  const text = editorText.value;
  const all = assignments.value;
  const current = workspace.assignment.value;
  return (
    <div class="buttons assignment-heading">
      <h1>{current.title}</h1>
      <Menu title={`${text.place(all.indexOf(current) + 1, all.length)} ▾`}>
        {all.map(({ id, title, starters }, i) => (
          <a
            key={id}
            class="button"
            href={formatEditorUrl({ assignment: id })}
            aria-current={id === current.id}
          >
            {i + 1}. {title} <Progress assignment={id} starters={starters} />
          </a>
        ))}
      </Menu>
      {current.starters.length > 1 && workspace.origin.value === 'draft' && (
        <Menu title={`${workspace.starter.value.title} ▾`}>
          {current.starters.map((starter) => (
            <a
              key={starter.id}
              class="button"
              href={formatEditorUrl({ assignment: current.id, starter: starter.id })}
              aria-current={starter === workspace.starter.value}
            >
              {starter.title} <Progress assignment={current.id} starters={[starter]} />
            </a>
          ))}
        </Menu>
      )}
    </div>
  );
}

function Progress({
  assignment,
  starters,
}: {
  readonly assignment: string;
  readonly starters: readonly Starter[];
}) {
  const text = editorText.value;
  const passed = starters.filter(({ id }) => hasPassed(assignment, id)).length;
  if (passed === starters.length) return <span class="assignment-progress passed">✓ {text.passed}</span>;
  if (passed > 0)
    return <span class="assignment-progress">{text.partlyPassed(passed, starters.length)}</span>;
  return starters.some(({ id }) => readDraft(assignment, id) !== null) ? (
    <span class="assignment-progress">{text.started}</span>
  ) : null;
}
