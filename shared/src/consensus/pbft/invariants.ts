import {
  beginWrites,
  byzantineQuorum,
  completeWrites,
  type Effect,
  forgetOldest,
  type InvariantChecker,
  liarsTolerated,
  type NodeId,
  type ProcessEvent,
  type Reign,
  type Rule,
  type Violation,
  valueHeldBy,
  type WriteId,
} from '../../core/index.js';
import { certificateError, type JudgedGroup, newViewError, proofError } from './judged-certificates.js';
import {
  beginLife,
  checkEntries,
  checkViewChangeSent,
  checkWord,
  checkWords,
  createMemory,
  type Found,
  type NodeMemory,
  placesMax,
  remember,
  short,
  standAtSnapshot,
  stateOf,
  wordKey,
} from './judged-node.js';
import type {
  Digest,
  PbftMessage,
  PreparedCertificate,
  ProposalBody,
  Sequence,
  SignedPrePrepare,
  StableCheckpoint,
  StateMeta,
} from './messages.js';
import type { PbftOptions } from './options.js';
import { rules } from './rules.js';
import type { BegunView, PbftState } from './state.js';

type Send = Extract<Effect<PbftMessage>, { type: 'send' }>;

/** What the checker has observed at one sequence number, across all correct replicas. */
type Place = {
  /** For each view, the digest that prepared and the replicas that have persisted its certificate. */
  readonly prepared: Map<Reign, { readonly digest: Digest; readonly holders: Set<NodeId> }>;
  /** The pre-prepare that was accepted in the highest view. */
  accepted: { readonly view: Reign; readonly digest: Digest; readonly node: NodeId } | null;
  /** The digest that prepared at a quorum or was executed, and the earliest view in which that happened. */
  committed: { readonly view: Reign; readonly digest: Digest } | null;
  executed: { readonly digest: Digest; readonly firstIndex: number; readonly entries: number } | null;
  /** The checkpoint digest that correct replicas have announced. */
  checkpoint: Digest | null;
};

/**
 * Checks PBFT's invariants after every step of a correct replica, and ignores Byzantine replicas. The cost of
 * a check is proportional to what the step changed.
 */
export class PbftChecker implements InvariantChecker<PbftState, PbftMessage> {
  readonly rules: readonly Rule[] = rules;
  readonly #group: JudgedGroup;
  readonly #window: number;
  readonly #interval: number;
  readonly #nodes = new Map<NodeId, NodeMemory>();
  readonly #places = new Map<Sequence, Place>();
  readonly #liars = new Set<NodeId>();

  constructor(voters: readonly NodeId[], options: PbftOptions) {
    this.#group = { replicas: voters, quorum: byzantineQuorum(voters.length) };
    this.#window = options.window;
    this.#interval = options.checkpointInterval;
  }

