import type { NodeId, RunId } from '@quorate/protocols/core';
import {
  addManualChoice,
  type ByzantineSpec,
  type ByzantineStrategy,
  type ManualChoice,
} from '@quorate/runtime/faults';
import { createNotPlayerError, QuorateError } from '../../../api/error.js';
import type { StudentTask } from '../../../api/lessons.js';
import type { ByzantineNodeInfo } from '../../../api/types.js';
import { FairTaskQueue, type Listeners } from '../../../net/index.js';
import type { NodeSettings } from '../../../node/index.js';
import type { Reachability } from '../../members/tabs/reachability.js';
import { checkByzantinePermission, checkLessonRules, isController } from '../../state/changes/permissions.js';
import { createSecretRunError, isRunSecret } from '../../state/document/breakpoints.js';
import { findActiveRun, type RoomDocument, type RunEntry } from '../../state/document/document.js';
import { createFailureLogger, type DoneCallback } from '../../state/done-callback.js';
import type { RoomDocuments } from '../../state/replication/room-documents.js';
import type { Saver } from '../../state/saver.js';
import type { ByzantineCommand } from '../../transport/control-plane/remote-command.js';
import type { RemoteCommands } from '../remote-commands/remote-commands.js';
import { ByzantineEndAnnouncer } from './byzantine-end-announcer.js';
import { type ByzantineRecord, ByzantineRecordStore, type ByzantineRecords } from './byzantine-records.js';
import {
  addByzantineStrategy,
  checkByzantineStrategy,
  getCollusionPlanNumber,
  getEffectiveByzantineSpec,
  isSameByzantineSpec,
  listPublicColluders,
  removeByzantineStrategy,
} from './byzantine-specs.js';
import { type CollusionRegistration, CollusionRegistry, CollusionReporter } from './collusion.js';

/** Maximum number of queued changes to Byzantine behaviour. */
const maxQueuedChanges = 64;

export type ByzantineControllerDependencies = {
  readonly self: NodeId;
  /** The settings of this tab's node, or null if the page only observes. */
  readonly settings: Pick<NodeSettings, 'setByzantine'> | null;
  readonly changed: Listeners<[]>;
  readonly document: Pick<RoomDocuments, 'version'>;
  readonly reachability: Pick<Reachability, 'isPresent' | 'findActingTab'>;
  readonly saver: Saver<{ readonly byzantine: ByzantineRecords }>;
  readonly commands: Pick<RemoteCommands, 'change' | 'sendToNode'>;
};

/**
 * Makes nodes Byzantine, and tracks the secret Byzantine behaviour that this tab knows about. A tab knows
 * about its own node and the nodes that it has configured. If several tabs configure one node, the last
 * command that the node receives wins, except that a student cannot override a host.
 *
 * No document, record or trace event names secret behaviour. It is stored on disk, so it survives a reload.
 */
export class ByzantineController {
  readonly #context: ByzantineControllerDependencies;
  readonly #records: ByzantineRecordStore;
  readonly #changing = new FairTaskQueue(maxQueuedChanges);
  readonly #announcer: ByzantineEndAnnouncer;
  /** Nodes that may not have received this tab's last command. */
  readonly #unreachable: Set<NodeId>;
  readonly #collusion: CollusionReporter;
  readonly #registry = new CollusionRegistry((node, command, done) => this.#send(node, command, done));
  #isRevealingRole = false;
  /** The active runs of the last document. */
  #runs: readonly RunEntry[] = [];

