import type { CourseItem } from '../../activities/progress.js';
import type { ButtonKind } from '../../ui/Button.js';
import { formatRoute } from '../../ui/platform/routes.js';
import { topBarText } from '../../workbench/frame/text.js';
import { findNextItem, listAssignmentsAfter } from './course-items.js';
import { contentsText } from './text.js';

type Props = { readonly after: CourseItem; readonly kind?: ButtonKind };

/**
 * The link to the next lesson, summary, lab or quiz. At the end of the course, it leads to the table of contents. At the
 * end of a unit, links to its assignments follow. Next does not pass through them, because not every learner programs.
 */
export function NextLink({ after, kind = 'main' }: Props) {
  const { url, label } = findNextItem(after) ?? {
    url: formatRoute('contents', {}),
    label: topBarText.value.allLessons,
  };
  return (
    <>
      <a class={`button ${kind}`} href={url}>
        {label}
      </a>
      {listAssignmentsAfter(after).map((assignment) => (
        <a key={assignment.url} class="button" href={assignment.url}>
          {contentsText.value.next.assignment(assignment.title)}
        </a>
      ))}
    </>
  );
}
