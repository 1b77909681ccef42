/*
 * Byzantine behaviour is secret: no document, tab record or trace event names it until someone reveals it. Only the
 * node's own tab, the tab that set it and, for collusion, the `CollusionRegistry` know of it.
 *
 * The node's tab is the authority (`OwnBehaviour`). The last command that it receives wins, except that a student
 * cannot override a host. Any other tab has only a record of what it last sent, which may be out of date. It
 * therefore marks a command that builds on that record with `amends`, and the node refuses the command if another
 * tab has changed it since. This file sends the commands, and routes those that arrive.
 */
import type { NodeId, RunId } from '@quorate/protocols/core';
import type {
  ByzantineBehaviourName,
  ByzantineSpec,
  ByzantineStrategy,
  ManualPlay,
} from '@quorate/runtime/faults';
import { QuorateError } from '../../../api/error.js';
import type { StudentTask } from '../../../api/lessons.js';
import type { ByzantineNodeInfo } from '../../../api/types.js';
import { FairTaskQueue } from '../../../net/index.js';
import {
  checkByzantinePermission,
  checkLessonRules,
  createSecretRunError,
  type DoneCallback,
  findActiveRun,
  getActiveRun,
  isController,
  isRunSecret,
  type RoomDocument,
  type RunEntry,
} from '../../state/index.js';
import type { ByzantineCommand } from '../../transport/index.js';
import { createAbsentError } from '../remote-commands/remote-commands.js';
import { type ByzantineRecord, ByzantineRecordStore } from './byzantine-records.js';
import {
  addByzantineStrategy,
  checkByzantineStrategy,
  findEndAnnouncement,
  removeByzantineStrategy,
} from './byzantine-specs.js';
import { CollusionRegistry, type SendByzantineCommand } from './collusion.js';
import { type ByzantineDependencies, OwnBehaviour } from './own-behaviour.js';

/** Maximum number of queued changes to Byzantine behaviour. */
const maxQueuedChanges = 64;

/** Makes nodes Byzantine, and tracks the Byzantine behaviour that this tab may know about. */
export class ByzantineController {
  readonly own: OwnBehaviour;
  readonly #context: ByzantineDependencies;
  readonly #records: ByzantineRecordStore;
  /** This tab's changes run one at a time, because each builds on the record that the previous one has left. */
  readonly #changes = new FairTaskQueue(maxQueuedChanges);
  /** The nodes that may not have received this tab's last command. */
  readonly #unconfirmed: Set<NodeId>;
  #registry: CollusionRegistry | null = null;
  /** The active run in the previous version of the document. */
  #followedRun: RunEntry | null = null;

