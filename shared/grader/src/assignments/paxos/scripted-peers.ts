import { nextBoolean, nextInt, pickRandom, type RandomState, shuffled } from '@quorate/protocols/core';
import { getMajority, listSends } from '../common/rules.js';
import { sampleTexts } from '../common/workload.js';
import { getOwner, type PaxosCluster, type PaxosMessage, type Proposal } from './formats.js';

export type ProposerMessage = Extract<PaxosMessage, { type: 'Prepare' | 'Accept' }>;
export type PeerMessage = { readonly from: string; readonly message: PaxosMessage };

type Acceptor = {
  readonly id: string;
  promised: number;
  accepted: Proposal | null;
  /** The messages from the tested node, which the acceptor may handle at any time and repeatedly. */
  readonly inbox: ProposerMessage[];
};

/**
 * Plays every node but one. The peers follow Paxos, so everything that the tested node receives could have
 * come from a real cluster. The test decides when they act, and which of their messages arrive.
 */
export class ScriptedPeers {
  /** The node that runs the user's program. */
  readonly node: string;
  readonly acceptors: readonly Acceptor[];
  /** Every message that the peers have sent to the node, whether or not it has arrived. */
  readonly sent: PeerMessage[] = [];
  /** The highest ballot that the node has used. */
  nodeBallot = 0;
  private readonly used = new Set<number>();
  private readonly values: string[];
  private readonly sendsNacks: boolean;
  /** Whether acceptors send `Accepted` to every learner. The peers do so if the node does. */
  private announcesAcceptance = false;
  private responsive: readonly Acceptor[] = [];

  constructor(private readonly cluster: PaxosCluster) {
    const { random, nodes } = cluster;
    const [node = 'n1', ...peers] = shuffled(random, nodes);
    this.node = node;
    this.acceptors = peers.map((id) => ({ id, promised: 0, accepted: null, inbox: [] }));
    this.values = sampleTexts(random, pickRandom(random, [2, 8, 8]));
    this.sendsNacks = nextBoolean(random, 0.7);
    for (const acceptor of this.acceptors)
      cluster.scripted.set(acceptor.id, ({ message }) => {
        if (message.type !== 'Prepare' && message.type !== 'Accept') return;
        acceptor.inbox.push(message);
        if (this.responsive.includes(acceptor)) this.deliver(this.answer(acceptor, message));
      });
    cluster.onStep(({ actions }) => {
      for (const { to, message } of listSends(actions)) {
        if (message.type === 'Prepare') this.nodeBallot = Math.max(this.nodeBallot, message.ballot);
        if (message.type === 'Accepted' && to !== getOwner(message.ballot, nodes))
          this.announcesAcceptance = true;
      }
    });
  }

  get highestBallot(): number {
    return Math.max(this.nodeBallot, ...this.used);
  }

  /** Returns the next value that a client proposes. */
  takeValue(): string {
    const value = this.values.shift() ?? '';
    this.values.push(value);
    return value;
  }

  /** Returns the first unused ballot above `floor` that belongs to a peer. */
  takeBallot(floor: number): number {
    let ballot = floor + 1;
    while (this.used.has(ballot) || getOwner(ballot, this.cluster.nodes) === this.node) ballot += 1;
    this.used.add(ballot);
    return ballot;
  }

  deliver(messages: readonly PeerMessage[]): void {
    for (const { from, message } of messages) this.cluster.sendAs(from, this.node, message);
  }

  /** Lets an acceptor handle a message from the node. Returns its reply, if any, without delivering it. */
  answer(acceptor: Acceptor, message: ProposerMessage): PeerMessage[] {
    const { id, promised, accepted } = acceptor;
    const { ballot } = message;
    if (ballot < promised) return this.sendsNacks ? [this.send(id, { type: 'Nack', ballot, promised })] : [];
    acceptor.promised = ballot;
    if (message.type === 'Prepare') return [this.send(id, { type: 'Promise', ballot, accepted })];
    acceptor.accepted = { ballot, value: message.value };
    return [this.send(id, { type: 'Accepted', ...acceptor.accepted })];
  }

  /** Starts a peer's ballot whose `Prepare` reaches no other peer. */
  prepare(ballot: number): PeerMessage {
    return this.send(getOwner(ballot, this.cluster.nodes), { type: 'Prepare', ballot });
  }

  /**
   * Runs a peer's ballot among the peers, usually without choosing a value. Returns its messages to the node.
   * The quorum avoids accepted proposals where it can, so that ballots have different values.
   */
  compete(random: RandomState, ballot: number, wins = false): PeerMessage[] {
    const majority = getMajority(this.cluster.nodes);
    const prepare = this.prepare(ballot);
    const eligible = shuffled(random, this.acceptors).filter(({ promised }) => promised < ballot);
    const quorum = [...eligible]
      .sort((a, b) => (a.accepted?.ballot ?? 0) - (b.accepted?.ballot ?? 0))
      .slice(0, majority);
    for (const acceptor of quorum) acceptor.promised = ballot;
    if (quorum.length < majority) return [prepare];
    const proposal = { ballot, value: quorum.at(-1)?.accepted?.value ?? this.takeValue() };
    const messages = [prepare, this.send(prepare.from, { type: 'Accept', ...proposal })];
    const voters = eligible.slice(
      0,
      wins ? majority : nextInt(random, 0, nextBoolean(random, 0.7) ? 1 : majority),
    );
    for (const acceptor of voters) {
      acceptor.promised = ballot;
      acceptor.accepted = proposal;
      if (this.announcesAcceptance) messages.push(this.send(acceptor.id, { type: 'Accepted', ...proposal }));
    }
    if (voters.length === majority) this.send(prepare.from, { type: 'Decided', value: proposal.value });
    return messages;
  }

  /** Lets the peers choose a value without the node, and returns their `Decided`. */
  choose(random: RandomState): PeerMessage[] {
    this.compete(random, this.takeBallot(this.highestBallot), true);
    return this.sent.slice(-1);
  }

  /** From now on, just enough peers for a majority with the node answer its new messages at once. */
  respondWithBareMajority(): void {
    this.responsive = this.acceptors.slice(0, getMajority(this.cluster.nodes) - 1);
  }

  private send(from: string, message: PaxosMessage): PeerMessage {
    this.sent.push({ from, message });
    return { from, message };
  }
}
