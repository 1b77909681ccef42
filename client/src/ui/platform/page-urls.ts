/** Whether this page is the single file that works without a server. */
export const isOfflineFile = import.meta.env.MODE === 'file';

/** The URL of the lessons and the playground, relative to the editor. Append a query string to it. */
export const standalonePageUrl = isOfflineFile ? '' : '../playground/';

export type EditorRoute = {
  readonly assignment?: string;
  readonly stage?: string;
  /** Shows the reference solution instead of the user's draft. */
  readonly view?: 'reference';
};

/** Returns a URL of the editor, relative to the editor itself or to the standalone page. */
export function formatEditorUrl(route: EditorRoute = {}): string {
  // The offline file shows the editor if its URL has an `assignment` parameter.
  if (isOfflineFile) return `?${new URLSearchParams({ assignment: '', ...route })}`;
  const query = String(new URLSearchParams(route));
  return query === '' ? '../editor/' : `../editor/?${query}`;
}