  constructor(context: ByzantineDependencies) {
    const { self } = context;
    this.#context = context;
    this.#records = new ByzantineRecordStore(context);
    this.own = new OwnBehaviour(context, this.#records, this.#send);
    this.#unconfirmed = new Set(this.#records.all.flatMap(({ node }) => (node === self ? [] : node)));
  }

  /** Returns the Byzantine nodes in a run that this tab is allowed to know about. */
  listByzantineNodes({ id, revealed }: RunEntry): readonly ByzantineNodeInfo[] {
    const { self } = this.#context;
    const { strategies: own = [], play, colluders = [] } = this.own.getSpec(id) ?? {};
    const published = revealed.map(({ node, strategy, ended }) => ({
      node,
      strategy,
      revealed: true,
      // This tab knows that its own node has stopped before the document says so.
      ended: ended || (node === self && !own.includes(strategy)),
    }));
    const sent = this.#records.all.filter(({ run, by, node }) => run === id && by === self && node !== self);
    // Only those who play by hand are shown their partners.
    const partners = play === undefined ? [] : colluders.filter((node) => node !== self);
    const secret = [
      ...sent.flatMap(({ node, spec }) => spec?.strategies.map((strategy) => ({ node, strategy })) ?? []),
      ...[...partners, self].flatMap((node) => own.map((strategy) => ({ node, strategy }))),
    ].filter((a) => !published.some((b) => a.node === b.node && a.strategy === b.strategy && !b.ended));
    return [...published, ...secret.map((entry) => ({ ...entry, revealed: false, ended: false }))].map(
      (entry) => {
        const played = entry.node === self ? play : sent.find(({ node }) => node === entry.node)?.spec?.play;
        const canEnd = !entry.ended && this.#mayEnd(id, entry.node);
        return { ...entry, canEnd, ...(played !== undefined && { play: played }) };
      },
    );
  }

  /* This tab's requests */

  add(run: RunEntry, node: NodeId, strategy: ByzantineStrategy, plan: number, done: DoneCallback): void {
    const problem = this.#checkRequest(run, node, strategy) ?? checkByzantineStrategy(run, node, strategy);
    if (problem !== null) return done(problem);
    if (!this.#context.reachability.isPresent(node)) return done(createAbsentError(node));
    const add = (ended: DoneCallback): void => {
      const [before, amends] = [this.#getKnownSpec(run, node), this.#hasSet(run, node)];
      this.#set(run, node, addByzantineStrategy(before, strategy, plan), amends, (error) => {
        if (error === null) return this.#records.save(ended);
        // The refusal has deleted this tab's outdated record, so the second try sends only the new strategy.
        if (amends && error.code === 'bad-fault') return add(ended);
        // The node may have received the command despite the error, so roll it back.
        this.#set(run, node, before, true, () => this.#records.save(() => ended(error)));
      });
    };
    this.#enqueue(done, add);
  }

  /** Replaces a node's behaviour with a player's choices. After a failure, this tab's record has the earlier ones. */
  play(run: RunEntry, node: NodeId, play: ManualPlay, done: DoneCallback): void {
    const problem = this.#checkRequest(run, node, 'manual');
    if (problem !== null) return done(problem);
    if (!this.#context.reachability.isPresent(node)) return done(createAbsentError(node));
    this.#enqueue(done, (ended) => {
      const before = this.#getKnownSpec(run, node);
      this.#set(run, node, { strategies: ['manual'], plan: 0, colluders: [], play }, false, (error) => {
        if (error === null) return this.#records.save(ended);
        this.#set(run, node, before, true, () => this.#records.save(() => ended(error)));
      });
    });
  }

  /**
   * Ends one of a node's Byzantine strategies, or all of them if `strategy` is null. If the node is away and
   * this tab set its behaviour, the command is resent when it returns.
   */
  end(run: RunEntry, node: NodeId, strategy: ByzantineStrategy | null, done: DoneCallback): void {
    const refusal = this.#checkRequest(run, node);
    if (refusal !== null) return done(refusal);
    this.#enqueue(done, (ended) => {
      const [spec, hasSet] = [this.#getKnownSpec(run, node), this.#hasSet(run, node)];
      if (strategy !== null && spec?.strategies.includes(strategy) !== true)
        return ended(new QuorateError('bad-fault', `As far as this tab knows, ${node} is not ${strategy}.`));
      const left = spec === null || strategy === null ? null : removeByzantineStrategy(spec, strategy);
      this.#set(run, node, left, hasSet && strategy !== null, (error) => {
        const isAway = error?.code === 'unreachable';
        // A resent command amends, so the node would refuse it from any other tab.
        if (isAway && !hasSet) this.#records.delete(run.id, node);
        this.#records.save((failed) => ended(isAway && hasSet ? failed : (error ?? failed)));
      });
    });
  }

  /** Makes every node correct that this tab may change. It contacts all of them, because any may have a secret. */
  endAll(run: RunEntry, done: DoneCallback): void {
    const nodes = run.servers.filter((node) => this.#mayEnd(run.id, node));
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

  /** Makes a node's Byzantine behaviour public. The node does so itself or, if it is away, this tab reveals what it knows. */
  reveal(run: RunEntry, node: NodeId, done: DoneCallback): void {
    const { self, reachability, commands } = this.#context;
    const refusal = this.#checkRequest(run, node);
    if (refusal !== null) return done(refusal);
    this.#enqueue(done, (ended) => {
      const [spec, reveal] = [this.#getKnownSpec(run, node), { kind: 'reveal', run: run.id } as const];
      if (node === self || reachability.isPresent(node) || spec === null) this.#send(node, reveal, ended);
      else commands.change({ ...reveal, node, strategies: spec.strategies }, ended);
    });
  }

  #checkRequest(run: RunEntry, node: NodeId, added?: ByzantineBehaviourName): QuorateError | null {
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
    const isTaken = this.#changes.add((ended) =>
      work((error) => {
        ended();
        done(error);
      }),
    );
    if (!isTaken)
      done(new QuorateError('busy', 'Too many changes to Byzantine behaviour are queued. Try again.'));
  }

  #set(run: RunEntry, node: NodeId, spec: ByzantineSpec | null, amends: boolean, done: DoneCallback): void {
    const { self, changed } = this.#context;
    const record = { run: run.id, node, by: self, spec };
    if (node === self) this.execute(self, { kind: 'setByzantine', run: run.id, spec, amends }, done);
    else {
      this.#records.put(record);
      this.#sendRecord(record, amends, done);
    }
    changed.emit();
  }

  /** Sends another node its record. The record stays until the node confirms that the behaviour has ended or been replaced. */
  #sendRecord(record: ByzantineRecord, amends: boolean, done: DoneCallback): void {
    const { run, node, spec } = record;
    this.#send(node, { kind: 'setByzantine', run, spec, amends }, (error) => {
      if (error?.code === 'unreachable') this.#unconfirmed.add(node);
      // The reply says nothing about a newer record.
      if (!this.#records.all.includes(record)) return done(error);
      if (error === null ? spec === null : error.code === 'bad-fault') this.#records.delete(run, node);
      const end = error === null && findEndAnnouncement(findActiveRun(this.#document, run), node, spec);
      if (!end) return done(error);
      // The command has succeeded in any case, and the node also publishes the end.
      this.#context.commands.change(end, (failed) => {
        if (failed !== null)
          console.warn(`Could not announce that ${node} is no longer Byzantine: ${failed.message}`);
        done(null);
      });
    });
  }

  readonly #send: SendByzantineCommand = (node, command, done) => {
    if (node === this.#context.self) this.execute(node, command, done);
    else this.#context.commands.sendToNode(node, command, done);
  };

  /* Events */

  /** Executes a command from this tab or another, whose permission has been checked. */
  execute(by: NodeId, command: ByzantineCommand, done: DoneCallback): void {
    const run = findActiveRun(this.#document, command.run);
    if (run === null) return done(new QuorateError('not-running', 'That run is not active in this tab.'));
    if (command.kind === 'role') return this.own.acceptRole(run, command, done);
    // The reply to any other command depends on this node's role.
    if (isRunSecret(run)) return done(createSecretRunError());
    if (command.kind === 'setByzantine') return this.own.set(run, by, command, done);
    if (command.kind === 'colluders') return this.own.acceptColluders(run, command, done);
    if (command.kind === 'reveal') return this.own.reveal(run, done);
    if (!this.#isController)
      return done(new QuorateError('not-host', 'Register with the host or a co-host.'));
    const problem = checkByzantineStrategy(run, by, 'colluding');
    if (problem !== null) return done(problem);
    if (this.#registry?.run !== run.id) this.#registry = new CollusionRegistry(run.id, this.#send);
    this.#registry.register(run, by, command, this.#document?.removed ?? []);
    done(null);
  }

  /** Repeats whatever `node` may have missed. It may also be the signer that a pending announcement lacks. */
  linkUp(node: NodeId): void {
    this.own.publish();
    // Either end of the link may have reloaded and lost its registry, or its pending withdrawal.
    if (this.#isController || isController(this.#context.document.version, node)) this.own.refreshCollusion();
    if (!this.#isController) return;
    this.#registry?.verify(node);
    for (const record of this.#records.all)
      if (record.node === node && findActiveRun(this.#document, record.run) !== null)
        this.#sendRecord(record, true, () => this.#records.save());
  }

  /** Resends the commands that nodes missed while absent. In a large room, a node can return without a link to this tab. */
  resendToReturned(): void {
    for (const node of [...this.#unconfirmed])
      if (this.#context.reachability.isPresent(node) && this.#unconfirmed.delete(node)) this.linkUp(node);
  }

  /** Applies a new version of the document. The records of a run end with it. */
  follow(document: RoomDocument): void {
    const { runs, removed } = document;
    const [before, run] = [this.#followedRun, getActiveRun(document)];
    this.#followedRun = run;
    this.#inheritBehaviours(runs);
    if (run !== null) this.own.adoptSituation(run);
    this.own.publish();
    if (run !== null && before?.id === run.id) this.own.followPublicColluders(before, run, removed);
    if (this.#registry?.run !== run?.id) this.#registry = null;
    this.#registry?.drop(removed);
    const obsolete = this.#records.all.filter((record) =>
      runs.some(({ id, running }) => id === record.run && !running),
    );
    for (const record of obsolete) this.#records.delete(record.run, record.node);
    if (obsolete.length > 0) this.#records.save();
  }

  /** Keeps nodes Byzantine in the runs that have started only because the table changed. */
  #inheritBehaviours(runs: readonly RunEntry[]): void {
    for (const [i, run] of runs.entries())
      for (const { run: id, node, by, spec } of run.turnover && !run.situation ? this.#records.all : []) {
        if (id !== runs[i - 1]?.id || !run.voters.includes(node)) continue;
        const kept = spec && {
          ...spec,
          colluders: spec.colluders.filter((each) => run.voters.includes(each)),
          // The old run's requests are gone.
          ...(spec.play && { play: { ...spec.play, slot: null, choices: [] } }),
        };
        if (node === this.#context.self && run.running) this.own.apply(run, by, kept);
        else this.#records.put({ run: run.id, node, by, spec: kept });
      }
  }

  /* What this tab knows */

  get #document(): RoomDocument | null {
    return this.#context.document.version?.document ?? null;
  }

  /** True if this tab may end or publish any node's Byzantine behaviour. */
  get #isController(): boolean {
    return isController(this.#context.document.version, this.#context.self);
  }

  #mayEnd(run: RunId, node: NodeId): boolean {
    return node === this.#context.self ? this.own.mayChange(run) : this.#isController;
  }

  /** Returns true if, as far as this tab knows, it was the last to set the node's behaviour. */
  #hasSet({ id }: RunEntry, node: NodeId): boolean {
    return this.#records.get(id, node)?.by === this.#context.self;
  }

  /** Returns a node's behaviour according to this tab's record or, if a controller has none, to the document. */
  #getKnownSpec({ id, revealed }: RunEntry, node: NodeId): ByzantineSpec | null {
    const known = this.#records.getSpec(id, node);
    if (known !== null || node === this.#context.self || !this.#isController) return known;
    const strategies = revealed.flatMap((entry) =>
      entry.node === node && !entry.ended ? entry.strategy : [],
    );
    return strategies.length === 0 ? null : { strategies, plan: 1, colluders: [] };
  }
}
