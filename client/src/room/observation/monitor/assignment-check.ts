import { signal } from '@preact/signals';
import type { InvariantReport } from '@quorate/checkers/traces';
import type { AssignmentMonitor } from '@quorate/grader/programs';
import type { NodeId } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';

type Note = Extract<TraceEvent, { type: 'note' }>;

/** Maximum number of `note` trace events to buffer while the assignments' checkers are loading. */
const maxWaitingNotes = 20_000;

/** The assignments and their checkers, or null until `loadAssignments` has finished. */
export const assignmentCode = signal<typeof import('./assignment-code.js') | null>(null);

export async function loadAssignments(): Promise<void> {
  assignmentCode.value = await import('./assignment-code.js');
}

/**
 * Checks a run of student-written programs against their assignment's invariants. The checkers are loaded
 * lazily, and trace events are buffered until then.
 */
export class AssignmentCheck {
  readonly #assignment: string;
  readonly #voters: readonly NodeId[];
  readonly #waiting: Note[] = [];
  #dropped = 0;
  #monitor: AssignmentMonitor | null = null;

  constructor(assignment: string, voters: readonly NodeId[]) {
    this.#assignment = assignment;
    this.#voters = voters;
    loadAssignments().catch((cause: unknown) => console.warn('The assignments could not be loaded:', cause));
  }

  add(event: TraceEvent): void {
    if (event.type !== 'note' || event.report === undefined) return;
    if (this.#waiting.length < maxWaitingNotes) this.#waiting.push(event);
    else this.#dropped += 1;
    this.#catchUp();
  }

  /**
   * Returns `report` with its invariants replaced by the assignment's. The list is empty while they are
   * loading.
   */
  extend(report: InvariantReport): InvariantReport {
    this.#catchUp();
    const missing = report.missing + this.#dropped + (this.#monitor?.skipped ?? 0);
    return { ...report, missing, invariants: this.#monitor?.verdicts() ?? [] };
  }

  #catchUp(): void {
    if (assignmentCode.value === null) return;
    this.#monitor ??= new assignmentCode.value.AssignmentMonitor(this.#assignment, this.#voters);
    for (const note of this.#waiting.splice(0)) this.#monitor.add(note);
  }
}
