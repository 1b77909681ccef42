import type {
  AnyProtocol,
  Effect,
  InvariantChecker,
  NodeId,
  ProcessEvent,
  Violation,
} from '../../core/index.js';
import type { Fall } from '../../scenario/index.js';
import { sentenceOf } from '../sentences.js';
import { StoreDigestChecker } from '../store-digests.js';

/** Checks the invariants after every server step and records the first violation. */
export class Watch {
  readonly #checker: InvariantChecker<unknown, unknown>;
  readonly #nowMs: () => number;
  readonly #digests = new StoreDigestChecker();
  #fall: Fall | null = null;

  constructor(protocol: AnyProtocol, voters: readonly NodeId[], options: unknown, nowMs: () => number) {
    this.#checker = protocol.rules.createChecker(voters, options);
    this.#nowMs = nowMs;
  }

  get fall(): Fall | null {
    return this.#fall;
  }

  afterStep(
    node: NodeId,
    state: unknown,
    event: ProcessEvent<unknown>,
    effects: readonly Effect<unknown>[],
  ): void {
    const violation =
      this.#checker.afterStep(node, state, event, effects) ?? this.#digests.check(node, event);
    if (violation !== null) this.fell(violation);
  }

  afterCrash(node: NodeId): void {
    this.#checker.afterCrash(node);
  }

  fell(violation: Violation): void {
    if (this.#fall !== null) return;
    const sentence = sentenceOf(this.#checker.rules, violation.rule);
    this.#fall = { ...violation, sentence, atMs: this.#nowMs() };
  }
}
