import * as v from 'valibot';
import { Family, type Item, plainText, SingleItem } from './format.js';
import { json, jsonList } from './json.js';

/* The user's work in the editor. All tabs of a browser share it. */

/** A draft's id is its assignment and its starter file. Only version 1.0 had several starter files. */
const formatDraftId = (assignment: string): string => `${assignment}/${assignment}`;

export const drafts = new Family({
  key: 'quorate.draft.',
  id: 'ID',
  contents: 'Code written in the editor',
  lifetime: 'site',
  work: 'code',
  codec: json(v.object({ source: v.string() })),
});

export function getDraft(assignment: string): Item<{ source: string }> {
  return drafts.at(formatDraftId(assignment));
}

export function readDraft(assignment: string): string | null {
  return getDraft(assignment).load()?.source ?? null;
}

/**
 * Returns the drafts for other versions of an assignment: a built-in assignment's former starter files, or a course's
 * other files with the same id. A course's assignment is stored as `id.hash`, so it never matches a built-in one.
 */
export function listOtherDrafts(assignment: string): { readonly version: string; readonly source: string }[] {
  const prefix = `${assignment}/`.replace(/\..*/, '.');
  return drafts
    .loadAll()
    .filter(([id]) => id.startsWith(prefix) && id !== formatDraftId(assignment))
    .map(([id, { source }]) => ({ version: id.slice(id.indexOf('/') + 1), source }));
}

const VersionSchema = v.object({ source: v.string(), savedAtMs: v.number() });
export type DraftVersion = v.InferOutput<typeof VersionSchema>;

export const draftVersions = new Family({
  key: 'quorate.versions.',
  id: 'ID',
  contents: 'Earlier versions of that code',
  lifetime: 'site',
  work: 'code',
  codec: jsonList(json(VersionSchema), 'source'),
});

/** Returns an assignment's earlier versions, newest first. */
export function getDraftVersions(assignment: string): Item<readonly DraftVersion[]> {
  return draftVersions.at(formatDraftId(assignment));
}

function defineTextPerAssignment(key: string, contents: string): Family<string> {
  return new Family({ key, id: 'ID', contents, lifetime: 'site', codec: plainText });
}

/** The last draft that was stored unedited. Its language may not be loaded. */
export const uneditedDrafts = defineTextPerAssignment('quorate.unedited.', 'The starter code of a draft');
export const downloadedDrafts = defineTextPerAssignment(
  'quorate.downloaded.',
  'A hash of the code that was last saved to a file or opened from one',
);
export const playedDrafts = defineTextPerAssignment(
  'quorate.played.',
  'The code that was last run in the playground',
);
export const shownHints = defineTextPerAssignment('quorate.hints.', 'The number of hints shown');

const ProgramSchema = v.object({ assignment: v.string(), source: v.string() });

/** Passes a draft from the editor to the page that opens its cluster. A link therefore cannot start one. */
export const startingProgram = new SingleItem({
  key: 'quorate.starting',
  area: 'sessionStorage',
  contents: 'The draft for which Run on real tabs was pressed, until its cluster opens',
  lifetime: 'site',
  codec: json(ProgramSchema),
});

const ProgramConsentSchema = v.object({
  /** The source that the user last started in the room. */
  started: v.exactOptional(v.string()),
  wasAsked: v.exactOptional(v.boolean()),
  /** What the user's nodes run when another member starts a program. */
  choice: v.exactOptional(v.picklist(['same', 'own'])),
});
export type ProgramConsent = v.InferOutput<typeof ProgramConsentSchema>;

export const programConsents = new Family({
  key: 'quorate.consent.',
  id: 'CODE',
  contents: 'The draft that the user has started in a free cluster, and whether they run other members’ code',
  lifetime: { getOwner: (code) => ['room', code] },
  codec: json(ProgramConsentSchema),
});

/** Each stage as `assignment/stage`, separated by spaces. */
export const passedStages = new SingleItem({
  key: 'quorate.passed',
  contents: 'The stages of assignments that were passed',
  lifetime: 'site',
  codec: plainText,
});

/** The courses' own assignments, most recently opened first. */
export const recentCourses = new SingleItem({
  key: 'quorate.courses',
  contents: 'The assignment files that were opened',
  lifetime: 'site',
  work: 'code',
  codec: jsonList(
    json(v.object({ key: v.string(), id: v.string(), title: v.string(), fragment: v.string() })),
    'key',
  ),
});
