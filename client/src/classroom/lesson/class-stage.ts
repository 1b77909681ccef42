import { signal } from '@preact/signals';
import { maxCounter, type NodeId } from '@quorate/protocols/core';
import { without } from '../../activities/stage/nodes.js';
import { Stage } from '../../activities/stage/stage.js';
import { setUpSpeed } from '../../activities/stage/start.js';
import { isTabResponding } from '../../api/availability.js';
import type { CrashedNode } from '../../api/lessons.js';
import type { Command, CrashOptions, StartOptions } from '../../api/types.js';
import { isNodeAvailable } from '../../cluster/state/membership/tabs.js';
import { CommandAudit } from './command-audit.js';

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
  readonly #expected = new Map<NodeId, 'up' | 'closing' | 'down' | 'either'>();
  readonly #crashedUnexpectedly = new Set<NodeId>();
  /** The nodes that the script or a task has crashed in this run. */
  readonly #everCrashed = new Set<NodeId>();
  readonly #crashed = new Set<NodeId>();
  /** The incarnation that the script or a task has ended, for each node that the script has yet to restart. */
  readonly #endedIncarnations = new Map<NodeId, number | undefined>();
  /** The nodes whose tabs were silent when they had to crash. */
  readonly #unconfirmed = new Set<NodeId>();
  /** False while the stage's observations are of an earlier run. */
  #hasStarted = false;
  /** The speed that the script set last. */
  #speed = 1;
  #isFastForwarding = false;
  #audit: CommandAudit | null = null;
  #auditCursor = 0;

  /** The nodes that the script has crashed and not restarted, and those whose tabs a task asks to close. */
  get crashed(): readonly CrashedNode[] {
    return [...this.#crashed].map((node) => ({
      node,
      incarnation: this.#endedIncarnations.get(node) ?? maxCounter,
    }));
  }

  /**
   * Updates `disturbedNodes`. If a student has reopened a tab whose node should still be down, crashes that
   * node again. Call it whenever the cluster changes.
   */
  async supervise(): Promise<void> {
    if (!this.#hasStarted) return;
    const unresponsive: NodeId[] = [];
    const reopened: NodeId[] = [];
    for (const id of this.status.voters) {
      if (!this.#expected.has(id) && this.observe(id) !== undefined) this.#expected.set(id, 'up');
      const expected = this.#expected.get(id);
      const mustBeDown = expected === 'down' || (expected === 'closing' && this.#hasNewIncarnation(id));
      if (mustBeDown && this.isUp(id)) reopened.push(id);
      const hasReloaded = !this.#everCrashed.has(id) && this.hasRestarted(id);
      const isSilent = this.getKind(id) === 'silent';
      const isDown = !isSilent && !isNodeAvailable(this.nodeTable, this.cluster.nodes.value, id);
      if (expected === 'up' && (isDown || hasReloaded)) this.#crashedUnexpectedly.add(id);
      // A node that is starting still counts as crashed, so only its tab shows whether it can start.
      const canStart = expected !== undefined || this.hasTab(id, isTabResponding);
      if (!canStart || (expected === 'up' && isSilent)) unresponsive.push(id);
    }
    const disturbed = [...new Set([...this.#crashedUnexpectedly, ...unresponsive])];
    if (disturbed.join() !== this.disturbedNodes.peek().join()) this.disturbedNodes.value = disturbed;
    await this.#keepCrashed(reopened);
  }

  /** Lets these nodes run until their students close their tabs, and keeps them crashed from then on. */
  expectCrash(nodes: readonly NodeId[]): void {
    this.stopSupervising(nodes);
    for (const node of nodes) {
      this.#expected.set(node, 'closing');
      this.#crashed.add(node);
    }
  }

  /** Lets these nodes crash and restart freely, until the script next crashes or restarts them. */
  stopSupervising(nodes: readonly NodeId[]): void {
    for (const node of nodes) {
      this.#expected.set(node, 'either');
      this.#everCrashed.add(node);
      if (!this.#endedIncarnations.has(node)) this.#endedIncarnations.set(node, this.findIncarnation(node));
      this.#crashedUnexpectedly.delete(node);
    }
    if (nodes.length > 0) this.disturbedNodes.value = without(this.disturbedNodes.peek(), ...nodes);
  }

  /** Reads the voters' new trace events. Returns a student who has submitted a command unasked, or null. */
  auditCommands(): NodeId | null {
    if (this.#audit === null || this.cluster.hasSharedClock) return null;
    const events = this.events(this.#auditCursor);
    const { voters, traceCursor } = this.status;
    const students = this.cluster.nodes.value.flatMap(({ id, host, coHost }) => (host || coHost ? [] : id));
    for (const event of events) if (voters.includes(event.node)) this.#audit.read(event, students);
    this.#auditCursor = traceCursor;
    return this.#audit.unscriptedAuthor;
  }

  override submit(node: NodeId, request: Command | string): Promise<void> {
    this.#expectCommand(node, request);
    return super.submit(node, request);
  }

  override beginSubmit(node: NodeId, request: Command | string): void {
    this.#expectCommand(node, request);
    super.beginSubmit(node, request);
  }

  override listAwaited(): readonly NodeId[] {
    const disturbed = this.disturbedNodes.peek();
    return disturbed.length > 0 ? disturbed : super.listAwaited([...this.#everCrashed]);
  }

  /** Calls `play`, and speeds up all slow motion until it has finished. */
  async fastForward(play: () => Promise<void>): Promise<void> {
    this.#isFastForwarding = true;
    if (this.#hasStarted) await this.setSpeed(this.#speed);
    await play();
    this.#isFastForwarding = false;
    await this.setSpeed(this.#speed);
  }

  override setSpeed(speed: number): Promise<void> {
    this.#speed = speed;
    return super.setSpeed(
      this.#isFastForwarding && speed > setUpSpeed ? Math.max(speed, fastForwardSpeed) : speed,
    );
  }

  override async start(options: StartOptions): Promise<void> {
    this.#hasStarted = false;
    this.#expected.clear();
    this.#everCrashed.clear();
    this.#crashed.clear();
    this.#endedIncarnations.clear();
    this.#unconfirmed.clear();
    this.#crashedUnexpectedly.clear();
    this.#audit = null;
    await super.start(options);
    this.#audit = new CommandAudit(options.protocol);
    this.#hasStarted = true;
  }

  /** A class does not wait for a silent tab, which may have closed. If it returns, `supervise` or `restart` crashes it. */
  override crash(...nodes: readonly NodeId[]): Promise<void> {
    return this.#keepCrashed(nodes, { flush: true });
  }

  override async restart(...nodes: readonly NodeId[]): Promise<void> {
    const ended = new Map(this.#endedIncarnations);
    for (const node of nodes) {
      this.#expected.delete(node);
      this.#crashed.delete(node);
      this.#endedIncarnations.delete(node);
    }
    for (const node of nodes) {
      await this.untilResponding(node);
      // A phone that was only locked still runs the incarnation that should have ended.
      if (this.#unconfirmed.delete(node) && !this.#hasNewIncarnation(node, ended)) await super.crash(node);
      await super.restart(node);
    }
  }

  async #keepCrashed(nodes: readonly NodeId[], options?: CrashOptions): Promise<void> {
    this.stopSupervising(nodes);
    for (const node of nodes) this.#crashed.add(node);
    for (const node of nodes)
      this.#unconfirmed[(await this.tryCrash(node, options)) ? 'delete' : 'add'](node);
    // The script may have restarted a node in the meantime.
    for (const node of nodes) if (this.#expected.get(node) === 'either') this.#expected.set(node, 'down');
  }

  #hasNewIncarnation(node: NodeId, ended = this.#endedIncarnations): boolean {
    return (this.findIncarnation(node) ?? 0) > (ended.get(node) ?? maxCounter);
  }

  #expectCommand(node: NodeId, request: Command | string): void {
    // An earlier command from this node must not count as the script's.
    this.auditCommands();
    this.#audit?.expect(node, request);
  }
}
