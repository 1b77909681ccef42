/** One event in the history of a branch. */
export type Step = {
  /** The event's text. Null for one of several merged commands whose text is no longer known. */
  readonly said: string | null;
  /** The event's position on the branch's timeline. */
  readonly place: number;
  readonly labMs: number;
};

/** The events of a branch and the cluster time that it has reached. */
export type Way = { readonly steps: readonly Step[]; readonly nowMs: number };

/** The first difference between two branches. `position` is on the timeline of the branch called `here`. */
export type Difference = { readonly place: number } & (
  | { readonly kind: 'other'; readonly here: Step; readonly there: Step }
  /**
   * `beyond` means that the other branch has not run this far, so the same event might still happen there.
   */
  | { readonly kind: 'only-here' | 'beyond'; readonly here: Step }
  | { readonly kind: 'only-there'; readonly there: Step }
);

/**
 * Returns the first event that differs between two branches, or null if they agree up to the current time of
 * `here`.
 */
export function firstDifference(here: Way, there: Way): Difference | null {
  const other = here.steps.findIndex((step, i) => !isAlike(step, there.steps[i]));
  const at = other < 0 ? here.steps.length : other;
  const [one, another] = [here.steps[at], there.steps[at]];
  if (one !== undefined) {
    const { place } = one;
    if (another !== undefined) return { kind: 'other', place, here: one, there: another };
    return { kind: one.labMs <= there.nowMs ? 'only-here' : 'beyond', place, here: one };
  }
  if (another === undefined || another.labMs > here.nowMs) return null;
  const { place, labMs } = here.steps.at(-1) ?? { place: 0, labMs: 0 };
  const share = Math.max(0, another.labMs - labMs) / Math.max(1, here.nowMs - labMs);
  return { kind: 'only-there', place: place + share, there: another };
}

function isAlike({ said }: Step, other: Step | undefined): boolean {
  return other !== undefined && (said === null || other.said === null || said === other.said);
}
