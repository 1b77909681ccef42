import type { NodeId, RunId } from '@quorate/protocols/core';
import { addManualChoice, type ByzantineSpec, type ManualChoice } from '@quorate/runtime/faults';
import { createNotPlayerError, QuorateError } from '../../../api/error.js';
import type { NodeSettings } from '../../../node/index.js';
import type { TabServices } from '../../members/index.js';
import {
  type DoneCallback,
  findActiveRun,
  getActiveRun,
  isController,
  isRunSecret,
  listControllers,
  type RunEntry,
} from '../../state/index.js';
import type { ByzantineCommand } from '../../transport/index.js';
import type { StoredRuns } from '../data-plane/run-disks.js';
import type { RemoteCommands } from '../remote-commands/remote-commands.js';
import type { ByzantineRecordStore, ByzantineSaver } from './byzantine-records.js';
import {
  checkByzantineStrategy,
  findEndAnnouncement,
  getCollusionPlanNumber,
  getEffectiveByzantineSpec,
  listPublicColluders,
} from './byzantine-specs.js';
import type { SendByzantineCommand } from './collusion.js';

export type ByzantineDependencies = TabServices & {
  /** The settings of this tab's node, or null if the page only observes. */
  readonly settings: NodeSettings | null;
  readonly commands: RemoteCommands;
  readonly saver: ByzantineSaver & { readonly stored: StoredRuns };
};

type Command<Kind> = Extract<ByzantineCommand, { readonly kind: Kind }>;

/**
 * The Byzantine behaviour of this tab's node. Its record is the authority, and this class keeps three copies in step
 * with it: the worker's settings, the revealed strategies in the document, and the entry in the collusion registry.
 */
export class OwnBehaviour {
  readonly #context: ByzantineDependencies;
  readonly #records: ByzantineRecordStore;
  readonly #send: SendByzantineCommand;
  #isPublishing = false;
  /** The latest end of this node's collusion, until the host has acknowledged it. */
  #withdrawal: { readonly run: RunId } | null = null;

  constructor(context: ByzantineDependencies, records: ByzantineRecordStore, send: SendByzantineCommand) {
    this.#context = context;
    this.#records = records;
    this.#send = send;
    const { self, settings, document } = context;
    for (const { run, spec } of records.all.filter(({ node }) => node === self)) {
      const entry = findActiveRun(document.version?.document ?? null, run);
      settings?.setByzantine(run, getEffectiveByzantineSpec(entry, spec));
    }
  }

  getSpec(run: RunId): ByzantineSpec | null {
    return this.#records.getSpec(run, this.#context.self);
  }

