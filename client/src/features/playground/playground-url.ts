import * as v from 'valibot';
import { type BranchTree, createFirstBranch } from '../../cluster/simulated/branching-simulation.js';
import {
  BranchSchema,
  decodeSavedRun,
  encodeSavedRun,
  isUnsupportedFormat,
  type SavedRun,
  TimedActionSchema,
  truncateBranch,
} from '../../cluster/simulated/saved-run.js';
import type { RunSetup } from '../../cluster/simulated/simulated-run.js';
import { playgroundSetupText } from './text.js';
import { addVersionParam } from './url-version.js';

export const defaultTabCount = 5;
export const maxTabCount = 40;

/** The character that separates the screen name from the encoded run in the URL fragment. */
const runSeparator = '~';

/**
 * Matches the part of a playground URL that selects a past point of the run. `2.5@` means halfway between the
 * third and fourth timeline events. Older links put a run number first, as in `1:2.5@`.
 */
const pastPositionPattern = /^(?:\d+:)?([\d.]+)@/;

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const StoredBranchSchema = v.object({
  id: count,
  from: v.nullable(count),
  inheritedCount: count,
  leftOut: v.nullable(TimedActionSchema),
  branch: BranchSchema,
});
/** Schema of `history.state`: all branches, the user's own node, and the encoded run in the URL that they belong to. */
const HistoryStateSchema = v.object({
  encoded: v.string(),
  shown: StoredBranchSchema,
  others: v.array(StoredBranchSchema),
  ownNode: v.optional(v.string()),
});

/** A run with its branches, and the past timeline position being viewed, if any. */
export type PlaygroundUrlState = {
  readonly setup: RunSetup;
  readonly tree: BranchTree;
  readonly past: number | null;
  /** The id of the user's own node. A shared link has none. */
  readonly ownNode: string | undefined;
};

/**
 * Parses the run in a URL fragment, and takes its other branches and the user's own node from `history.state`.
 * Returns null if the fragment has no run.
 */
export function parsePlaygroundHash(
  hash: string,
  state: unknown = null,
): PlaygroundUrlState | 'damaged' | null {
  const [, runPart = ''] = hash.split(runSeparator);
  if (runPart === '') return null;
  const [prefix = '', position] = pastPositionPattern.exec(runPart) ?? [];
  const encoded = runPart.slice(prefix.length);
  const saved = decodeSavedRun(encoded);
  if (saved === null) return 'damaged';
  // Use the stored objects and not a parsed copy, because branches share checkpoints by sharing actions.
  const isStateValid = v.is(HistoryStateSchema, state) && state.encoded === encoded;
  const tree = isStateValid ? (state as BranchTree) : { shown: createFirstBranch(saved.branch), others: [] };
  const ownNode = isStateValid ? state.ownNode : undefined;
  return { setup: saved.setup, tree, past: Number(position) >= 0 ? Number(position) : null, ownNode };
}

/** Query parameters that appear only in links of the old, unsupported format (version 1). */
const formerParams = ['exercise', 'free', 'node', 'recorded'];

/** Whether a link was made by a version of Quorate whose links this version cannot open. */
export function isIncompatibleLink(search: string, hash: string): boolean {
  const params = new URLSearchParams(search);
  // Outside a quiz, `answers` used to open the grading view.
  if (params.has('answers') && !params.has('quiz')) return true;
  if (formerParams.some((name) => params.has(name))) return true;
  const [, runPart = ''] = hash.split(runSeparator);
  return isUnsupportedFormat(runPart.replace(pastPositionPattern, ''));
}

/** Whether a link contains a run that was saved from a class, which is a discontinued feature. */
export function hasRunSavedFromClass(hash: string): boolean {
  return hash.split(runSeparator).length > 2;
}

/**
 * Writes the displayed branch to the URL. The other branches and the user's own node go into `history.state`,
 * so they survive a reload but are not part of a shared link.
 */
export function savePlaygroundToUrl({ setup, tree, past, ownNode }: PlaygroundUrlState): void {
  const encoded = encodeSavedRun({ setup, branch: tree.shown.branch });
  const [shown, ...others] = [tree.shown, ...tree.others].map((each) => ({
    ...each,
    branch: truncateBranch(each.branch),
  }));
  const [screen = ''] = location.hash.split(runSeparator);
  const hash = `${screen || '#'}${runSeparator}${formatPastPosition(past)}${encoded}`;
  const url = `${location.pathname}${addVersionParam(location.search)}${hash}`;
  history.replaceState({ encoded, shown, others, ownNode }, '', url);
}

function formatPastPosition(past: number | null): string {
  return past === null ? '' : `${Number(past.toFixed(5))}@`;
}

/** Returns a link, relative to the standalone page, that opens a run in the playground. */
export function formatPlaygroundLink(nodeCount: number, run: SavedRun, past: number | null = null): string {
  return `${addVersionParam(`?tabs=${nodeCount}`)}#cluster${runSeparator}${formatPastPosition(past)}${encodeSavedRun(run)}`;
}

/**
 * Navigates to the same page with a new query string. If the server is no longer reachable, it throws and
 * leaves the current page open.
 */
export async function navigateTo(search: string): Promise<void> {
  // In a sandboxed frame the page's origin is opaque, so a CORS request for its own URL would fail.
  if (/^https?:$/.test(window.location.protocol))
    await fetch(window.location.pathname, { method: 'HEAD', mode: 'no-cors' }).catch(() => {
      throw new Error(playgroundSetupText.peek().isGone);
    });
  window.location.assign(search);
}