  afterStep(
    node: NodeId,
    state: PbftState,
    event: ProcessEvent<PbftMessage>,
    effects: readonly Effect<PbftMessage>[],
  ): Violation | null {
    if (this.#liars.has(node)) return null;
    const memory = this.#memoryOf(node);
    const durable = completeWrites(memory.mirror, event);
    if (event.type === 'start') beginLife(memory);
    else if (event.type === 'snapshotInstalled') standAtSnapshot(memory);
    beginWrites(memory.mirror, effects);
    let found: Found | null = null;
    for (const { key, value } of durable) found ??= this.#checkDurable(node, memory, key, value);
    found ??= this.#checkState(memory, state);
    for (const effect of effects) found ??= this.#checkEffect(node, memory, state, effect);
    found ??= this.#checkExecuted(node, memory, state);
    remember(memory, state);
    return found === null ? null : { rule: found[0], node, why: found[1] };
  }

  afterCrash(node: NodeId): void {
    const memory = this.#nodes.get(node);
    // A pending write may or may not survive the crash. The disk contents at the next start show which.
    if (memory !== undefined) memory.mirror.pending.length = 0;
  }

  lies(node: NodeId): void {
    this.#liars.add(node);
    this.#nodes.delete(node);
    for (const { prepared } of this.#places.values())
      for (const { holders } of prepared.values()) holders.delete(node);
  }

  /**
   * Checks that every remaining replica has caught up to the highest stable checkpoint (sections 4.3 and
   * 4.6.2).
   */
  atQuiescence(remaining: readonly NodeId[]): Violation | null {
    const low = Math.max(0, ...remaining.map((node) => this.#nodes.get(node)?.low ?? 0));
    for (const node of remaining) {
      const executed = this.#nodes.get(node)?.executed ?? low;
      if (executed < low)
        return { rule: 'catches-up', node, why: `has executed only up to ${executed}, but checkpoint ${low} is stable on another replica` };
    }
    return null;
  }

  #memoryOf(node: NodeId): NodeMemory {
    let memory = this.#nodes.get(node);
    if (memory === undefined) {
      memory = createMemory();
      this.#nodes.set(node, memory);
    }
    return memory;
  }

  #placeOf(sequence: Sequence): Place {
    let place = this.#places.get(sequence);
    if (place === undefined) {
      place = { prepared: new Map(), accepted: null, committed: null, executed: null, checkpoint: null };
      this.#places.set(sequence, place);
      forgetOldest(this.#places, placesMax);
    }
    return place;
  }

  #checkState(memory: NodeMemory, { view, stable, slots }: PbftState): Found | null {
    if (view < memory.view) return ['view-never-back', `view decreased from ${memory.view} to ${view}`];
    const { sequence: low } = stable;
    if (low < memory.low) return ['watermarks', `the low watermark decreased from ${memory.low} to ${low}`];
    if (low % this.#interval !== 0)
      return ['watermarks', `the low watermark ${low} is not a multiple of the checkpoint interval`];
    const places = Object.keys(slots);
    const [first, last] = [Number(places[0] ?? low + 1), Number(places.at(-1) ?? low + 1)];
    if (first > low && last <= low + this.#window) return null;
    return [
      'watermarks',
      `holds slots ${first} to ${last}, but the watermarks are ${low} and ${low + this.#window}`,
    ];
  }

  /**
   * Checks a value that has just become durable. From then on the replica may send it and cannot retract it.
   */
  #checkDurable(node: NodeId, memory: NodeMemory, key: string, value: unknown): Found | null {
    const [kind] = key.split('/');
    if (kind === 'accepted') return checkWord(memory, (value as SignedPrePrepare).body);
    if (kind === 'newView' && value !== null) return checkWords(node, memory, (value as BegunView).newView);
    if (kind !== 'prepared') return null;
    const { view, sequence, digest } = (value as PreparedCertificate).prePrepare.body;
    const place = this.#placeOf(sequence);
    const known = place.prepared.get(view) ?? { digest, holders: new Set() };
    place.prepared.set(view, known);
    if (known.digest !== digest) return twoPrepared(view, sequence, known.digest, digest);
    known.holders.add(node);
    if (known.holders.size < this.#group.quorum) return null;
    return this.#commit(sequence, view, digest);
  }

  #commit(sequence: Sequence, view: Reign, digest: Digest): Found | null {
    const place = this.#placeOf(sequence);
    const { committed, accepted } = place;
    if (committed !== null && committed.digest !== digest) {
      return [
        'committed-survives',
        `${sequence} committed as ${short(committed.digest)} in view ${committed.view}, and as ${short(digest)} in view ${view}`,
      ];
    }
    if (committed === null || view < committed.view) place.committed = { view, digest };
    if (accepted === null || accepted.view <= view || accepted.digest === digest) return null;
    return [
      'committed-survives',
      `${sequence} committed as ${short(digest)} in view ${view}, and ${accepted.node} has accepted ${short(accepted.digest)} in view ${accepted.view}`,
    ];
  }

  #checkEffect(
    node: NodeId,
    memory: NodeMemory,
    state: PbftState,
    effect: Effect<PbftMessage>,
  ): Found | null {
    switch (effect.type) {
      case 'persist':
        for (const op of effect.ops) {
          const found = op.kind === 'set' ? this.#checkWritten(node, state, op.key, op.value) : null;
          if (found !== null) return found;
        }
        return null;
      case 'send':
        return this.#checkSend(node, memory, state, effect);
      case 'commit':
        return effect.isTentative
          ? this.#checkTentative(memory, state, effect.entries)
          : checkEntries(memory, effect.entries);
      case 'installSnapshot':
        return this.#checkInstalled(effect.meta as StateMeta, state);
      default:
        return null;
    }
  }

  #checkWritten(node: NodeId, state: PbftState, key: string, value: unknown): Found | null {
    const [kind] = key.split('/');
    switch (kind) {
      case 'accepted':
        return this.#checkAccepted(node, state, value as SignedPrePrepare);
      case 'prepared':
        return this.#checkPrepared(state, value as PreparedCertificate);
      case 'newView':
        return value === null ? null : this.#checkBegun(node, value as BegunView);
      case 'stable':
        return this.#checkStable(value as StableCheckpoint);
      default:
        return null;
    }
  }

  #checkAccepted(node: NodeId, { stable }: PbftState, { signer, body }: SignedPrePrepare): Found | null {
    const { view, sequence, digest } = body;
    const primary = this.#group.replicas[view % this.#group.replicas.length];
    if (signer !== primary)
      return ['primary-alone-proposes', `accepts ${sequence} in view ${view} from ${signer}`];
    if (sequence <= stable.sequence || sequence > stable.sequence + this.#window) {
      return [
        'watermarks',
        `accepts ${sequence}, but the watermarks are ${stable.sequence} and ${stable.sequence + this.#window}`,
      ];
    }
    return this.#checkSurvives(node, body, digest);
  }

