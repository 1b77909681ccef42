import { formatRoute } from '../../ui/platform/routes.js';
import { topBarText } from './text.js';

/** The link from every screen of the standalone page back to its table of contents. */
export function ContentsLink() {
  return (
    <a class="button quiet" href={formatRoute('contents', {})}>
      <span aria-hidden="true">←</span> {topBarText.value.allLessons}
    </a>
  );
}

/** The link from the standalone page to the editor. */
export function EditorLink() {
  return (
    <a class="button quiet" href={formatRoute('editor', {})}>
      {topBarText.value.writeProtocol}
    </a>
  );
}