  /** Returns whether this tab may change its own node. A student cannot change what a host or co-host has set. */
  mayChange(run: RunId): boolean {
    const { self, document } = this.#context;
    return (this.#records.get(run, self)?.by ?? self) === self || isController(document.version, self);
  }

  /** Changes the record and the worker together. The caller saves the record. */
  apply(run: RunEntry, by: NodeId, spec: ByzantineSpec | null): void {
    const { self, settings } = this.#context;
    const effective = getEffectiveByzantineSpec(run, spec);
    const before = getEffectiveByzantineSpec(run, this.getSpec(run.id));
    if (JSON.stringify(before) !== JSON.stringify(effective)) settings?.setByzantine(run.id, effective);
    if (spec === null) this.#records.delete(run.id, self);
    else this.#records.put({ run: run.id, node: self, by, spec });
  }

  /** Takes on the strategy that a situation gives this node, unless the node has been in that run before. */
  adoptSituation(run: RunEntry): void {
    const { self, saver } = this.#context;
    const strategy = run.situation?.nodes[run.voters.indexOf(self)]?.byzantine;
    if (!strategy || saver.stored.keptRuns.includes(run.id)) return;
    const hasEnded = run.revealed.some(({ node, ended }) => node === self && ended);
    if (hasEnded || checkByzantineStrategy(run, self, strategy) !== null) return;
    const colluders = strategy === 'colluding' ? [...listPublicColluders(run)].sort() : [self];
    this.apply(run, run.startedBy ?? self, { strategies: [strategy], plan: 1, colluders });
    this.#records.save();
  }

  /* Commands. Each succeeds only once its change is on disk. */

  set(run: RunEntry, by: NodeId, command: Command<'setByzantine'>, done: DoneCallback): void {
    const refusal = this.#checkSet(run, by, command);
    if (refusal !== null) return done(refusal);
    const [{ self }, { spec }, before] = [this.#context, command, this.getSpec(run.id)];
    const isSamePlan = getCollusionPlanNumber(before) === getCollusionPlanNumber(spec);
    this.apply(
      run,
      by,
      spec && { ...spec, colluders: before !== null && isSamePlan ? before.colluders : [self] },
    );
    // Another tab updates the document itself, and its command's deadline allows no second round trip.
    if (by === self) this.publish();
    if (!isSamePlan && by === self) return this.#reportCollusion(run.id, () => this.#records.save(done));
    if (!isSamePlan) this.#reportCollusion(run.id);
    this.#records.save(done);
  }

  #checkSet(run: RunEntry, by: NodeId, { spec, amends }: Command<'setByzantine'>): QuorateError | null {
    const { self } = this.#context;
    if (amends && this.#records.get(run.id, self)?.by !== by)
      return new QuorateError(
        'bad-fault',
        `Another tab has since changed the Byzantine behaviour of ${self}.`,
      );
    const [problem] = (spec?.strategies ?? []).flatMap(
      (each) => checkByzantineStrategy(run, self, each) ?? [],
    );
    if (problem !== undefined || by !== self || this.mayChange(run.id)) return problem ?? null;
    return new QuorateError(
      'not-allowed',
      'The host or a co-host made this node Byzantine, and only they can end it.',
    );
  }

  /** Stores this node's first role in a run. Every role causes the same reply and one write, so neither reveals it. */
  acceptRole(run: RunEntry, { slot, players }: Command<'role'>, done: DoneCallback): void {
    const { self } = this.#context;
    if (run.protocol !== 'pbft' || !run.voters.includes(self))
      return done(new QuorateError('unsupported', 'Only a PBFT replica can be played by hand.'));
    if (this.#records.get(run.id, self) !== undefined) return this.#records.save(done);
    if (players.includes(self))
      this.apply(run, self, {
        strategies: ['manual'],
        plan: 0,
        colluders: players,
        play: { slot, choices: [] },
      });
    else this.#records.put({ run: run.id, node: self, by: self, spec: null });
    this.publish();
    this.#records.save(done);
  }

  acceptColluders(run: RunEntry, { plan, members }: Command<'colluders'>, done: DoneCallback): void {
    const own = this.#records.get(run.id, this.#context.self);
    if (!own?.spec || getCollusionPlanNumber(own.spec) !== plan)
      return done(new QuorateError('bad-fault', 'This node does not collude under that plan.'));
    this.apply(run, own.by, { ...own.spec, colluders: members });
    this.#records.save(done);
  }

  /** Records a choice for `node`, which must be this tab's and played by hand. No other tab is contacted. */
  choose(run: RunEntry, node: NodeId, choice: ManualChoice, done: DoneCallback): void {
    const spec = node === this.#context.self ? this.getSpec(run.id) : null;
    if (spec?.play === undefined) return done(createNotPlayerError(node));
    this.apply(run, node, { ...spec, play: addManualChoice(spec.play, choice) });
    this.#records.save(done);
  }

  /* The document */

  reveal(run: RunEntry, done: DoneCallback): void {
    const { self, commands } = this.#context;
    const spec = this.getSpec(run.id);
    if (spec === null)
      return done(new QuorateError('bad-fault', `As far as this tab knows, ${self} is not Byzantine.`));
    commands.change({ kind: 'reveal', run: run.id, node: self, strategies: spec.strategies }, done);
  }

  /**
   * Publishes what the document must say without being asked: that a revealed strategy has ended and, once the run is
   * not secret, that the node is played by hand. The next link or version of the document retries a failure.
   */
  publish(): void {
    const { self, document, commands } = this.#context;
    const run = getActiveRun(document.version?.document ?? null);
    if (run === null || this.#isPublishing) return;
    const spec = this.getSpec(run.id);
    const end = findEndAnnouncement(run, self, spec);
    const isRoleKnown = run.revealed.some(
      ({ node, strategy, ended }) => node === self && strategy === 'manual' && !ended,
    );
    const isRoleDue = spec?.strategies.includes('manual') === true && !isRoleKnown && !isRunSecret(run);
    if (end === null && !isRoleDue) return;
    this.#isPublishing = true;
    const done: DoneCallback = (error) => {
      this.#isPublishing = false;
      if (error === null) this.publish();
      else console.warn(`Could not publish this node’s behaviour: ${error.message}`);
    };
    if (end === null) this.reveal(run, done);
    else commands.change(end, done);
  }

  /* Collusion */

  /** Repeats the report to the registry if this node colludes in the active run, or has a pending withdrawal. */
  refreshCollusion(): void {
    const id = getActiveRun(this.#context.document.version?.document ?? null)?.id;
    if (id && (getCollusionPlanNumber(this.getSpec(id)) !== null || this.#withdrawal?.run === id))
      this.#reportCollusion(id);
  }

  /**
   * Applies a public change of this node's partners at once, because the registry's tab may be asleep. The document
   * has no secret changes and no plan numbers, so this assumes the default plan until the registry corrects it.
   */
  followPublicColluders(before: RunEntry, run: RunEntry, removed: readonly NodeId[]): void {
    const { self } = this.#context;
    const own = this.#records.get(run.id, self);
    const hasEnded = ({ revealed }: RunEntry, node: NodeId) =>
      revealed.find((entry) => entry.node === node && entry.strategy === 'colluding')?.ended;
    const changed = run.servers.filter((node) => hasEnded(before, node) !== hasEnded(run, node));
    if (!own?.spec || getCollusionPlanNumber(own.spec) !== 1 || changed.length === 0) return;
    const kept = own.spec.colluders.filter((node) => !changed.includes(node));
    const members = [self, ...kept, ...listPublicColluders(run)].filter((node) => !removed.includes(node));
    this.apply(run, own.by, { ...own.spec, colluders: [...new Set(members)].sort() });
    this.#records.save();
    this.#reportCollusion(run.id);
  }

  /** Sends this node's plan, or its withdrawal, to the host's `CollusionRegistry`, or else to a co-host's. */
  #reportCollusion(run: RunId, onSettled?: () => void): void {
    const { document, reachability } = this.#context;
    const spec = this.getSpec(run);
    const plan = getCollusionPlanNumber(spec);
    const withdrawal = plan === null ? { run } : null;
    this.#withdrawal = withdrawal;
    const controllers = document.version === null ? [] : listControllers(document.version);
    const registry = reachability.findActingTab(controllers);
    if (registry === undefined) return onSettled?.();
    this.#send(registry, { kind: 'collude', run, plan, members: spec?.colluders ?? [] }, (error) => {
      // The host refuses a node that cannot collude in this run, and would refuse every repetition too.
      const isFinal = error === null || error.code === 'unknown-node' || error.code === 'bad-fault';
      // A co-host's acknowledgement is not enough: the host may return with this node still in its registry.
      if (isFinal && registry === controllers[0] && this.#withdrawal === withdrawal) this.#withdrawal = null;
      onSettled?.();
    });
  }
}
