import type { NodeId } from '@quorate/protocols/core';
import type { GroupAnswer } from '../../api/groups.js';
import { identifyProgress, type LabProgress } from '../../api/labs.js';

export type LabState = {
  readonly progress: LabProgress;
  readonly members: readonly NodeId[];
  readonly answers: readonly GroupAnswer[];
  /** This page's position among the members' visible pages, from 0. Null if it is not one of them. */
  readonly rank: number | null;
  readonly isPausedByTeacher: boolean;
  /** The round to which the teacher last moved every group. */
  readonly move: { readonly serial: number; readonly round: number } | null;
};

/** Holds the state of a lab: in the group document, or in the browser of a learner who plays alone. */
export type LabStore = {
  read(): LabState;
  /** Calls `listener` when the progress may have changed. Returns an unsubscribe function. */
  subscribe(listener: () => void): () => void;
  /** Does nothing unless the revision is one more than the recorded one. */
  record(progress: LabProgress): Promise<void>;
  answer(answer: GroupAnswer): Promise<void>;
  /** Resolves to the ids of `count` spare nodes in a member's tab. */
  provideSpares(count: number, holder: NodeId): Promise<readonly NodeId[]>;
};

/** Replaces the progress `seen` with `next`, unless it has changed meanwhile. Nothing else writes the progress. */
export async function compareAndSet(store: LabStore, seen: LabProgress, next: LabProgress): Promise<void> {
  if (identifyProgress(seen) !== identifyProgress(store.read().progress)) return;
  await store.record({ ...next, revision: next.revision + 1 });
}
