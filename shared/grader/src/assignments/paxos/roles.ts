/*
 * The tests in which one node runs the user's program among scripted peers. A run is a random sequence of moves,
 * and `PaxosRules` checks each reaction. Such runs are cheap, and reach states that a whole cluster rarely does.
 */

import { nextBoolean, nextInt, pickRandom, type RandomState, shuffled } from '@quorate/protocols/core';
import { listSends } from '../common/rules.js';
import { allowWork, longOutageMs } from '../common/workload.js';
import { last, receives } from '../harness/cause.js';
import type { AssignmentsText } from '../languages.js';
import { type PaxosCluster, replyTypes } from './formats.js';
import { deadlineMs } from './schedules.js';
import { type PeerMessage, ScriptedPeers } from './scripted-peers.js';

type Text = AssignmentsText['paxos'];
type Move = readonly [weight: number, play: (random: RandomState) => void];

/** Sends a node the messages of many ballots, with gaps, duplicates and out of order. */
export function testAcceptor(cluster: PaxosCluster, text: Text, { restarts }: { restarts: boolean }): void {
  const driver = new Driver(cluster, text);
  const { peers } = driver;
  const maxGap = pickRandom(cluster.random, [1, 4, 40, 2 ** 30]);
  driver.play(24, [
    [4, (random) => driver.compete(random, peers.highestBallot + nextInt(random, 0, maxGap))],
    [4, (random) => driver.deliverOldMessage(random)],
    [2, () => driver.probe()],
    [restarts ? 2 : 0, () => driver.restart()],
  ]);
  const late = peers.compete(cluster.random, peers.takeBallot(peers.highestBallot));
  driver.probe();
  // A long pause is expensive for a program with a ticker, so only some runs include one.
  if (nextBoolean(cluster.random, 0.1)) cluster.runUntil(longOutageMs, allowWork(cluster, 1_500));
  peers.deliver(late);
  driver.probe();
  peers.deliver(peers.choose(cluster.random));
  driver.settle();
  cluster.expectProgress(deadlineMs, () => cluster.checker.findPending(cluster.nodes));
  if (restarts) driver.restart();
  driver.play(4, [[1, (random) => driver.deliverOldMessage(random)]]);
  driver.probe();
}

/** Lets a node propose while replies are lost, late and duplicated, and while other ballots reach its acceptor. */
export function testProposer(cluster: PaxosCluster, text: Text, { restarts }: { restarts: boolean }): void {
  const driver = new Driver(cluster, text);
  const { peers } = driver;
  const { length: n } = cluster.nodes;
  const propose = () => cluster.request(peers.node, { type: 'propose', value: peers.takeValue() });
  const restart = () => {
    driver.restart();
    propose();
  };
  driver.play(nextInt(cluster.random, 0, 4), [
    [1, (random) => driver.compete(random, peers.highestBallot + nextInt(random, 0, 1))],
  ]);
  if (nextBoolean(cluster.random, 0.7)) driver.probe();
  propose();
  driver.settle();
  const moves: Move[] = [
    [3 * n, (random) => driver.answer(random)],
    [3, (random) => driver.deliverOldMessage(random)],
    [2, (random) => driver.deliverOldReplies(random)],
    [2, (random) => driver.promiseAll(random)],
    [1, (random) => driver.delayAcceptance(random)],
    [2, () => driver.waitForRetry()],
    // A proposer need not skip ballots, so its competitors stay close to it.
    [1, (random) => driver.compete(random, Math.max(0, peers.nodeBallot + nextInt(random, -n, n)))],
    [1, () => driver.probe()],
    [1, propose],
    [restarts ? 2 : 0, restart],
    [restarts ? 2 : 0, (random) => driver.answer(random, restart)],
  ];
  driver.play(nextInt(cluster.random, 2, 10 * n), moves, () => driver.hasDecided);
  peers.respondWithBareMajority();
  // Without `Nack`, a proposer that has backed off needs several long timeouts to pass its competitors' ballots.
  cluster.expectProgress(4 * deadlineMs, () => cluster.checker.findPending(cluster.nodes));
  driver.play(3, moves);
  driver.probe();
}

class Driver {
  readonly peers: ScriptedPeers;
  hasDecided = false;
  /** The longest time that the node has taken to answer. A program may queue its messages. */
  private reactionMs = 0;
  private highestDelivered = 0;
  private ballotBeforeDecision = 0;
  private moveCount = 0;
  private retryCount = 0;
  private readonly delivered = new Set<string>();
  /** The replies that the node has sent since the last delivery. */
  private readonly replies = new Set<string>();

  constructor(
    private readonly cluster: PaxosCluster,
    private readonly text: Text,
  ) {
    this.peers = new ScriptedPeers(cluster);
    cluster.network.latencyMs = { min: 1, max: 1 };
    cluster.onStep(({ input, actions }) => {
      if (!this.hasDecided) this.ballotBeforeDecision = this.peers.highestBallot;
      this.hasDecided ||= actions.some(({ kind }) => kind === 'output');
      if (input.kind === 'message' && input.message.type === 'Nack')
        this.highestDelivered = Math.max(this.highestDelivered, input.message.promised);
      for (const { to, message } of listSends(actions))
        this.replies.add(
          message.type === 'Decided' ? `${to} Decided` : `${to} ${message.type} ${message.ballot}`,
        );
    });
    cluster.start();
  }

  /** A bound on the node's ballots. A decision may have cancelled a queued `Prepare` that it had promised itself. */
  private get maxOwnBallot(): number {
    return Math.max(
      this.peers.nodeBallot,
      this.hasDecided ? this.ballotBeforeDecision + 10 * this.cluster.nodes.length : 0,
    );
  }

