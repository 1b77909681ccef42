import * as v from 'valibot';

/** Only pages have this API, and this folder is compiled with a worker's types. */
declare const localStorage: {
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
};

const storedDraftSchema = v.pipe(v.string(), v.parseJson(), v.object({ source: v.string() }));

const draftKeyPrefix = 'quorate.draft.';
/** The second part named a starter file in version 1.0, and browsers still hold drafts under such keys. */
const formatDraftKey = (assignment: string) => `${draftKeyPrefix}${assignment}/${assignment}`;
const playedKeyPrefix = 'quorate.played.';

/** Returns the user's code for an assignment. All tabs of a browser share it. */
export function readDraft(assignment: string): string | null {
  return readSource(formatDraftKey(assignment));
}

/**
 * Returns the drafts for other versions of an assignment: a built-in assignment's former starter files, or a course's
 * other files with the same id. A course's assignment is stored as `id.hash`, so it never matches a built-in one.
 */
export function listOtherDrafts(assignment: string): { readonly version: string; readonly source: string }[] {
  const prefix = draftKeyPrefix + `${assignment}/`.replace(/\..*/, '.');
  return (tryStorage(() => Object.keys(localStorage)) ?? []).sort().flatMap((key) => {
    const source = key.startsWith(prefix) && key !== formatDraftKey(assignment) ? readSource(key) : null;
    return source === null ? [] : { version: key.slice(key.indexOf('/') + 1), source };
  });
}

function readSource(key: string): string | null {
  const draft = v.safeParse(
    storedDraftSchema,
    tryStorage(() => localStorage.getItem(key)),
  );
  return draft.success ? draft.output.source : null;
}

/** Stores a draft. Returns false if storage is blocked or full, which the caller must report. */
export function writeDraft(assignment: string, source: string): boolean {
  return (
    tryStorage(() => localStorage.setItem(formatDraftKey(assignment), JSON.stringify({ source }))) !== null
  );
}

/** Returns the compiled draft that the user last opened in the playground with the editor's Play button. */
export function readPlaygroundScript(assignment: string): string | null {
  return tryStorage(() => localStorage.getItem(playedKeyPrefix + assignment));
}

/** Stores a compiled draft for the playground. Returns false if storage is blocked or full. */
export function writePlaygroundScript(assignment: string, script: string): boolean {
  return tryStorage(() => localStorage.setItem(playedKeyPrefix + assignment, script)) !== null;
}

/**
 * Calls a function that accesses `localStorage` and returns its result, or null if the browser denies access.
 */
function tryStorage<Result>(access: () => Result): Result | null {
  try {
    return access();
  } catch (error) {
    if (error instanceof DOMException) return null;
    throw error;
  }
}
