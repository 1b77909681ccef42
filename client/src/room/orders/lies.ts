import type { NodeId, RunId } from '@quorate/shared/core';
import type { LiarSpec, Strategy } from '@quorate/shared/faults';
import { QuorateError } from '../../api/error.js';
import type { LiarInfo } from '../../api/types.js';
import type { Lab } from '../../node/index.js';
import type { Change } from '../document/changes.js';
import { type RoomDocument, type RunEntry, runOn, runsOn } from '../document/document.js';
import { lieRefusal, roleOf } from '../document/rights.js';
import type { RoomVersion } from '../document/signed.js';
import type { LieOrder } from '../news/order.js';
import type { Done } from '../tools/done.js';
import { InOrder } from '../tools/in-order.js';
import { CollusionRegistry, type Registration } from './collusion-registry.js';
import { type KeptLie, type KeptLies, keptLiesMax } from './kept-lies.js';
import { activeSpec, collusionPlan, isSameSpec, lessOf, lieProblem, moreOf } from './lie-specs.js';

/** Maximum number of queued changes to Byzantine behaviour. */
const waitingMax = 64;

export type LiesContext = {
  readonly self: NodeId;
  readonly kept: KeptLies;
  readonly save: (lies: KeptLies, done: Done) => void;
  readonly version: () => RoomVersion | null;
  /** This tab's node, or null if the page only observes. */
  readonly lab: Pick<Lab, 'lie'> | null;
  readonly isHere: (node: NodeId) => boolean;
  readonly change: (change: Change, done: Done) => void;
  /** Sends a command directly to another tab, and to no other. */
  readonly order: (node: NodeId, order: LieOrder, done: Done) => void;
  readonly onChange: () => void;
};

/**
 * Manages the secret Byzantine behaviour that this tab knows about: its own node's, and that of the nodes it
 * has configured. Each node is the authority on its own behaviour, and the last command that it received
 * wins.
 */
export class Lies {
  readonly #context: LiesContext;
  /** One record for each node and run. */
  #lies: KeptLies;
  readonly #changing = new InOrder(waitingMax);
  #isRecanting = false;
  /** Nodes that may not have received this tab's last command. */
  readonly #away: Set<NodeId>;
  /** The most recently saved records, as JSON. */
  #saved: string;
  /** Runs in which the host has not acknowledged this node's withdrawal from collusion. The symbol identifies the latest withdrawal. */
  readonly #withdrawals = new Map<RunId, symbol>();
  readonly #registry = new CollusionRegistry((node, order, done) => this.#send(node, order, done));

  constructor(context: LiesContext) {
    this.#context = context;
    this.#lies = context.kept;
    this.#saved = JSON.stringify(context.kept);
    this.#away = new Set(context.kept.flatMap(({ node }) => (node === context.self ? [] : [node])));
    for (const { node, run, spec } of context.kept)
      if (node === context.self) context.lab?.lie(run, activeSpec(runOn(this.#document, run), spec));
  }

  get #document(): RoomDocument | null {
    return this.#context.version()?.document ?? null;
  }

  /**
   * True if this tab is the host or a co-host, and so may end and reveal other nodes' Byzantine behaviour.
   */
  get #isDirecting(): boolean {
    return roleOf(this.#context.version(), this.#context.self) !== 'student';
  }

  #lieOf(run: RunId, node: NodeId): KeptLie | undefined {
    return this.#lies.find((lie) => lie.run === run && lie.node === node);
  }

  #ownLies(run: RunId): readonly Strategy[] {
    return this.#lieOf(run, this.#context.self)?.spec?.strategies ?? [];
  }

