/** One event in the history of a branch. */
export type BranchEvent = {
  /** The event's description, or null for a command whose text is no longer known. */
  readonly description: string | null;
  /** The event's position on the branch's timeline. */
  readonly position: number;
  readonly clusterMs: number;
};

/** The events of a branch and the cluster time that it has reached. */
export type BranchHistory = { readonly steps: readonly BranchEvent[]; readonly nowMs: number };

/**
 * The first difference between two playground branches, called `here` and `there`. `position` locates it on
 * the timeline of `here`.
 */
export type BranchDifference = { readonly position: number } & (
  | { readonly kind: 'other'; readonly here: BranchEvent; readonly there: BranchEvent }
  /**
   * An event that occurs only in the displayed branch (`here`). The kind is `beyond` if the other branch has
   * not yet run as far as the event's time.
   */
  | { readonly kind: 'only-here' | 'beyond'; readonly here: BranchEvent }
  | { readonly kind: 'only-there'; readonly there: BranchEvent }
);

/**
 * Returns the first event that differs between two branches, or null if they agree up to the current time of
 * `here`.
 */
export function findFirstBranchDifference(
  here: BranchHistory,
  there: BranchHistory,
): BranchDifference | null {
  const other = here.steps.findIndex((step, i) => !isAlike(step, there.steps[i]));
  const at = other < 0 ? here.steps.length : other;
  const [one, another] = [here.steps[at], there.steps[at]];
  if (one !== undefined) {
    const { position } = one;
    if (another !== undefined) return { kind: 'other', position, here: one, there: another };
    return { kind: one.clusterMs <= there.nowMs ? 'only-here' : 'beyond', position, here: one };
  }
  if (another === undefined || another.clusterMs > here.nowMs) return null;
  const { position, clusterMs } = here.steps.at(-1) ?? { position: 0, clusterMs: 0 };
  const share = Math.max(0, another.clusterMs - clusterMs) / Math.max(1, here.nowMs - clusterMs);
  return { kind: 'only-there', position: position + share, there: another };
}

function isAlike({ description }: BranchEvent, other: BranchEvent | undefined): boolean {
  return (
    other !== undefined &&
    (description === null || other.description === null || description === other.description)
  );
}
