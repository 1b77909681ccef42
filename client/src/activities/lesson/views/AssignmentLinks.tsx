import { formatRoute } from '../../../ui/platform/routes.js';
import { hasSolutions } from '../../../ui/platform/solutions.js';
import type { CourseEntry } from '../lesson.js';
import { playerText } from '../text.js';
import './lesson-page.css';

/** Links a lesson's conclusion to the related programming assignment and its reference solution, if there is one. */
export function AssignmentLinks({ entry }: { readonly entry: CourseEntry }) {
  const text = playerText.value;
  const { assignment } = entry;
  if (assignment === undefined) return null;
  return (
    <>
      {hasSolutions() && (
        <>
          {' · '}
          <a class="code-link" href={formatRoute('editor', { assignment, view: 'reference' })}>
            {text.readReference(`${assignment}.ts`)}
          </a>
        </>
      )}
      {' · '}
      <a class="code-link" href={formatRoute('editor', { assignment })}>
        {text.writeIt}
      </a>
    </>
  );
}