  /**
   * Checks that a proposal does not conflict with a batch that committed at the same sequence number in an
   * earlier view.
   */
  #checkSurvives(node: NodeId, { view, sequence }: ProposalBody, digest: Digest): Found | null {
    const place = this.#placeOf(sequence);
    if (view >= (place.accepted?.view ?? 0)) place.accepted = { view, digest, node };
    const { committed } = place;
    if (committed === null || view <= committed.view || committed.digest === digest) return null;
    return [
      'committed-survives',
      `${sequence} committed as ${short(committed.digest)} in view ${committed.view}, and ${node} accepts ${short(digest)} in view ${view}`,
    ];
  }

  #checkPrepared(state: PbftState, certificate: PreparedCertificate): Found | null {
    const { view, sequence, digest } = certificate.prePrepare.body;
    const why = certificateError(this.#group, certificate);
    if (why !== null) return ['prepared-needs-quorum', `prepared ${sequence} in view ${view} ${why}`];
    if (view !== state.view)
      return ['prepared-needs-quorum', `prepared ${sequence} of view ${view} in view ${state.view}`];
    for (const { signer } of [certificate.prePrepare, ...certificate.prepares]) {
      const words = this.#nodes.get(signer)?.words;
      const isKnown = words === undefined || words.get(wordKey(view, sequence)) === digest;
      if (!isKnown)
        return [
          'prepared-needs-quorum',
          `prepared ${sequence} in view ${view} with a statement that ${signer} never made`,
        ];
    }
    const known = this.#placeOf(sequence).prepared.get(view);
    return known === undefined || known.digest === digest
      ? null
      : twoPrepared(view, sequence, known.digest, digest);
  }

  #checkBegun(node: NodeId, begun: BegunView): Found | null {
    const { view, prePrepares } = begun.newView.body;
    const why = newViewError(this.#group, begun);
    if (why !== null) return ['new-view-as-demanded', `view ${view} is ${why}`];
    for (const { body } of prePrepares) {
      const found = this.#checkSurvives(node, body, body.digest);
      if (found !== null) return found;
    }
    return null;
  }

  #checkStable(stable: StableCheckpoint): Found | null {
    const why = proofError(this.#group, stable);
    if (why !== null) return ['stable-needs-quorum', `the checkpoint at ${stable.sequence} is ${why}`];
    const known = this.#placeOf(stable.sequence).checkpoint;
    if (known === null || known === stable.digest) return null;
    return [
      'equal-checkpoints',
      `${short(stable.digest)} is stable at ${stable.sequence}, but a correct replica announced ${short(known)}`,
    ];
  }

  #checkTentative(
    memory: NodeMemory,
    { tentative, view, isActive, handed, handedIndex }: PbftState,
    entries: Extract<Effect<PbftMessage>, { type: 'commit' }>['entries'],
  ): Found | null {
    const sequence = tentative?.sequence ?? 0;
    const held = memory.mirror.values.get(this.#key('prepared', sequence)) as PreparedCertificate | undefined;
    const body = held?.prePrepare.body;
    const isHeld = body?.view === view && body.sequence === sequence && body.digest === tentative?.digest;
    const isNext = sequence === handed + 1 && entries[0]?.index === handedIndex + 1;
    if (isActive && isHeld && isNext) return null;
    return [
      'tentative-needs-certificate',
      `tentatively executes ${sequence} in view ${view} after ${handed}, but its persisted certificate is from view ${body?.view}`,
    ];
  }

  #checkInstalled(meta: StateMeta, { installing }: PbftState): Found | null {
    const checkpoint = installing?.checkpoint;
    const weak = liarsTolerated(this.#group.replicas.length) + 1;
    const why = checkpoint === undefined ? 'without a proof' : proofError(this.#group, checkpoint, weak);
    if (why !== null)
      return ['stable-needs-quorum', `installs the state at ${meta.sequence}, which is ${why}`];
    const known = this.#places.get(meta.sequence)?.checkpoint ?? null;
    if (known === null || known === checkpoint?.digest) return null;
    return ['equal-checkpoints', `installs a state at ${meta.sequence} that no correct replica has`];
  }

  #checkSend(node: NodeId, memory: NodeMemory, state: PbftState, send: Send): Found | null {
    const { message, after = 0 } = send;
    switch (message.type) {
      case 'prePrepare':
        return message.prePrepare.signer === node
          ? this.#checkWordSent(memory, state, message.prePrepare.body, after)
          : null;
      case 'prepare':
        return this.#checkWordSent(memory, state, message.prepare.body, after);
      case 'commit':
        return this.#checkCommitSent(memory, state, message, after);
      case 'viewChange':
        return message.viewChange.signer === node && state.view === message.viewChange.body.view
          ? checkViewChangeSent(memory, message.viewChange, after)
          : null;
      case 'newView': {
        const { view } = message.newView.body;
        const held = valueHeldBy(memory.mirror, after, 'newView') as BegunView | null | undefined;
        if (message.newView.signer !== node || held?.newView.body.view === view) return null;
        return ['promise-needs-disk', `sends NEW-VIEW for view ${view} before persisting it`];
      }
      case 'checkpoint':
        return this.#checkCheckpointSent(
          node,
          memory,
          message.checkpoints.filter(({ signer }) => signer === node),
        );
      default:
        return null;
    }
  }

  #checkWordSent(memory: NodeMemory, state: PbftState, body: ProposalBody, after: WriteId): Found | null {
    const { view, sequence, digest } = body;
    if (view !== state.view || !state.isActive)
      return ['left-view', `sends a message for ${sequence} in view ${view} after moving to view ${state.view}`];
    const held = valueHeldBy(memory.mirror, after, this.#key('accepted', sequence)) as
      | SignedPrePrepare
      | undefined;
    const said = held?.body;
    if (said?.view === view && said.sequence === sequence && said.digest === digest) return null;
    return [
      'promise-needs-disk',
      `announces that it accepted ${sequence} in view ${view} before persisting it`,
    ];
  }

  #checkCommitSent(memory: NodeMemory, state: PbftState, body: ProposalBody, after: WriteId): Found | null {
    const { view, sequence, digest } = body;
    if (view !== state.view || !state.isActive)
      return ['left-view', `sends COMMIT for ${sequence} in view ${view} after moving to view ${state.view}`];
    const held = valueHeldBy(memory.mirror, after, this.#key('prepared', sequence)) as
      | PreparedCertificate
      | undefined;
    const said = held?.prePrepare.body;
    if (said?.view === view && said.sequence === sequence && said.digest === digest) return null;
    return ['promise-needs-disk', `sends COMMIT for ${sequence} in view ${view} before persisting the certificate`];
  }

  #checkCheckpointSent(
    node: NodeId,
    { mirror }: NodeMemory,
    checkpoints: Extract<PbftMessage, { type: 'checkpoint' }>['checkpoints'],
  ): Found | null {
    for (const { body } of checkpoints) {
      if ((stateOf(mirror)?.sequence ?? 0) < body.sequence) {
        return ['promise-needs-disk', `announces a checkpoint at ${body.sequence} before persisting it`];
      }
      const place = this.#placeOf(body.sequence);
      place.checkpoint ??= body.digest;
      if (place.checkpoint === body.digest) continue;
      return [
        'equal-checkpoints',
        `${node} announces ${short(body.digest)} at ${body.sequence}, but another replica announced ${short(place.checkpoint)}`,
      ];
    }
    return null;
  }

  #checkExecuted(node: NodeId, memory: NodeMemory, state: PbftState): Found | null {
    if (state.executed < memory.executed)
      return ['executed-in-order', `the last executed sequence number decreased from ${memory.executed} to ${state.executed}`];
    let index = memory.handedIndex;
    for (let sequence = memory.handed + 1; sequence <= state.handed; sequence++) {
      const given = state.executing.find((each) => each.sequence === sequence);
      const certificate = state.slots[sequence]?.prepared ?? null;
      if (given === undefined || certificate === null)
        return ['executed-in-order', `${sequence} is skipped`];
      const found = this.#checkHanded(node, state, certificate, index + 1, given.entries);
      if (found !== null) return found;
      index += given.entries;
    }
    if (index === state.handedIndex) return null;
    return [
      'executed-in-order',
      `the store has entries up to ${state.handedIndex}, but the batches account for only ${index}`,
    ];
  }

  #checkHanded(
    node: NodeId,
    state: PbftState,
    { prePrepare }: PreparedCertificate,
    firstIndex: number,
    entries: number,
  ): Found | null {
    const { view, sequence, digest } = prePrepare.body;
    const place = this.#placeOf(sequence);
    const known = place.executed;
    place.executed ??= { digest, firstIndex, entries };
    const isSame =
      known === null ||
      (known.digest === digest && known.firstIndex === firstIndex && known.entries === entries);
    if (!isSame)
      return [
        'agreement',
        `${sequence} is executed as ${short(known.digest)} from entry ${known.firstIndex} on, and as ${short(digest)} from ${firstIndex} on`,
      ];
    const commits = Object.entries(state.slots[sequence]?.commits ?? {}).filter(
      ([replica, commit]) =>
        this.#group.replicas.includes(replica) && commit.view === view && commit.digest === digest,
    );
    const holders = place.prepared.get(view)?.holders;
    const unfounded = commits.find(([replica]) => this.#nodes.has(replica) && holders?.has(replica) !== true);
    if (unfounded !== undefined || commits.length < this.#group.quorum || view !== state.view) {
      const who = commits.map(([replica]) => replica).join(', ');
      return [
        'commit-needs-quorum',
        `${node} executes ${sequence} of view ${view} with commits from (${who}) and certificates at (${[...(holders ?? [])].join(', ')})`,
      ];
    }
    return this.#commit(sequence, view, digest);
  }

  #key(what: 'accepted' | 'prepared', sequence: Sequence): string {
    return `${what}/${sequence % this.#window}`;
  }
}

function twoPrepared(view: Reign, sequence: Sequence, one: Digest, other: Digest): Found {
  return ['one-prepared', `${short(one)} and ${short(other)} prepared at ${sequence} in view ${view}`];
}
