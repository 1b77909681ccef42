import { signal } from '@preact/signals';
import type { NodeId } from '@quorate/shared/core';
import type { StartOptions } from '../../api/types.js';
import { isTabResponding, isTabRunning } from '../../model/membership/tabs.js';
import { Stage } from '../stage/stage.js';

/**
 * Minimum speed while fast-forwarding. At full speed, timers would expire before the lesson's script expects.
 */
const fastForwardSpeed = 1 / 10;

/**
 * A `Stage` (the cluster driver for lesson scripts) for a class, whose students can close and reopen their
 * tabs at any time.
 */
export class ClassStage extends Stage {
  /** The voters that the lesson's script needs, but that are unresponsive or have crashed unexpectedly. */
  readonly disturbedNodes = signal<readonly NodeId[]>([]);
  /** The state in which the script needs each node. A node that is starting has no entry. */
  readonly #expected = new Map<NodeId, 'up' | 'down' | 'either'>();
  readonly #crashedUnexpectedly = new Set<NodeId>();
  /** The speed that the script set last. */
  #speed = 1;
  #isFastForwarding = false;

  /**
   * Updates `disturbedNodes`. If a student has reopened a tab whose node should still be down, crashes that
   * node again. Call it whenever the cluster changes.
   */
  async supervise(): Promise<void> {
    const unresponsive: NodeId[] = [];
    const reopened: NodeId[] = [];
    const { voters } = this.status;
    for (const tab of this.cluster.nodes.value.filter(({ id }) => voters.includes(id))) {
      const { id } = tab;
      if (!this.#expected.has(id) && this.observe(id) !== undefined) this.#expected.set(id, 'up');
      const expected = this.#expected.get(id);
      if (expected === 'down' && this.isUp(id)) reopened.push(id);
      if (expected === 'up' && !isTabRunning(tab)) this.#crashedUnexpectedly.add(id);
      if ((expected ?? 'up') === 'up' && !isTabResponding(tab)) unresponsive.push(id);
    }
    const disturbed = [...new Set([...this.#crashedUnexpectedly, ...unresponsive])];
    if (disturbed.join() !== this.disturbedNodes.peek().join()) this.disturbedNodes.value = disturbed;
    await this.crash(...reopened);
  }

  /** Lets these nodes crash and restart freely, until the script next crashes or restarts them. */
  stopSupervising(nodes: readonly NodeId[]): void {
    for (const node of nodes) {
      this.#expected.set(node, 'either');
      this.#crashedUnexpectedly.delete(node);
    }
  }

  /** Calls `play`, and speeds up all slow motion until it has finished. */
  async fastForward(play: () => Promise<void>): Promise<void> {
    this.#isFastForwarding = true;
    await this.setSpeed(this.#speed);
    await play();
    this.#isFastForwarding = false;
    await this.setSpeed(this.#speed);
  }

  override setSpeed(speed: number): Promise<void> {
    this.#speed = speed;
    return super.setSpeed(this.#isFastForwarding ? Math.max(speed, fastForwardSpeed) : speed);
  }

  override start(options: StartOptions): Promise<void> {
    this.#expected.clear();
    return super.start(options);
  }

  override async crash(...nodes: readonly NodeId[]): Promise<void> {
    this.stopSupervising(nodes);
    await super.crash(...nodes);
    // The script may have restarted a node in the meantime.
    for (const node of nodes) if (this.#expected.get(node) === 'either') this.#expected.set(node, 'down');
  }

  override restart(...nodes: readonly NodeId[]): Promise<void> {
    for (const node of nodes) this.#expected.delete(node);
    return super.restart(...nodes);
  }
}
