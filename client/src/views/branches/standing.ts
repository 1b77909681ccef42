import type { Moment, Story } from '../../story/index.js';
import { isolated, runStrings } from '../../strings/index.js';
import type { BranchApp } from '../app.js';
import { written } from '../cover/written.js';
import type { Screen } from '../screen.js';
import { screenOf } from '../screens.js';
import { momentText } from '../stage/Moments.js';
import { type Difference, firstDifference, type Step, type Way } from './difference.js';
import { nameOf } from './say-done.js';

/**
 * How a branch differs from its parent. `position` is the timeline position of the first difference, or null
 * if there is none.
 */
export type Standing = { readonly said: string; readonly place: number | null };

/** Compares the displayed branch with its parent. Returns null if the branch has no changes yet. */
export function standingOf(screen: Screen): Standing | null {
  const { lab } = screen.app;
  const branches = lab?.exercise === null ? lab.branches.value : [];
  const shown = branches.find(({ isShown }) => isShown);
  const left = branches.find(({ id }) => id === shown?.from);
  if (shown?.app == null || shown.change === null || left === undefined) return null;
  const text = runStrings.value.branches.against;
  const name = isolated(nameOf(screen, left));
  if (left.app === null) return { said: text.notPlayed(name), place: null };
  const [here, there] = [shown.app.status.value, left.app.status.value];
  if (here.run !== there.run || here.protocol !== there.protocol)
    return { said: text.otherRun(name), place: null };
  // The parent's view state needs one frame to catch up with its trace.
  if (screenOf(left.app).store.now.value.run !== there.run) return null;
  const difference = firstDifference(wayOf(shown.app), wayOf(left.app));
  if (difference === null) return { said: text.same(name), place: null };
  return { said: `${text.first(name)} ${say(difference)}`, place: difference.place };
}

function say(difference: Difference): string {
  const text = runStrings.value.branches.against;
  const said = (step: Step): string => isolated(step.said ?? text.aWord);
  switch (difference.kind) {
    case 'other':
      return text.other(said(difference.here), said(difference.there));
    case 'only-here':
      return text.onlyHere(said(difference.here));
    case 'beyond':
      return text.beyond(said(difference.here));
    case 'only-there':
      return text.onlyThere(said(difference.there));
  }
}

function wayOf(app: BranchApp): Way {
  const screen = screenOf(app);
  const { story, clock } = screen.store.now.value;
  // Compare branches in simulation time, because the page's clock keeps running while a slow machine or
  // hidden tab delays the simulation.
  const paces = clock.segments.map(({ localMs, rate }) => ({ fromMs: app.momentAt(localMs), rate }));
  const labMsAt = (wallMs: number): number => {
    const untilMs = app.momentAt(wallMs);
    const spans = paces.map(
      ({ fromMs, rate }, i) =>
        rate * Math.max(0, Math.min(untilMs, paces[i + 1]?.fromMs ?? untilMs) - fromMs),
    );
    return spans.reduce((sum, ms) => sum + ms, 0);
  };
  const steps = story.moments.flatMap((moment, place) => {
    const labMs = labMsAt(moment.seenMs);
    return partsOf(screen, story, moment).map((said) => ({ said, place, labMs }));
  });
  return { steps, nowMs: labMsAt(Number.POSITIVE_INFINITY) };
}

/**
 * Expands a merged timeline event into one description per command, because any of them may be the first
 * difference.
 */
function partsOf(screen: Screen, story: Story, moment: Moment): readonly (string | null)[] {
  const text = runStrings.value.branches.against;
  const row = (count: number, last: readonly string[]) => [
    ...Array<null>(count - last.length).fill(null),
    ...last,
  ];
  if (moment.kind === 'said') return row(moment.count, [text.said(written(moment.text))]);
  if (moment.kind !== 'decided') return [momentText(screen, moment)];
  const words = [...story.decided.values()];
  const known = words.slice(0, words.indexOf(moment.word) + 1).slice(-moment.count);
  return row(
    moment.count,
    known.map((word) => text.decided(written(word.text))),
  );
}
