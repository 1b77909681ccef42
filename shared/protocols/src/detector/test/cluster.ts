import { DetectorChecker } from '@quorate/checkers/detector/checker.js';
import { createStore } from '@quorate/runtime/store';
import { ManualCluster } from '@quorate/runtime/testing';
import type { NodeId, SuspicionChange } from '../../core/index.js';
import { failureDetector } from '../detector.js';
import type { DetectorMessage } from '../messages.js';
import { type DetectorOptions, parseDetectorOptions } from '../options.js';
import type { DetectorState } from '../state.js';
import { assertPositiveTimers } from './detector.js';

/**
 * A cluster of the failure detectors `n1`, `n2` and so on, with 10 ms messages. Tests can drop messages in
 * either direction while the links stay up. The invariants are checked after every step.
 */
export class DetectorCluster extends ManualCluster<DetectorState, DetectorMessage> {
  readonly #cuts = new Set<string>();

  constructor(count: number, options: Partial<DetectorOptions> = {}) {
    const ids = Array.from({ length: count }, (_, i) => `n${i + 1}`);
    super(failureDetector, {
      ids,
      options: parseDetectorOptions(options),
      checker: new DetectorChecker(),
      createStore,
    });
    this.delayMs = () => 10;
    this.onStep = (_id, _event, effects) => assertPositiveTimers(effects);
    this.start();
    for (const id of ids) for (const peer of ids) if (peer !== id) this.node(id).peerUp(peer);
    this.advanceTime(5_000);
  }

  /** Every change of suspicion so far: at time `at`, the node `by` began to suspect or trust the node `of`. */
  get indications(): { at: number; by: NodeId; type: SuspicionChange['type']; of: NodeId }[] {
    return this.effectsOfType('indicate').map(({ atMs, node: by, output }) => {
      const { type, node } = output as SuspicionChange;
      return { at: atMs, by, type, of: node };
    });
  }

  /** Drops all messages from any node in `from` to any node in `to`. */
  cutAll(from: readonly NodeId[], to: readonly NodeId[]): void {
    for (const a of from) for (const b of to) if (a !== b) this.#cuts.add(`${a}>${b}`);
  }

  heal(): void {
    this.#cuts.clear();
  }

  override advanceTime(ms: number): void {
    super.advanceTime(ms, ({ from, to }) => !this.#cuts.has(`${from}>${to}`));
  }

  /** Lists the current suspicions. `n1 of n2` means that n1 suspects n2. */
  suspicions(): string[] {
    return this.ids.flatMap((by) =>
      Object.entries(this.state(by).members).flatMap(([of, { isSuspected }]) =>
        isSuspected ? [`${by} of ${of}`] : [],
      ),
    );
  }
}
