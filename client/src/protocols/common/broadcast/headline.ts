import type { NodeId } from '@quorate/shared/core';
import type { Narration, TrackedBroadcast } from '../../../cluster/state/narration/narration-state.js';
import type { ViewState } from '../../../cluster/state/view-state/state.js';
import { quoteUserText } from '../../../ui/redaction/redact.js';
import { markUpNodeName } from '../../../ui/text/sentence.js';
import type { Episode, NarratedRun, Progress } from '../../protocol-view.js';
import { type BroadcastText, broadcastText } from './text.js';

/** How long the last messages of a crashed sender may take to appear in the trace, in ms on this tab's clock. */
const crashSettleMs = 1_000;

/** Describes what has become of the latest broadcast, and why. Returns null while this page lacks the nodes' traces. */
export function describeBroadcast(
  run: NarratedRun,
  episode: Episode,
  own: BroadcastText,
  isNeverRelayed: boolean,
): Progress | null {
  const { narration, nodes, down } = run.state;
  if (
    !run.quorum.voters.every((node) => nodes.get(node)?.observation || down.has(node) || run.wasSilent(node))
  )
    return null;
  const latest = [...narration.broadcasts].at(-1);
  return latest === undefined
    ? describeIdle(run)
    : new BroadcastOutcome(run, latest, own, isNeverRelayed).describe(episode);
}

function describeIdle({ state }: NarratedRun): Progress {
  const text = broadcastText.value;
  const nodes = [...state.narration.members.keys()];
  const isKnown =
    nodes.some((node) => hasAllDeliveries(state, node)) &&
    !nodes.some((node) => readCount(state, node, 'delivered') > 0);
  return isKnown
    ? { text: text.nothing, why: text.nothingWhy, stage: 'idle' }
    : { text: text.prompt, why: text.nothingWhy, stage: 'idle' };
}

function readCount({ nodes }: ViewState, node: NodeId, field: 'delivered' | 'incarnation'): number {
  return Number(nodes.get(node)?.observation?.detail[field]);
}

/** Returns whether this page has a trace of each of a node's incarnations, and as many deliveries as the node reports. */
function hasAllDeliveries(state: ViewState, node: NodeId): boolean {
  const { before = 0, shown = [] } = state.deliveries.get(node) ?? {};
  const incarnations = [...state.tallies.keys()].filter((key) => key.startsWith(`${node} `)).length;
  return (
    incarnations >= readCount(state, node, 'incarnation') &&
    before + shown.length >= readCount(state, node, 'delivered')
  );
}

/** Builds the sentence about one broadcast at the displayed time. */
class BroadcastOutcome {
  readonly #text = broadcastText.value;
  readonly #run: NarratedRun;
  readonly #own: BroadcastText;
  readonly #isNeverRelayed: boolean;
  readonly #id: string;
  readonly #broadcast: TrackedBroadcast;
  readonly #sender: string;
  readonly #value: string;
  readonly #isSenderDown: boolean;
  readonly #running: readonly NodeId[];
  /** The nodes that are not known to have delivered the broadcast, whether or not they are running. */
  readonly #missing: readonly NodeId[];
  readonly #lastDeliveryMs: number;