  /**
   * Returns the Byzantine behaviour that this tab has set in a run, by node. It includes this tab's node only
   * if this tab set its behaviour.
   */
  #wished(run: RunId): Map<NodeId, LiarSpec> {
    return new Map(
      this.#lies.flatMap(({ by, node, spec, ...lie }) =>
        lie.run === run && by === this.#context.self && spec !== null ? [[node, spec]] : [],
      ),
    );
  }

  /** Returns true if, as far as this tab knows, it was the last to set the node's behaviour. */
  #hasSet(run: RunId, node: NodeId): boolean {
    return this.#lieOf(run, node)?.by === this.#context.self;
  }

  /** Stores a record, replacing any for the same node and run. */
  #put(lie: KeptLie): void {
    this.#forget(lie);
    this.#lies = [...this.#lies, lie].slice(-keptLiesMax);
  }

  #forget({ run, node }: Pick<KeptLie, 'run' | 'node'>): void {
    this.#lies = this.#lies.filter((lie) => lie.run !== run || lie.node !== node);
  }

  /**
   * Returns true if this tab may end its own node's Byzantine behaviour. A student cannot end what the host
   * has set.
   */
  #mayEndOwn(run: RunId): boolean {
    const { self } = this.#context;
    return (this.#lieOf(run, self)?.by ?? self) === self || this.#isDirecting;
  }

  /** Returns the Byzantine nodes in a run that this tab is allowed to know about. */
  liars({ id, revealed }: RunEntry): readonly LiarInfo[] {
    const { self } = this.#context;
    const own = this.#ownLies(id);
    const wished = this.#wished(id);
    wished.delete(self);
    const mayEnd = (node: NodeId): boolean => (node === self ? this.#mayEndOwn(id) : this.#isDirecting);
    const told = revealed.map((liar) => {
      const { node, strategy } = liar;
      // This tab knows that its own node has stopped before the document says so.
      const ended = liar.ended || (node === self && !own.includes(strategy));
      return { node, strategy, revealed: true, ended, mayEnd: !ended && mayEnd(node) };
    });
    const secret = [...wished].map(([node, { strategies }]) => ({ node, strategies }));
    return [
      ...told,
      ...[...secret, { node: self, strategies: own }].flatMap(({ node, strategies }) =>
        strategies
          .filter((strategy) => !told.some((r) => r.node === node && r.strategy === strategy && !r.ended))
          .map((strategy) => ({ node, strategy, revealed: false, ended: false, mayEnd: mayEnd(node) })),
      ),
    ];
  }

  /** Executes another tab's command about this node's Byzantine behaviour. */
  obey(by: NodeId, order: LieOrder, done: Done): void {
    this.#obey(by, order, (error) => {
      if (error === null && (order.kind === 'lie' || order.kind === 'colluders')) this.#save(done);
      else done(error);
    });
  }

  #obey(by: NodeId, order: LieOrder, done: Done): void {
    const { self, change } = this.#context;
    const run = runOn(this.#document, order.run);
    if (run === null) return done(new QuorateError('not-running', 'That run is not active in this tab.'));
    if (order.kind === 'collude') return this.#acceptRegistration(run, by, order, done);
    if (order.kind === 'colluders') return this.#acceptColluders(run, order, done);
    const own = this.#lieOf(run.id, self)?.spec ?? null;
    if (order.kind === 'reveal') {
      if (own === null)
        return done(new QuorateError('bad-fault', `As far as this tab knows, ${self} is not Byzantine.`));
      return change({ kind: 'reveal', run: run.id, node: self, strategies: own.strategies }, done);
    }
    const { spec, amends } = order;
    if (amends && this.#lieOf(run.id, self)?.by !== by)
      return done(new QuorateError('bad-fault', `Another tab has since changed the Byzantine behaviour of ${self}.`));
    for (const strategy of spec?.strategies ?? []) {
      const problem = lieProblem(run, self, strategy);
      if (problem !== null) return done(problem);
    }
    if (by === self && !this.#mayEndOwn(run.id))
      return done(new QuorateError('not-allowed', 'The host or a co-host made this node Byzantine, and only they can end it.'));
    const isSamePlan = collusionPlan(own) === collusionPlan(spec);
    const club = own !== null && isSamePlan ? own.club : [self];
    this.#setOwn(run, by, spec === null ? null : { ...spec, club });
    // If another tab sent the command, that tab updates the document itself.
    if (by === self) this.#recantOwn();
    if (isSamePlan) return done(null);
    if (collusionPlan(spec) === null) this.#withdrawals.set(run.id, Symbol());
    else this.#withdrawals.delete(run.id);
    if (by === self) return this.#register(run, () => done(null));
    // Another tab's order has a deadline, so its reply must not wait for a second round trip.
    this.#register(run, () => undefined);
    done(null);
  }

  #setOwn(run: RunEntry, by: NodeId, spec: LiarSpec | null): void {
    const { self, lab } = this.#context;
    const active = activeSpec(run, spec);
    if (!isSameSpec(activeSpec(run, this.#lieOf(run.id, self)?.spec ?? null), active))
      lab?.lie(run.id, active);
    if (spec === null) this.#forget({ run: run.id, node: self });
    else this.#put({ run: run.id, node: self, by, spec });
  }

  /**
   * Reports this node's collusion to the registry, if a tab that runs one is present. `refreshCollusion`
   * retries after a failure.
   */
  #register(run: RunEntry, settled: () => void): void {
    const { self, isHere } = this.#context;
    const version = this.#context.version();
    const candidates = version === null ? [] : [version.document.host, ...version.charter.coHosts];
    const registry = candidates.find((node) => node === self || isHere(node));
    if (registry === undefined) return settled();
    const spec = this.#lieOf(run.id, self)?.spec ?? null;
    const order = {
      kind: 'collude',
      run: run.id,
      plan: collusionPlan(spec),
      members: spec?.club ?? [],
    } as const;
    const withdrawal = this.#withdrawals.get(run.id);
    this.#send(registry, order, (error) => {
      // A co-host's acknowledgement is not enough: the host may return with this node still in its registry.
      const isAcknowledged = error === null && registry === version?.document.host;
      if (isAcknowledged && this.#withdrawals.get(run.id) === withdrawal) this.#withdrawals.delete(run.id);
      settled();
    });
  }

  /** Registers this node again in every run in which it colludes, and retries unacknowledged withdrawals. Call it periodically. */
  refreshCollusion(): void {
    for (const run of runsOn(this.#document))
      if (this.#ownLies(run.id).includes('colluding') || this.#withdrawals.has(run.id))
        this.#register(run, () => undefined);
  }

  #acceptRegistration(run: RunEntry, from: NodeId, order: Registration, done: Done): void {
    if (!this.#isDirecting) return done(new QuorateError('not-host', 'Register with the host or a co-host.'));
    const problem = lieProblem(run, from, 'colluding');
    if (problem === null) this.#registry.register(run, from, order, this.#document?.removed ?? []);
    done(problem);
  }

  #acceptColluders(
    run: RunEntry,
    { plan, members }: Extract<LieOrder, { kind: 'colluders' }>,
    done: Done,
  ): void {
    const own = this.#lieOf(run.id, this.#context.self);
    if (own === undefined || own.spec === null || collusionPlan(own.spec) !== plan)
      return done(new QuorateError('bad-fault', 'This node does not collude under that plan.'));
    this.#setOwn(run, own.by, { ...own.spec, club: members });
    done(null);
  }

  #send(node: NodeId, order: LieOrder, done: Done): void {
    if (node === this.#context.self) this.obey(node, order, done);
    else this.#context.order(node, order, done);
  }

  /** Updates the document for this node's revealed strategies that have since ended. */
  #recantOwn(): void {
    if (this.#isRecanting) return;
    const { self } = this.#context;
    const run = runsOn(this.#document).find(({ id }) => this.#disproved(id, self).length > 0);
    if (run === undefined) return;
    this.#isRecanting = true;
    this.#recant(run.id, self, this.#disproved(run.id, self), (error) => {
      this.#isRecanting = false;
      // Another strategy may have ended meanwhile. If no signer is present, the next link or document version
      // triggers a retry.
      if (error === null) this.#recantOwn();
    });
  }

  /**
   * Returns the strategies that the document lists as active for a node but that this tab knows have ended.
   */
  #disproved(run: RunId, node: NodeId): readonly Strategy[] {
    const lies = this.#lieOf(run, node)?.spec?.strategies ?? [];
    const revealed = runOn(this.#document, run)?.revealed ?? [];
    return revealed
      .filter((liar) => liar.node === node && !liar.ended && !lies.includes(liar.strategy))
      .map(({ strategy }) => strategy);
  }

  #recant(run: RunId, node: NodeId, strategies: readonly Strategy[], done: Done): void {
    this.#context.change({ kind: 'recant', run, node, strategies: [...strategies] }, (error) => {
      if (error !== null) console.warn(`Could not announce that ${node} is no longer Byzantine: ${error.message}`);
      done(error);
    });
  }

  /** Adds a Byzantine strategy to a node. */
  add(run: RunEntry, node: NodeId, strategy: Strategy, plan: number, done: Done): void {
    const { self, isHere } = this.#context;
    const problem = this.#refusal(node) ?? lieProblem(run, node, strategy);
    if (problem !== null) return done(problem);
    if (node !== self && !isHere(node))
      return done(new QuorateError('unreachable', `${node} is not present. If its tab is closed, open it again.`));
    const add = (ended: Done): void => {
      const [before, amends] = [this.#specOf(run, node), this.#hasSet(run.id, node)];
      this.#set(run.id, node, moreOf(before, strategy, plan), amends, (error) => {
        if (error === null) return this.#save(ended);
        // The node no longer has what this tab set earlier, so retry with only the new strategy.
        if (amends && error.code === 'bad-fault') return add(ended);
        // The node may have received the command despite the error, so roll it back.
        this.#set(run.id, node, before, true, () => this.#save(() => ended(error)));
      });
    };
    this.#inTurn(done, add);
  }

  /**
   * Ends one of a node's Byzantine strategies, or all of them if `strategy` is null. If the node is away and
   * this tab set its behaviour, the command is resent when it returns.
   */
  end(run: RunEntry, node: NodeId, strategy: Strategy | null, done: Done): void {
    const refusal = this.#refusal(node);
    if (refusal !== null) return done(refusal);
    this.#inTurn(done, (ended) => {
      const [spec, hasSet] = [this.#specOf(run, node), this.#hasSet(run.id, node)];
      if (strategy !== null && spec?.strategies.includes(strategy) !== true)
        return ended(new QuorateError('bad-fault', `As far as this tab knows, ${node} is not ${strategy}.`));
      const left = spec === null || strategy === null ? null : lessOf(spec, strategy);
      this.#set(run.id, node, left, hasSet && strategy !== null, (error) => {
        const isAway = error?.code === 'unreachable';
        // Do not resend later: the node would reject an amendment from this tab.
        if (isAway && !hasSet) this.#forget({ run: run.id, node });
        this.#save((failed) => ended(isAway && hasSet ? failed : (error ?? failed)));
      });
    });
  }

  /**
   * Ends all Byzantine behaviour in a run that this tab may end, including any that it does not know about.
   * For absent nodes, it ends only what this tab has set.
   */
  endAll(run: RunEntry, done: Done): void {
    const { self } = this.#context;
    const nodes = run.servers.filter((node) => (node === self ? this.#mayEndOwn(run.id) : this.#isDirecting));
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
  reveal(run: RunEntry, node: NodeId, done: Done): void {
    const { self, isHere, change, order } = this.#context;
    const refusal = this.#refusal(node);
    if (refusal !== null) return done(refusal);
    // Queue this, because an earlier command to the node may still be in flight.
    this.#inTurn(done, (ended) => {
      const spec = this.#specOf(run, node);
      const reveal = { kind: 'reveal', run: run.id } as const;
      if (node === self) this.#obey(self, reveal, ended);
      // Only the node knows its behaviour for certain. If it is away, reveal what this tab knows.
      else if (isHere(node) || spec === null) order(node, reveal, ended);
      else change({ ...reveal, node, strategies: spec.strategies }, ended);
    });
  }

  /**
   * Handles a link coming up. Retries pending document updates, since a signer may now be present. Also
   * resends this tab's commands to the peer, which may have missed them; its reply shows whether they still
   * apply.
   */
  linkUp(node: NodeId): void {
    this.#recantOwn();
    // Either end of the link may have reloaded and lost its registry.
    if (this.#isDirecting || roleOf(this.#context.version(), node) !== 'student') this.refreshCollusion();
    if (!this.#isDirecting) return;
    // A tab that has reloaded no longer retries its withdrawal.
    this.#registry.verify(node);
    for (const lie of this.#lies)
      if (lie.node === node && runOn(this.#document, lie.run) !== null)
        this.#tell(lie, true, () => this.#save(reported));
  }

  /**
   * Resends commands to absent nodes that have returned. This covers nodes without a direct link, for which
   * `linkUp` is not called.
   */
  tellReturned(): void {
    for (const node of [...this.#away])
      if (this.#context.isHere(node) && this.#away.delete(node)) this.linkUp(node);
  }

  /** Applies a new room document, discarding the Byzantine behaviour of runs that have ended. */
  follow({ runs, removed }: RoomDocument): void {
    this.#recantOwn();
    this.#registry.retain(runs.filter(({ running }) => running));
    this.#registry.purge(removed);
    for (const id of this.#withdrawals.keys())
      if (!runs.some((run) => run.id === id && run.running)) this.#withdrawals.delete(id);
    const ended = new Set(runs.filter(({ running }) => !running).map(({ id }) => id));
    const left = this.#lies.filter(({ run }) => !ended.has(run));
    if (left.length === this.#lies.length) return;
    this.#lies = left;
    this.#save(reported);
  }

  #refusal(node: NodeId): QuorateError | null {
    const { lab, version, self } = this.#context;
    if (lab === null) return new QuorateError('watching', 'This page is only an observer and has no node.');
    const code = lieRefusal(version(), self, node);
    if (code === null) return null;
    const why =
      node === self
        ? 'The host does not allow students to make their own node Byzantine.'
        : 'Only the host and co-hosts can make other nodes Byzantine or reveal them.';
    return new QuorateError(code, why);
  }

  #inTurn(done: Done, work: (ended: Done) => void): void {
    const isTaken = this.#changing.add((ended) =>
      work((error) => {
        ended();
        done(error);
      }),
    );
    if (!isTaken) done(new QuorateError('busy', 'Too many changes to Byzantine behaviour are queued. Try again.'));
  }

  /**
   * Returns a node's Byzantine behaviour as far as this tab knows it. If another tab set it, the host and
   * co-hosts use what has been revealed.
   */
  #specOf({ id, revealed }: RunEntry, node: NodeId): LiarSpec | null {
    const known = this.#lieOf(id, node)?.spec ?? null;
    if (known !== null || node === this.#context.self || !this.#isDirecting) return known;
    const strategies = revealed.flatMap((lie) => (lie.node === node && !lie.ended ? lie.strategy : []));
    return strategies.length === 0 ? null : { strategies, plan: 1, club: [] };
  }

  /**
   * Sends a node its Byzantine behaviour and passes on the node's reply. A command that `amends` this tab's
   * previous one is accepted only if no other tab has sent one since.
   */
  #set(run: RunId, node: NodeId, spec: LiarSpec | null, amends: boolean, done: Done): void {
    this.#tell({ run, node, by: this.#context.self, spec }, amends, done);
    this.#context.onChange();
  }

  /**
   * Sends a record to its node and passes on the reply. The record is kept until the node confirms that it
   * has ended or no longer applies.
   */
  #tell(lie: KeptLie, amends: boolean, done: Done): void {
    const { run, node, spec } = lie;
    const order = { kind: 'lie', run, spec, amends } as const;
    if (node === this.#context.self) return this.#obey(node, order, done);
    if (!this.#lies.includes(lie)) this.#put(lie);
    this.#context.order(node, order, (error) => {
      if (error?.code === 'unreachable') this.#away.add(node);
      const isOver = error === null ? spec === null : error.code === 'bad-fault';
      // A newer record may have replaced this one meanwhile.
      const isNewest = this.#lies.includes(lie);
      if (isOver && isNewest) this.#forget(lie);
      const disproved = error === null && isNewest ? this.#disproved(run, node) : [];
      if (disproved.length === 0) done(error);
      else this.#recant(run, node, disproved, () => done(null));
    });
  }

  #save(done: Done): void {
    const { onChange, save } = this.#context;
    onChange();
    const text = JSON.stringify(this.#lies);
    if (text === this.#saved) return done(null);
    this.#saved = text;
    save(this.#lies, done);
  }
}

const reported: Done = (error) => {
  if (error !== null) console.error('Byzantine behaviour could not be saved to disk:', error);
};
