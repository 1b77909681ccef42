import { formatEditorUrl } from '../../ui/platform/page-urls.js';
import { hasSolutions } from '../../ui/platform/solutions.js';
import { type CourseEntry, units } from '../curriculum.js';
import { playerText } from './text.js';
import './lesson-page.css';

/** Links a lesson's conclusion to the related programming assignment and its reference solution, if there is one. */
export function AssignmentLinks({ entry }: { readonly entry: CourseEntry }) {
  const text = playerText.value;
  const assignment = units[entry.unit].assignments?.[entry.id];
  if (assignment === undefined) return null;
  return (
    <>
      {hasSolutions() && (
        <>
          {' · '}
          <a class="code-link" href={formatEditorUrl({ assignment, view: 'reference' })}>
            {text.readReference(`${assignment}.ts`)}
          </a>
        </>
      )}
      {' · '}
      <a class="code-link" href={formatEditorUrl({ assignment })}>
        {text.writeIt}
      </a>
    </>
  );
}
