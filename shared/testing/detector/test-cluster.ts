import {
  assert,
  emptyDisk,
  type NodeId,
  type ProcessEvent,
  type SuspicionChange,
} from '../../src/core/index.js';
import { failureDetector } from '../../src/detector/detector.js';
import { DetectorChecker } from '../../src/detector/invariants.js';
import type { DetectorMessage } from '../../src/detector/messages.js';
import { type DetectorOptions, parseDetectorOptions } from '../../src/detector/options.js';
import type { DetectorState } from '../../src/detector/state.js';

type Body =
  ProcessEvent<DetectorMessage> extends infer E
    ? E extends { now: number }
      ? Omit<E, 'now'>
      : never
    : never;
type ScheduledTask = { readonly at: number; readonly run: () => void };
type Indication = {
  readonly at: number;
  readonly by: NodeId;
  readonly type: SuspicionChange['type'];
  readonly of: NodeId;
};

const messageMs = 10;

/**
 * A test harness for a cluster of failure detectors. Tests can drop messages in either direction while the
 * links stay up, as with frozen tabs. The invariants are checked after every step.
 */
export class TestCluster {
  readonly nodes: readonly NodeId[];
  readonly indications: Indication[] = [];
  now = 0;
  readonly #states = new Map<NodeId, DetectorState>();
  readonly #cuts = new Set<string>();
  readonly #frozen = new Map<NodeId, (() => void)[]>();
  readonly #timers = new Map<string, number>();
  readonly #checker = new DetectorChecker();
  #due: ScheduledTask[] = [];

  constructor(count: number, options: Partial<DetectorOptions> = {}) {
    this.nodes = Array.from({ length: count }, (_, i) => `n${i + 1}`);
    for (const [i, self] of this.nodes.entries()) {
      const init = {
        self,
        run: 'run',
        voters: this.nodes,
        seed: i + 1,
        options: parseDetectorOptions(options),
      };
      this.#states.set(self, failureDetector.create(init));
      this.#step(self, { type: 'start', disk: emptyDisk });
      for (const peer of this.nodes) if (peer !== self) this.#step(self, { type: 'peerUp', peer });
    }
    this.advanceTime(5_000);
  }

  cut(from: NodeId, to: NodeId): void {
    this.#cuts.add(`${from}>${to}`);
  }

  /** Drops all messages from any node in `from` to any node in `to`. */
  cutAll(from: readonly NodeId[], to: readonly NodeId[]): void {
    for (const a of from) for (const b of to) if (a !== b) this.cut(a, b);
  }

  heal(): void {
    this.#cuts.clear();
  }

  /** Pauses a node for `forMs`. Its events are queued and processed when it resumes. */
  freeze(node: NodeId, forMs: number): void {
    const held: (() => void)[] = [];
    this.#frozen.set(node, held);
    this.#after(forMs, () => {
      this.#frozen.delete(node);
      for (const run of held) run();
    });
  }

  advanceTime(forMs: number): void {
    const until = this.now + forMs;
    for (let [next] = this.#due; next !== undefined && next.at <= until; [next] = this.#due) {
      this.#due.shift();
      this.now = next.at;
      next.run();
    }
    this.now = until;
  }

  state(node: NodeId): DetectorState {
    const state = this.#states.get(node);
    if (state === undefined) throw new RangeError(`unknown node ${node}`);
    return state;
  }

  /** Lists the current suspicions. `n1 of n2` means that n1 suspects n2. */
  suspicions(): string[] {
    return this.nodes.flatMap((by) =>
      Object.entries(this.state(by).members).flatMap(([of, { isSuspected }]) =>
        isSuspected ? [`${by} of ${of}`] : [],
      ),
    );
  }

  #step(node: NodeId, body: Body): void {
    const held = this.#frozen.get(node);
    if (held !== undefined) {
      held.push(() => this.#step(node, body));
      return;
    }
    const event = { ...body, now: this.now };
    const state = this.state(node);
    const effects = failureDetector.step(state, event);
    const violation = this.#checker.afterStep(node, state, event, effects);
    if (violation !== null)
      throw new Error(`${violation.invariant} at ${node}, ${this.now} ms: ${violation.reason}`);
    for (const effect of effects) {
      if (effect.type === 'persist') {
        this.#after(1, () => this.#step(node, { type: 'persisted', write: effect.write }));
      }
      if (effect.type === 'indicate') {
        const { type, node: of } = effect.output as SuspicionChange;
        this.indications.push({ at: this.now, by: node, type, of });
      }
      if (effect.type === 'setTimer') this.#setTimer(node, effect.timer, effect.afterMs);
      if (effect.type === 'send') this.#send(node, effect.to, effect.message);
    }
  }

  #send(from: NodeId, to: NodeId, message: DetectorMessage): void {
    if (this.#cuts.has(`${from}>${to}`)) return;
    this.#after(messageMs, () => this.#step(to, { type: 'deliver', from, message }));
  }

  #setTimer(node: NodeId, timer: string, afterMs: number): void {
    // A timer with no delay would fire forever.
    assert(afterMs > 0, `the timer ${timer} must have a positive delay`);
    const name = `${node} ${timer}`;
    const dueAt = this.now + afterMs;
    this.#timers.set(name, dueAt);
    this.#after(afterMs, () => {
      if (this.#timers.get(name) === dueAt) this.#step(node, { type: 'timeout', timer });
    });
  }

  #after(ms: number, run: () => void): void {
    const at = this.now + ms;
    const before = this.#due.findLastIndex((other) => other.at <= at);
    this.#due.splice(before + 1, 0, { at, run });
  }
}
