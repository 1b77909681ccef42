import * as v from 'valibot';

/** Only pages have this API, and this folder is compiled with a worker's types. */
declare const localStorage: {
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
};

const draftSchema = v.object({
  assignment: v.string(),
  starter: v.string(),
  source: v.string(),
});
const storedDraftSchema = v.pipe(v.string(), v.parseJson(), draftSchema);

/** The user's edited copy of one of an assignment's starter files. All tabs of a browser share it. */
export type Draft = Readonly<v.InferOutput<typeof draftSchema>>;

const keyPrefix = 'quorate.draft.';
const latestKeyPrefix = 'quorate.latest-starter.';
const playedKeyPrefix = 'quorate.played.';

export function readDraft(assignment: string, starter: string): Draft | null {
  return readKey(`${keyPrefix}${assignment}/${starter}`);
}

/** Returns the draft of an assignment that was stored last. This is the one that a room runs. */
export function readLatestDraft(assignment: string): Draft | null {
  return readDraft(assignment, tryStorage(() => localStorage.getItem(latestKeyPrefix + assignment)) ?? '');
}

/** Stores a draft. Returns false if storage is blocked or full, which the caller must report. */
export function writeDraft(draft: Draft): boolean {
  const key = `${keyPrefix}${draft.assignment}/${draft.starter}`;
  const write = (): void => {
    localStorage.setItem(key, JSON.stringify(draft));
    localStorage.setItem(latestKeyPrefix + draft.assignment, draft.starter);
  };
  return tryStorage(write) !== null;
}

/** Returns the compiled draft that the user last opened in the playground with the editor's Play button. */
export function readPlaygroundScript(assignment: string): string | null {
  return tryStorage(() => localStorage.getItem(playedKeyPrefix + assignment));
}

/** Stores a compiled draft for the playground. Returns false if storage is blocked or full. */
export function writePlaygroundScript(assignment: string, script: string): boolean {
  return tryStorage(() => localStorage.setItem(playedKeyPrefix + assignment, script)) !== null;
}

function readKey(key: string): Draft | null {
  const draft = v.safeParse(
    storedDraftSchema,
    tryStorage(() => localStorage.getItem(key)),
  );
  return draft.success ? draft.output : null;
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
