import type { CourseItem } from '../../activities/progress.js';
import { formatRoute } from '../../ui/platform/routes.js';
import { topBarText } from '../../workbench/frame/text.js';
import { findNextItem } from './course-items.js';

/** The link to the next lesson, summary, lab or quiz. At the end of the course, it leads to the table of contents. */
export function NextLink({ after }: { readonly after: CourseItem }) {
  const { url, label } = findNextItem(after) ?? {
    url: formatRoute('contents', {}),
    label: topBarText.value.allLessons,
  };
  return (
    <a class="button main" href={url}>
      {label}
    </a>
  );
}
