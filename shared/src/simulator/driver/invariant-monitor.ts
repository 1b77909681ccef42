import type {
  AnyProtocol,
  Effect,
  InvariantChecker,
  NodeId,
  ProcessEvent,
  Violation,
} from '../../core/index.js';
import type { ScenarioViolation } from '../../scenario/index.js';
import { describeInvariant } from '../checks/invariant-descriptions.js';
import { StoreDigestChecker } from '../checks/store-digests.js';

/** Checks the invariants after every server step and records the first violation. */
export class InvariantMonitor {
  private readonly checker: InvariantChecker<unknown, unknown>;
  private readonly nowMs: () => number;
  private readonly digests = new StoreDigestChecker();
  private firstViolation: ScenarioViolation | null = null;

  constructor(protocol: AnyProtocol, voters: readonly NodeId[], options: unknown, nowMs: () => number) {
    this.checker = protocol.invariants.createChecker(voters, options);
    this.nowMs = nowMs;
  }

  get violation(): ScenarioViolation | null {
    return this.firstViolation;
  }

  afterStep(
    node: NodeId,
    state: unknown,
    event: ProcessEvent<unknown>,
    effects: readonly Effect<unknown>[],
  ): void {
    const violation = this.checker.afterStep(node, state, event, effects) ?? this.digests.check(node, event);
    if (violation !== null) this.reportViolation(violation);
  }

  afterCrash(node: NodeId): void {
    this.checker.afterCrash(node);
  }

  reportViolation(violation: Violation): void {
    if (this.firstViolation !== null) return;
    const description = describeInvariant(this.checker.invariants, violation.invariant);
    this.firstViolation = { ...violation, description, atMs: this.nowMs() };
  }
}