  constructor(context: ByzantineControllerDependencies) {
    this.#context = context;
    const { saver } = context;
    const stored = saver.stored.byzantine;
    this.#records = new ByzantineRecordStore(stored, (byzantine, done) => saver.save({ byzantine }, done));
    this.#announcer = new ByzantineEndAnnouncer(context, this.#records);
    this.#collusion = new CollusionReporter({
      ...context,
      ownSpec: (run) => this.#records.getSpec(run, context.self),
      send: (node, command, done) => this.#send(node, command, done),
    });
    this.#unreachable = new Set(stored.flatMap(({ node }) => (node === context.self ? [] : [node])));
    for (const { node, run, spec } of stored)
      if (node === context.self)
        context.settings?.setByzantine(
          run,
          getEffectiveByzantineSpec(findActiveRun(this.#document, run), spec),
        );
  }

  get #document(): RoomDocument | null {
    return this.#context.document.version?.document ?? null;
  }

  /** True if this tab may end or publish any node's Byzantine behaviour. */
  get #isController(): boolean {
    return isController(this.#context.document.version, this.#context.self);
  }

  /** Returns true if, as far as this tab knows, it was the last to set the node's behaviour. */
  #hasSet(run: RunId, node: NodeId): boolean {
    return this.#records.get(run, node)?.by === this.#context.self;
  }

  /**
   * Returns true if this tab may end its own node's Byzantine behaviour. A student cannot end what the host
   * has set.
   */
  #canEndOwn(run: RunId): boolean {
    const { self } = this.#context;
    return (this.#records.get(run, self)?.by ?? self) === self || this.#isController;
  }

  /** Returns the Byzantine nodes in a run that this tab is allowed to know about. */
  listByzantineNodes({ id, revealed }: RunEntry): readonly ByzantineNodeInfo[] {
    const { self } = this.#context;
    const { strategies: own = [], play, colluders = [] } = this.#records.getSpec(id, self) ?? {};
    const partners = colluders.flatMap((node) =>
      play === undefined || node === self ? [] : { node, strategies: own },
    );
    const canEnd = (node: NodeId): boolean => (node === self ? this.#canEndOwn(id) : this.#isController);
    const publicEntries = revealed.map((entry) => {
      const { node, strategy } = entry;
      // This tab knows that its own node has stopped before the document says so.
      const ended = entry.ended || (node === self && !own.includes(strategy));
      return { node, strategy, revealed: true, ended, canEnd: !ended && canEnd(node) };
    });
    const configured = this.#records.all
      .filter(({ run, by, node }) => run === id && by === self && node !== self)
      .map(({ node, spec }) => ({ node, strategies: spec?.strategies ?? [] }));
    const entries = [
      ...publicEntries,
      ...[...configured, ...partners, { node: self, strategies: own }].flatMap(({ node, strategies }) =>
        strategies
          .filter(
            (strategy) => !publicEntries.some((r) => r.node === node && r.strategy === strategy && !r.ended),
          )
          .map((strategy) => ({ node, strategy, revealed: false, ended: false, canEnd: canEnd(node) })),
      ),
    ];
    return entries.map((entry) => (entry.node === self && play !== undefined ? { ...entry, play } : entry));
  }

  /** Executes another tab's command about this node's Byzantine behaviour. */
  execute(by: NodeId, command: ByzantineCommand, done: DoneCallback): void {
    this.#execute(by, command, (error) => {
      if (error === null && ['setByzantine', 'colluders', 'role'].includes(command.kind)) this.#save(done);
      else done(error);
    });
  }

  #execute(by: NodeId, command: ByzantineCommand, done: DoneCallback): void {
    const { self, commands } = this.#context;
    const run = findActiveRun(this.#document, command.run);
    if (run === null) return done(new QuorateError('not-running', 'That run is not active in this tab.'));
    if (command.kind === 'role') return this.#acceptRole(run, command, done);
    // The reply to any other command depends on this node's role.
    if (isRunSecret(run)) return done(createSecretRunError());
    if (command.kind === 'collude') return this.#acceptRegistration(run, by, command, done);
    if (command.kind === 'colluders') return this.#acceptColluders(run, command, done);
    const own = this.#records.getSpec(run.id, self);
    if (command.kind === 'reveal') {
      if (own === null)
        return done(new QuorateError('bad-fault', `As far as this tab knows, ${self} is not Byzantine.`));
      return commands.change({ kind: 'reveal', run: run.id, node: self, strategies: own.strategies }, done);
    }
    const { spec, amends } = command;
    if (amends && this.#records.get(run.id, self)?.by !== by)
      return done(
        new QuorateError('bad-fault', `Another tab has since changed the Byzantine behaviour of ${self}.`),
      );
    for (const strategy of spec?.strategies ?? []) {
      const problem = checkByzantineStrategy(run, self, strategy);
      if (problem !== null) return done(problem);
    }
    if (by === self && !this.#canEndOwn(run.id))
      return done(
        new QuorateError(
          'not-allowed',
          'The host or a co-host made this node Byzantine, and only they can end it.',
        ),
      );
    const isSamePlan = getCollusionPlanNumber(own) === getCollusionPlanNumber(spec);
    const colluders = own !== null && isSamePlan ? own.colluders : [self];
    this.#setOwn(run, by, spec === null ? null : { ...spec, colluders });
    // If another tab sent the command, that tab updates the document itself.
    if (by === self) this.#announcer.announceOwn();
    if (isSamePlan) return done(null);
    if (by === self) return this.#collusion.reportChange(run.id, () => done(null));
    // Another tab's command has a deadline, so its reply must not wait for a second round trip.
    this.#collusion.reportChange(run.id);
    done(null);
  }

  #setOwn(run: RunEntry, by: NodeId, spec: ByzantineSpec | null): void {
    const { self, settings } = this.#context;
    const active = getEffectiveByzantineSpec(run, spec);
    if (!isSameByzantineSpec(getEffectiveByzantineSpec(run, this.#records.getSpec(run.id, self)), active))
      settings?.setByzantine(run.id, active);
    if (spec === null) this.#records.delete(run.id, self);
    else this.#records.put({ run: run.id, node: self, by, spec });
  }

  /** Stores this node's first role in a run. The reply is the same for every role. */
  #acceptRole(
    run: RunEntry,
    { slot, players }: Extract<ByzantineCommand, { kind: 'role' }>,
    done: DoneCallback,
  ): void {
    const { self } = this.#context;
    if (run.protocol !== 'pbft' || !run.voters.includes(self))
      return done(new QuorateError('unsupported', 'Only a PBFT replica can be played by hand.'));
    if (this.#records.get(run.id, self) !== undefined) return done(null);
    if (players.includes(self))
      this.#setOwn(run, self, {
        strategies: ['manual'],
        plan: 0,
        colluders: players,
        play: { slot, choices: [] },
      });
    else this.#records.put({ run: run.id, node: self, by: self, spec: null });
    this.#revealRole(run);
    done(null);
  }

  /** Records a choice for `node`, which must be this tab's and played by hand. No other tab is contacted. */
  choose(run: RunEntry, node: NodeId, choice: ManualChoice, done: DoneCallback): void {
    const { self } = this.#context;
    const spec = node === self ? this.#records.getSpec(run.id, self) : null;
    if (spec?.play === undefined) return done(createNotPlayerError(node));
    this.#setOwn(run, self, { ...spec, play: addManualChoice(spec.play, choice) });
    this.#save(done);
  }

  /** Announces that this node is played by hand, unless the run is secret. The next document retries a failure. */
  #revealRole(run: RunEntry): void {
    const { self } = this.#context;
    if (this.#isRevealingRole || isRunSecret(run) || this.#records.getSpec(run.id, self)?.play === undefined)
      return;
    if (run.revealed.some(({ node, strategy }) => node === self && strategy === 'manual')) return;
    this.#isRevealingRole = true;
    this.#execute(self, { kind: 'reveal', run: run.id }, (error) => {
      this.#isRevealingRole = false;
      logRevealError(error);
    });
  }

  /** Resends this node's collusion status to `CollusionRegistry`. Call it periodically. */
  refreshCollusion(): void {
    this.#collusion.refresh();
  }

  #acceptRegistration(run: RunEntry, from: NodeId, command: CollusionRegistration, done: DoneCallback): void {
    if (!this.#isController)
      return done(new QuorateError('not-host', 'Register with the host or a co-host.'));
    const problem = checkByzantineStrategy(run, from, 'colluding');
    if (problem === null) this.#registry.register(run, from, command, this.#document?.removed ?? []);
    done(problem);
  }

  #acceptColluders(
    run: RunEntry,
    { plan, members }: Extract<ByzantineCommand, { kind: 'colluders' }>,
    done: DoneCallback,
  ): void {
    const own = this.#records.get(run.id, this.#context.self);
    if (own === undefined || own.spec === null || getCollusionPlanNumber(own.spec) !== plan)
      return done(new QuorateError('bad-fault', 'This node does not collude under that plan.'));
    this.#setOwn(run, own.by, { ...own.spec, colluders: members });
    done(null);
  }

  #send(node: NodeId, command: ByzantineCommand, done: DoneCallback): void {
    if (node === this.#context.self) this.execute(node, command, done);
    else this.#context.commands.sendToNode(node, command, done);
  }

  /** Adds a Byzantine strategy to a node. */
  add(run: RunEntry, node: NodeId, strategy: ByzantineStrategy, plan: number, done: DoneCallback): void {
    const { reachability } = this.#context;
    const problem = this.#refusal(run, node, strategy) ?? checkByzantineStrategy(run, node, strategy);
    if (problem !== null) return done(problem);
    if (!reachability.isPresent(node))
      return done(
        new QuorateError('unreachable', `${node} is not present. If its tab is closed, open it again.`),
      );
    const add = (ended: DoneCallback): void => {
      const [before, amends] = [this.#specOf(run, node), this.#hasSet(run.id, node)];
      this.#set(run.id, node, addByzantineStrategy(before, strategy, plan), amends, (error) => {
        if (error === null) return this.#save(ended);
        // The node no longer has what this tab set earlier, so retry with only the new strategy.
        if (amends && error.code === 'bad-fault') return add(ended);
        // The node may have received the command despite the error, so roll it back.
        this.#set(run.id, node, before, true, () => this.#save(() => ended(error)));
      });
    };
    this.#enqueue(done, add);
  }

  /**
   * Ends one of a node's Byzantine strategies, or all of them if `strategy` is null. If the node is away and
   * this tab set its behaviour, the command is resent when it returns.
   */
  end(run: RunEntry, node: NodeId, strategy: ByzantineStrategy | null, done: DoneCallback): void {
    const refusal = this.#refusal(run, node);
    if (refusal !== null) return done(refusal);
    this.#enqueue(done, (ended) => {
      const [spec, hasSet] = [this.#specOf(run, node), this.#hasSet(run.id, node)];
      if (strategy !== null && spec?.strategies.includes(strategy) !== true)
        return ended(new QuorateError('bad-fault', `As far as this tab knows, ${node} is not ${strategy}.`));
      const left = spec === null || strategy === null ? null : removeByzantineStrategy(spec, strategy);
      this.#set(run.id, node, left, hasSet && strategy !== null, (error) => {
        const isAway = error?.code === 'unreachable';
        // Do not resend later: the node would reject an amendment from this tab.
        if (isAway && !hasSet) this.#records.delete(run.id, node);
        this.#save((failed) => ended(isAway && hasSet ? failed : (error ?? failed)));
      });
    });
  }

  /**
   * Makes every node in a run correct again, as far as this tab is permitted to. It contacts even nodes that
   * it does not know to be Byzantine. An absent node is included only if this tab made it Byzantine.
   */
  endAll(run: RunEntry, done: DoneCallback): void {
    const { self } = this.#context;
    const nodes = run.servers.filter((node) =>
      node === self ? this.#canEndOwn(run.id) : this.#isController,
    );
    let left = nodes.length;
    let failed: QuorateError | null = null;
    if (left === 0) return done(null);
    for (const node of nodes)
      this.end(run, node, null, (error) => {
        if (error?.code !== 'unreachable') failed ??= error;
        left -= 1;
        if (left === 0) done(failed);
      });
  }

  /** Makes a node's Byzantine behaviour public. */
  reveal(run: RunEntry, node: NodeId, done: DoneCallback): void {
    const { self, reachability, commands } = this.#context;
    const refusal = this.#refusal(run, node);
    if (refusal !== null) return done(refusal);
    // Queue this, because an earlier command to the node may still be in flight.
    this.#enqueue(done, (ended) => {
      const spec = this.#specOf(run, node);
      const reveal = { kind: 'reveal', run: run.id } as const;
      if (node === self) this.#execute(self, reveal, ended);
      // Only the node knows its behaviour for certain. If it is away, reveal what this tab knows.
      else if (reachability.isPresent(node) || spec === null) commands.sendToNode(node, reveal, ended);
      else commands.change({ ...reveal, node, strategies: spec.strategies }, ended);
    });
  }

  /**
   * Handles a new connection to `node`. Resends the Byzantine commands that `node` may have missed. Also
   * retries pending changes to the room document, in case `node` can sign them.
   */
  linkUp(node: NodeId): void {
    this.#announcer.announceOwn();
    // Either end of the link may have reloaded and lost its registry.
    if (this.#isController || isController(this.#context.document.version, node)) this.refreshCollusion();
    if (!this.#isController) return;
    // A tab that has reloaded no longer retries its withdrawal.
    this.#registry.verify(node);
    for (const record of this.#records.all)
      if (record.node === node && findActiveRun(this.#document, record.run) !== null)
        this.#sendSpec(record, true, () => this.#save(logSaveError));
  }

  /**
   * Resends Byzantine commands to nodes that missed them while absent and have now returned. Unlike `linkUp`,
   * it also covers nodes that are not directly connected to this tab.
   */
  resendToReturned(): void {
    for (const node of [...this.#unreachable])
      if (this.#context.reachability.isPresent(node) && this.#unreachable.delete(node)) this.linkUp(node);
  }

  /** Applies a new room document, discarding the Byzantine behaviour of runs that have ended. */
  follow({ runs, removed }: RoomDocument): void {
    this.#inheritBehaviours(runs);
    this.#announcer.announceOwn();
    const active = runs.filter(({ running }) => running);
    for (const run of active) this.#followPublicColluders(run);
    this.#runs = active;
    for (const run of active) this.#revealRole(run);
    this.#registry.retain(active);
    this.#registry.purge(removed);
    this.#collusion.retain(active);
    const ended = new Set(runs.filter(({ running }) => !running).map(({ id }) => id));
    const obsolete = this.#records.all.filter(({ run }) => ended.has(run));
    for (const { run, node } of obsolete) this.#records.delete(run, node);
    if (obsolete.length > 0) this.#save(logSaveError);
  }

  /** Applies a public change of this node's partners at once, because the registry's tab may be asleep. */
  #followPublicColluders(run: RunEntry): void {
    const { self } = this.#context;
    const own = this.#records.get(run.id, self);
    const before = this.#runs.find(({ id }) => id === run.id) ?? run;
    const findEntry = ({ revealed }: RunEntry, node: NodeId) =>
      revealed.find((entry) => entry.node === node && entry.strategy === 'colluding');
    const changed = run.servers.filter(
      (node) => findEntry(before, node)?.ended !== findEntry(run, node)?.ended,
    );
    if (!own?.spec || getCollusionPlanNumber(own.spec) !== 1 || changed.length === 0) return;
    const kept = own.spec.colluders.filter((node) => !changed.includes(node));
    const members = [self, ...kept, ...listPublicColluders(run)].filter(
      (node) => !this.#document?.removed.includes(node),
    );
    this.#setOwn(run, own.by, { ...own.spec, colluders: [...new Set(members)].sort() });
    this.#save(logSaveError);
    // The document lacks secret changes and plan numbers, so this list assumes the default plan until the registry corrects it.
    this.#collusion.reportChange(run.id);
  }

  /** Keeps nodes Byzantine in the runs that have started only because the table changed. */
  #inheritBehaviours(runs: readonly RunEntry[]): void {
    for (const [i, run] of runs.entries())
      for (const { run: id, node, by, spec } of run.turnover ? this.#records.all : []) {
        if (id !== runs[i - 1]?.id || !run.voters.includes(node)) continue;
        const kept = spec && {
          ...spec,
          colluders: spec.colluders.filter((each) => run.voters.includes(each)),
        };
        if (node === this.#context.self && run.running) this.#setOwn(run, by, kept);
        else this.#records.put({ run: run.id, node, by, spec: kept });
      }
  }

  #refusal(run: RunEntry, node: NodeId, added?: ByzantineStrategy): QuorateError | null {
    const { settings, document, self } = this.#context;
    if (settings === null)
      return new QuorateError('watching', 'This page is only an observer and has no node.');
    if (isRunSecret(run)) return createSecretRunError();
    const code = checkByzantinePermission(document.version, self, node);
    const isAsked = (task: StudentTask) => 'strategy' in task && task.strategy === (added ?? task.strategy);
    if (code === null) return checkLessonRules(document.version, self, node, isAsked);
    const message =
      node === self
        ? 'The host does not allow students to make their own node Byzantine.'
        : 'Only the host and co-hosts can make other nodes Byzantine or reveal them.';
    return new QuorateError(code, message);
  }

  #enqueue(done: DoneCallback, work: (ended: DoneCallback) => void): void {
    const isTaken = this.#changing.add((ended) =>
      work((error) => {
        ended();
        done(error);
      }),
    );
    if (!isTaken)
      done(new QuorateError('busy', 'Too many changes to Byzantine behaviour are queued. Try again.'));
  }

  /**
   * Returns a node's Byzantine behaviour as far as this tab knows it, or null. A host or co-host that has no
   * record of its own uses the strategies that have been made public.
   */
  #specOf({ id, revealed }: RunEntry, node: NodeId): ByzantineSpec | null {
    const known = this.#records.getSpec(id, node);
    if (known !== null || node === this.#context.self || !this.#isController) return known;
    const strategies = revealed.flatMap((record) =>
      record.node === node && !record.ended ? record.strategy : [],
    );
    return strategies.length === 0 ? null : { strategies, plan: 1, colluders: [] };
  }

  /**
   * Sends a node its new Byzantine behaviour and passes the reply to `done`. If `amends` is true, the node
   * accepts it only if no other tab has changed its behaviour since this tab last did.
   */
  #set(run: RunId, node: NodeId, spec: ByzantineSpec | null, amends: boolean, done: DoneCallback): void {
    this.#sendSpec({ run, node, by: this.#context.self, spec }, amends, done);
    this.#context.changed.emit();
  }

  /**
   * Sends a node the Byzantine behaviour in `record` and passes the reply to `done`. The record is kept until
   * the node confirms that the behaviour has ended or been replaced.
   */
  #sendSpec(record: ByzantineRecord, amends: boolean, done: DoneCallback): void {
    const { run, node, spec } = record;
    const command = { kind: 'setByzantine', run, spec, amends } as const;
    if (node === this.#context.self) return this.#execute(node, command, done);
    if (!this.#records.all.includes(record)) this.#records.put(record);
    this.#context.commands.sendToNode(node, command, (error) => {
      if (error?.code === 'unreachable') this.#unreachable.add(node);
      const isOver = error === null ? spec === null : error.code === 'bad-fault';
      // A newer record may have replaced this one meanwhile.
      const isNewest = this.#records.all.includes(record);
      if (isOver && isNewest) this.#records.delete(run, node);
      if (error === null && isNewest) this.#announcer.announce(run, node, () => done(null));
      else done(error);
    });
  }

  #save(done: DoneCallback): void {
    this.#context.changed.emit();
    this.#records.save(done);
  }
}

const logSaveError = createFailureLogger('Byzantine behaviour could not be saved to disk');
const logRevealError = createFailureLogger('The role of this node could not be revealed');
