import type { InvariantVerdict, TraceViolation } from '@quorate/checkers/traces';
import type { NodeId } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import {
  type AssignmentLanguage,
  type Checker,
  type Formats,
  findAssignment,
  type Step,
} from '../assignments/index.js';
import { listNodeIds } from '../sdk/index.js';
import { describeProblem, languages, parseTagged } from './values.js';

type Note = Extract<TraceEvent, { type: 'note' }>;

/** Maximum characters of each node's outputs that are checked. It bounds the checker's memory. */
const maxCheckedLength = 4_000_000;

/**
 * Checks a run of users' programs from its trace. It compares the nodes' outputs, and collects the violations of the
 * assignment's rules, which each node finds in its own steps. A trace can have gaps, so this class never
 * concludes by itself that a node is faulty.
 */
export class AssignmentMonitor {
  /** The number of outputs that could not be checked. */
  skipped = 0;
  private readonly ids: readonly string[];
  private readonly outputFormats: Formats['outputs'];
  private readonly checkers = new Map<AssignmentLanguage, Checker | undefined>();
  private readonly checkedLength = new Map<NodeId, number>();
  private readonly faulty = new Map<NodeId, TraceViolation>();
  private conflict: TraceViolation | null = null;
  private outputCount = 0;

  constructor(
    assignment: string,
    private readonly voters: readonly NodeId[],
  ) {
    this.ids = listNodeIds(voters.length);
    this.outputFormats = findAssignment(assignment, 'en')?.formats.outputs ?? [];
    for (const language of languages)
      this.checkers.set(language, findAssignment(assignment, language)?.createChecker(this.ids, true));
  }

  add(note: Note): void {
    const node = this.ids[this.voters.indexOf(note.node)];
    if (node === undefined) return;
    if (note.code === 'rule-violated' && !this.faulty.has(note.node))
      this.faulty.set(note.node, toViolation(note, [note.node], note.data));
    if (note.code === 'output' && this.conflict === null) this.checkOutput(node, note);
  }

  verdicts(): InvariantVerdict[] {
    const rules = toVerdict(
      'node-rules',
      'Every node follows the assignment’s rules and formats.',
      this.voters.length,
      [...this.faulty.values()],
    );
    if (this.outputFormats.length === 0) return [rules];
    const conflicts = this.conflict === null ? [] : [this.conflict];
    return [
      toVerdict('output-safety', 'The nodes’ outputs do not conflict.', this.outputCount, conflicts),
      rules,
    ];
  }

  private checkOutput(node: string, note: Note): void {
    const json = String(note.data['value']);
    const length = (this.checkedLength.get(node) ?? 0) + json.length;
    this.checkedLength.set(node, length);
    const output = length > maxCheckedLength ? null : parseTagged(this.outputFormats, json);
    if (output === null) {
      this.skipped += 1;
      return;
    }
    this.outputCount += 1;
    // The trace does not say which input caused an output.
    const step: Step = {
      node,
      timeMs: note.atMs,
      input: { kind: 'timer', name: '' },
      actions: [{ kind: 'output', output }],
    };
    const found = new Map(
      [...this.checkers].map(([language, checker]) => [language, checker?.afterStep(step)]),
    );
    const problem = describeProblem((language) => found.get(language));
    if (problem === null) return;
    const involved = found.get('en')?.nodes.flatMap((id) => this.voters[this.ids.indexOf(id)] ?? []);
    this.conflict = toViolation(note, involved ?? [], problem);
  }
}

function toViolation(
  { node, incarnation, seq, wallMs }: Note,
  nodes: readonly NodeId[],
  problem: Note['data'],
): TraceViolation {
  return {
    subject: '',
    sides: [{ value: '', nodes, event: { node, incarnation, seq, wallMs } }],
    unless: [],
    problem,
  };
}

function toVerdict(
  kind: InvariantVerdict['kind'],
  description: string,
  checked: number,
  violations: readonly TraceViolation[],
): InvariantVerdict {
  const verdict = violations.length > 0 ? 'violated' : checked > 0 ? 'holds' : 'unchecked';
  return {
    invariant: kind,
    kind,
    description,
    verdict,
    checked,
    forgotten: 0,
    count: violations.length,
    violations,
    unless: [],
  };
}
