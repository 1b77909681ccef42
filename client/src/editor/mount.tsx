import { loadEngineBytes } from '../browser/sandbox-engine.js';
import { loadFonts, mountPage } from '../ui/mount-page.js';
import { onFileDropped } from '../ui/platform/file-drop.js';
import type { Route } from '../ui/platform/routes.js';
import { language, preloadNextLanguage, restoreLanguage } from '../ui/text/language.js';
import { loadCourse } from './course.js';
import { EditorPage } from './views/EditorPage.js';
import { Workspace } from './workspace.js';

/**
 * Renders the editor for the page's URL. Switching to another assignment, stage or replay reloads the page.
 */
export async function mountEditor(route: Route<'editor'>, element: Element): Promise<void> {
  addEventListener('hashchange', () => location.reload());
  await restoreLanguage();
  const workspace = new Workspace(route, location.hash, await loadCourse(location.hash));
  const { draft } = workspace;
  await workspace.translate();
  for (const event of ['storage', 'pageshow']) addEventListener(event, () => draft.reload());
  addEventListener('beforeunload', (event) => {
    if (!draft.isSaved.value) event.preventDefault();
  });
  onFileDropped((file) => void workspace.importFile(file));
  language.subscribe(() => void workspace.translate());
  loadFonts();
  mountPage(<EditorPage workspace={workspace} />, element);
  // The user may first need these after the server has stopped.
  Promise.all([loadEngineBytes(), preloadNextLanguage()]).catch((cause: unknown) =>
    console.warn('Some parts of the page could not be loaded:', cause),
  );
}
