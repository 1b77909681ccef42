/** One thing that has happened on a way. */
export type Step = {
  /** Null: it is one of a row, and its words are known no more. */
  readonly said: string | null;
  /** Of its moment, on the line of moments. */
  readonly place: number;
  readonly labMs: number;
};

/** All that has happened on a way, and how far it has come. */
export type Way = { readonly steps: readonly Step[]; readonly nowMs: number };

/** Where a way has come to something else than another; `place` is on its own line of moments. */
export type Difference = { readonly place: number } & (
  | { readonly kind: 'other'; readonly here: Step; readonly there: Step }
  /** `beyond`: the other was left before that time, and might have come to the same. */
  | { readonly kind: 'only-here' | 'beyond'; readonly here: Step }
  | { readonly kind: 'only-there'; readonly there: Step }
);

/** The first thing that has happened on one way and not on the other; null: none, as far as `here` has come. */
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
