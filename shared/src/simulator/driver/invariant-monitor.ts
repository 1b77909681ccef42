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
  readonly #checker: InvariantChecker<unknown, unknown>;
  readonly #nowMs: () => number;
  readonly #digests = new StoreDigestChecker();
  #violation: ScenarioViolation | null = null;

  constructor(protocol: AnyProtocol, voters: readonly NodeId[], options: unknown, nowMs: () => number) {
    this.#checker = protocol.invariants.createChecker(voters, options);
    this.#nowMs = nowMs;
  }

  get violation(): ScenarioViolation | null {
    return this.#violation;
  }

  afterStep(
    node: NodeId,
    state: unknown,
    event: ProcessEvent<unknown>,
    effects: readonly Effect<unknown>[],
  ): void {
    const violation =
      this.#checker.afterStep(node, state, event, effects) ?? this.#digests.check(node, event);
    if (violation !== null) this.reportViolation(violation);
  }

  afterCrash(node: NodeId): void {
    this.#checker.afterCrash(node);
  }

  reportViolation(violation: Violation): void {
    if (this.#violation !== null) return;
    const description = describeInvariant(this.#checker.invariants, violation.invariant);
    this.#violation = { ...violation, description, atMs: this.#nowMs() };
  }
}