  /** Plays random moves, any of which shrinking may remove. Each run favours different moves. */
  play(count: number, moves: readonly Move[], isDone = () => false): void {
    const { random, recorder } = this.cluster;
    const weighted = moves.flatMap(([weight, play]) =>
      Array.from({ length: weight * pickRandom(random, [1, 1, 4]) }, () => play),
    );
    for (let i = 0; i < count; i++) {
      const choice = `move ${++this.moveCount}`;
      if (isDone() || !recorder.allows(choice)) continue;
      const moveRandom = recorder.createRandom(choice);
      pickRandom(moveRandom, weighted)(moveRandom);
      this.settle();
    }
  }

  /** Waits until the node's reaction to the last message has reached its peers. */
  settle(): void {
    this.cluster.runFor(this.reactionMs + 2);
  }

  restart(): void {
    this.cluster.crash(this.peers.node);
    this.cluster.runFor(1);
    this.cluster.start();
  }

  /** Sends a `Prepare` with a new highest ballot, whose answer reveals the state of the node's acceptor. */
  probe(): void {
    const { peers } = this;
    this.deliver(peers.prepare(peers.takeBallot(Math.max(peers.highestBallot, this.maxOwnBallot))));
  }

  compete(random: RandomState, floor: number): void {
    for (const sent of this.peers.compete(random, this.peers.takeBallot(floor)))
      if (nextBoolean(random, 0.5)) this.deliver(sent);
  }

  /**
   * Lets a random acceptor handle one of the node's messages, usually the latest. Calls `interrupt` when the
   * node has handled the reply, before any message that the node sends to itself arrives.
   */
  answer(random: RandomState, interrupt?: () => void): void {
    const { peers, cluster } = this;
    const acceptor = pickRandom(random, peers.acceptors);
    const message = acceptor.inbox.at(nextBoolean(random, 0.85) ? -1 : -nextInt(random, 2, 3));
    if (message === undefined) return;
    const replies = peers.answer(acceptor, message);
    if (nextBoolean(random, 0.8)) peers.deliver(replies);
    if (interrupt !== undefined) {
      let hasArrived = false;
      cluster.schedule(1, () => {
        hasArrived = true;
      });
      cluster.runUntil(1, () => hasArrived);
      interrupt();
    } else if (acceptor.promised > peers.nodeBallot && nextBoolean(random, 0.5)) this.waitForRetry();
  }

  /** Lets every acceptor handle the latest `Prepare`, so that some promises arrive after the majority. */
  promiseAll(random: RandomState): void {
    const { peers } = this;
    for (const acceptor of shuffled(random, peers.acceptors)) {
      const prepare = acceptor.inbox.findLast(({ type }) => type === 'Prepare');
      if (prepare !== undefined) peers.deliver(peers.answer(acceptor, prepare));
    }
  }

  /** Delays one acceptor's `Accepted` until the node has reached phase 2 of its next ballot. */
  delayAcceptance(random: RandomState): void {
    const { peers } = this;
    this.promiseAll(random);
    this.settle();
    const acceptor = pickRandom(random, peers.acceptors);
    const accept = acceptor.inbox.findLast(({ type }) => type === 'Accept');
    if (accept === undefined) return;
    const replies = peers.answer(acceptor, accept);
    this.waitForRetry();
    this.settle();
    this.promiseAll(random);
    this.settle();
    peers.deliver(replies);
  }

  deliverOldMessage(random: RandomState): void {
    const candidates = this.peers.sent.slice(pickRandom(random, [0, -5]));
    if (candidates.length > 0) this.deliver(pickRandom(random, candidates));
  }

  deliverOldReplies(random: RandomState): void {
    const type = pickRandom(random, ['Promise', 'Accepted', 'Nack']);
    const replies = this.peers.sent.filter(({ message }) => message.type === type);
    this.peers.deliver(shuffled(random, replies).slice(0, this.peers.acceptors.length));
  }

  /** Waits for the node's next ballot. The number of waits is limited, because a proposer may back off. */
  waitForRetry(): void {
    const { nodeBallot } = this.peers;
    if (++this.retryCount <= 4)
      this.cluster.runUntil(5_000, () => this.hasDecided || this.peers.nodeBallot > nodeBallot);
  }

  /** Delivers a message. A new `Prepare` or `Accept` must be granted unless the node knows of a higher ballot. */
  private deliver({ from, message }: PeerMessage): void {
    const { cluster, peers, replies, delivered } = this;
    peers.deliver([{ from, message }]);
    if (message.type !== 'Prepare' && message.type !== 'Accept') return;
    const { type, ballot } = message;
    if (delivered.has(`${type} ${ballot}`) || delivered.has(`Accept ${ballot}`)) return;
    delivered.add(`${type} ${ballot}`);
    this.highestDelivered = Math.max(this.highestDelivered, ballot);
    replies.clear();
    const arrivalMs = cluster.nowMs + 1;
    const isGranted = () =>
      replies.has(`${from} ${replyTypes[type]} ${ballot}`) || replies.has(`${from} Decided`);
    const isOvertaken = () => Math.max(this.highestDelivered, this.maxOwnBallot) > ballot;
    cluster.expectProgress(deadlineMs, () =>
      isGranted() || isOvertaken()
        ? null
        : {
            ...this.text.notGranted(peers.node, type, ballot, replyTypes[type]),
            nodes: [peers.node],
            causes: [last('noReaction', peers.node, receives(message, from))],
          },
    );
    if (isGranted()) this.reactionMs = Math.max(this.reactionMs, cluster.nowMs - arrivalMs);
  }
}