  constructor(
    run: NarratedRun,
    [id, broadcast]: readonly [string, TrackedBroadcast],
    own: BroadcastText,
    isNeverRelayed: boolean,
  ) {
    const { members } = run.state.narration;
    const { origin, text, deliveredBy } = broadcast;
    const nodes = [...new Set([...run.quorum.voters, ...members.keys(), ...Object.keys(run.status.nodes)])];
    const times = [...deliveredBy.values()].map(({ seenMs }) => seenMs);
    this.#run = run;
    this.#own = own;
    this.#isNeverRelayed = isNeverRelayed;
    this.#id = id;
    this.#broadcast = broadcast;
    this.#sender = this.#name(origin);
    this.#value = quoteUserText(text);
    this.#isSenderDown = run.state.down.has(origin) || members.get(origin)?.isUp === false;
    this.#running = nodes.filter((node) => members.get(node)?.isUp && !run.state.down.has(node));
    this.#missing = nodes.filter(
      (node) => node !== origin && !deliveredBy.has(node) && run.tabOf(node)?.presence !== 'left',
    );
    this.#lastDeliveryMs = Math.max(...times);
  }

  describe({ withholding }: Episode): Progress {
    const { state } = this.#run;
    if (this.#running.length === 0)
      return {
        text: this.#text.allDown,
        why: '',
        stage: 'blocked',
        mentions: this.#run.quorum.voters,
      };
    const missing = this.#missing.filter((node) => hasAllDeliveries(state, node));
    const waiting = missing.filter((node) => this.#running.includes(node));
    if (waiting.length > 0)
      return (
        this.#describeAltered(waiting) ??
        this.#describeLoss(missing) ??
        this.#describeWait(waiting, withholding)
      );
    return (
      this.#describeRescue() ??
      this.#describeLoss(missing) ??
      this.#describeAbsence(missing) ??
      this.#describeCompletion()
    );
  }

  #describeAltered(waiting: readonly NodeId[]): Progress | null {
    const { deliveries } = this.#run.state;
    const victims = waiting.filter((node) =>
      deliveries
        .get(node)
        ?.shown.some(({ id, preview }) => id === this.#id && preview !== this.#broadcast.text),
    );
    if (victims.length === 0) return null;
    return {
      text: this.#text.altered(this.#names(victims), this.#value),
      why: this.#text.alteredWhy,
      stage: 'changed',
    };
  }

  /** Describes a crashed sender's broadcast that no node is going to pass on. */
  #describeLoss(missing: readonly NodeId[]): Progress | null {
    const { state, nowMs } = this.#run;
    const { origin, deliveredBy } = this.#broadcast;
    const isInFlight = [...state.flights.values()].some(
      ({ to, info }) => info.entries > 0 && missing.includes(to),
    );
    if (missing.length === 0 || !this.#hasSenderCrashed() || isInFlight) return null;
    const { seenMs } =
      state.narration.events.findLast((event) => event.kind === 'crashed' && event.nodes.includes(origin)) ??
      {};
    if (seenMs !== undefined && nowMs - seenMs < crashSettleMs) return null;
    if (this.#isNeverRelayed)
      return this.#afterCrash(
        this.#text.lost(this.#cause(), this.#value, this.#names(missing)),
        this.#text.lostWhy,
      );
    const mayHaveCopy = (node: NodeId): boolean =>
      node !== origin && (deliveredBy.has(node) || !missing.includes(node));
    return this.#running.some(mayHaveCopy)
      ? null
      : this.#afterCrash(this.#text.noHolder(this.#cause(), this.#value), this.#text.noHolderWhy);
  }

  /** Describes a broadcast that some running nodes may still deliver. */
  #describeWait(waiting: readonly NodeId[], withholding: readonly NodeId[]): Progress {
    const { cut, events } = this.#run.state.narration;
    const { origin } = this.#broadcast;
    const [text, names] = [this.#text, this.#names(waiting)];
    const holders = this.#running.filter((node) => !this.#missing.includes(node));
    const sources = holders.filter((node) => !this.#isNeverRelayed || node === origin);
    const isCut = (source: NodeId, node: NodeId): boolean =>
      cut.some(([from, to]) => from === source && to === node);
    const isCutFrom = (source: NodeId): boolean => waiting.every((node) => isCut(source, node));
    const change = events.findLast(
      (event) => event.kind === 'cut' || (event.kind === 'restarted' && waiting.includes(event.node)),
    );
    if (sources.length > 0 && sources.every(isCutFrom))
      return {
        text: text.partitioned(this.#value, names),
        why: this.#own.partitionedWhy,
        stage: 'blocked',
        mentions: ['network'],
      };
    const linked = sources.filter((node) => !isCutFrom(node));
    if (linked.length > 0 && linked.every((node) => withholding.includes(node)))
      return {
        text: text.withheld(this.#value, names),
        why: text.withheldWhy(this.#names(linked)),
        stage: 'blocked',
      };
    const reachable = waiting.filter((node) => !sources.every((source) => isCut(source, node)));
    if (reachable.length > 0 && reachable.every((node) => withholding.includes(node)))
      return {
        text: text.spreads(this.#sender, this.#value, names),
        why: text.neverAsksWhy,
        stage: 'working',
      };
    if (this.#isSenderDown)
      return this.#afterCrash(
        text.interrupted(this.#cause(), this.#value, names),
        this.#own.senderCrashedWhy,
      );
    const isCatchingUp = change !== undefined && change.seenMs > this.#lastDeliveryMs;
    const why = isCutFrom(origin)
      ? text.detourWhy(this.#sender)
      : isCatchingUp
        ? this.#own.catchUpWhy
        : this.#own.spreadsWhy(this.#sender);
    return { text: text.spreads(this.#sender, this.#value, names), why, stage: 'working' };
  }

  /** Describes a broadcast that other nodes have relayed for its failed sender. */
  #describeRescue(): Progress | null {
    const { relayers, receivers } = this.#listRelays();
    const hasFailed = this.#hasSenderCrashed() || this.#isSenderDown;
    if (relayers.length === 0 || !hasFailed) return null;
    return this.#afterCrash(
      this.#text.rescued(this.#cause(), relayers, this.#value, receivers),
      this.#own.senderCrashedWhy,
    );
  }

  /** Describes a broadcast that is missing only at nodes that are down. */
  #describeAbsence(missing: readonly NodeId[]): Progress | null {
    if (missing.length === 0) return null;
    const isSilent = missing.some((node) => this.#run.wasSilent(node));
    return {
      text: this.#text[isSilent ? 'unconfirmed' : 'missed'](this.#names(missing), this.#sender, this.#value),
      why: this.#isSenderDown ? this.#own.senderCrashedWhy : this.#own.catchUpWhy,
      stage: 'blocked',
      mentions: missing.filter((node) => this.#run.wasSilent(node) === isSilent),
    };
  }

  #describeCompletion(): Progress {
    const [text, sender, value] = [this.#text, this.#sender, this.#value];
    const { deliveredBy } = this.#broadcast;
    if (this.#missing.length > 0)
      return { text: text.atLeast(deliveredBy.size, sender, value), why: text.atLeastWhy, stage: 'changed' };
    if (this.#isSenderDown)
      return this.#afterCrash(text.outlived(this.#cause(), value), text.outlivedWhy(sender));
    const other = this.#findReordered();
    if (other !== undefined)
      return { text: text.reordered(quoteUserText(other), value), why: text.reorderedWhy, stage: 'changed' };
    const { relayers, receivers } = this.#listRelays();
    const why = relayers.length === 0 ? text.directWhy(sender) : text.relayedWhy(relayers, receivers);
    return { text: text.allDelivered(sender, value), why, stage: 'decided' };
  }

  /** Returns a different value that all nodes have delivered, some before this broadcast and some after it. */
  #findReordered(): string | undefined {
    const { narration, deliveries } = this.#run.state;
    const orders = [...this.#broadcast.deliveredBy.keys()].map(
      (node) => deliveries.get(node)?.shown.map(({ id }) => id) ?? [],
    );
    return [...narration.broadcasts].findLast(
      ([id, { text, deliveredBy }]) =>
        text !== this.#broadcast.text &&
        deliveredBy.size >= orders.length &&
        orders.every((order) => order.includes(id)) &&
        new Set(orders.map((order) => order.indexOf(id) < order.indexOf(this.#id))).size > 1,
    )?.[1].text;
  }

  /** Returns the names of the nodes whose relayed copy was the first to arrive somewhere, and of their receivers. */
  #listRelays() {
    const { origin, deliveredBy } = this.#broadcast;
    // A node's report is untrusted, and could put any text in the headline.
    const relays = [...deliveredBy].flatMap(([to, { relayedBy: from }]) =>
      from !== undefined && to !== origin && this.#run.tabOf(from) !== undefined ? { from, to } : [],
    );
    return {
      relayers: this.#names(relays.map(({ from }) => from)),
      receivers: this.#names(relays.map(({ to }) => to)),
    };
  }

  /** Returns whether the sender is known to have crashed since the broadcast. It may have restarted. */
  #hasSenderCrashed(): boolean {
    const { origin, originIncarnation } = this.#broadcast;
    const { state, wasSilent } = this.#run;
    return (
      (this.#isSenderDown && !wasSilent(origin)) ||
      readCount(state, origin, 'incarnation') > originIncarnation
    );
  }

  #cause(): string {
    const hasLeft = this.#run.tabOf(this.#broadcast.origin)?.presence === 'left';
    return this.#text.causes[hasLeft ? 'left' : this.#hasSenderCrashed() ? 'crashed' : 'silent'](
      this.#sender,
    );
  }

  #afterCrash(text: string, why: string): Progress {
    return { text, why, stage: 'changed', mentions: [this.#broadcast.origin] };
  }

  #name(node: NodeId): string {
    return markUpNodeName(this.#run.nameOf(node));
  }

  #names(nodes: readonly NodeId[]): readonly string[] {
    return [...new Set(nodes)].map((node) => this.#name(node)).sort();
  }
}

/** Counts the recent broadcasts that some running nodes have delivered and others have not. */
export function countPartlyDeliveredBroadcasts({ members, broadcasts }: Narration): number {
  const running = [...members].flatMap(([node, { isUp }]) => (isUp ? [node] : []));
  return [...broadcasts.values()].filter(
    ({ deliveredBy }) => new Set(running.map((node) => deliveredBy.has(node))).size > 1,
  ).length;
}
