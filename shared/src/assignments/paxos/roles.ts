/* The tests of a single role. Only n1 runs the user's program, and the test plays four correct peers. */
import { nextBoolean, nextInt, pickRandom, shuffled } from '../../core/index.js';
import { sampleValues } from '../common/values.js';
import { expectCompletion } from '../common/workload.js';
import { getOwner, type PaxosCluster, type PaxosMessage, type Proposal } from './formats.js';
import { deadlineMs } from './schedules.js';

const peers = ['n2', 'n3', 'n4', 'n5'];

/** Sends n1 the `Prepare` and `Accept` messages of several ballots, with gaps and out of order. */
export function testAcceptor(cluster: PaxosCluster, { restarts }: { restarts: boolean }): void {
  const { random, nodes } = cluster;
  const [slots, slotMs] = [16, 50];
  for (const peer of peers) cluster.scripted.set(peer, () => undefined);
  for (const [i, ballot] of [2, 3, 4, 5, 7, 8, 9, 10, 12, 13].entries()) {
    const value = pickRandom(random, sampleValues);
    for (const message of [
      { type: 'Prepare', ballot },
      { type: 'Accept', ballot, value },
    ] as const)
      if (nextBoolean(random, 0.7))
        cluster.scheduleOptional(nextInt(random, i * slotMs, (i + 6) * slotMs), () =>
          cluster.sendAs(getOwner(ballot, nodes), 'n1', message),
        );
  }
  for (let slot = 1; restarts && slot < slots; slot++)
    cluster.scheduleOptional(slot * slotMs, () => {
      cluster.crash('n1');
      cluster.start();
    });
  cluster.start();
  cluster.runFor(slots * slotMs);
  cluster.sendAs('n5', 'n1', { type: 'Prepare', ballot: 15 });
  cluster.runFor(500);
}

/**
 * The orders in which the acceptors send their promises. n3 reports the highest accepted proposal, and its
 * promise arrives first, second, or after the proposer already has a majority.
 */
const promiseOrders = [
  ['n3', 'n2'],
  ['n2', 'n3'],
  ['n3', 'n4'],
  ['n4', 'n5', 'n3'],
];

/**
 * Tests n1 as a proposer. The acceptors send it duplicate and stale replies, which it must not count towards
 * a majority.
 */
export function testProposer(cluster: PaxosCluster): void {
  const [own = '', older = '', newer = ''] = shuffled(cluster.random, sampleValues);
  const order = pickRandom(cluster.random, promiseOrders);
  const acceptors = new ScriptedAcceptors(
    cluster,
    new Map([
      ['n2', { ballot: 2, value: older }],
      ['n3', { ballot: 3, value: newer }],
    ]),
  );
  cluster.network.latencyMs = { min: 2, max: 2 };
  cluster.start();
  cluster.sendAs('n3', 'n1', { type: 'Prepare', ballot: 3 });
  cluster.runFor(10);
  cluster.request('n1', { type: 'propose', value: own });

  const firstPrepare = acceptors.waitFor('Prepare');
  acceptors.answer(['n4', 'n4', 'n4'], firstPrepare);
  const secondPrepare = acceptors.waitFor('Prepare');
  acceptors.answer(['n4'], firstPrepare);
  acceptors.answer(['n5'], secondPrepare);

  acceptors.answer(order, acceptors.waitFor('Prepare'));
  const firstAccept = acceptors.waitFor('Accept');
  acceptors.answer(['n2', 'n2', 'n2'], firstAccept);
  acceptors.answer(['n4', 'n5'], acceptors.waitFor('Prepare'));
  const secondAccept = acceptors.waitFor('Accept');
  acceptors.answer(['n2'], firstAccept);
  acceptors.answer(['n3'], secondAccept);
  acceptors.waitFor('Prepare');

  acceptors.answerAllFromNowOn();
  expectCompletion(cluster, deadlineMs);
}

type ProposerMessage = Extract<PaxosMessage, { type: 'Prepare' | 'Accept' }>;

/** Correct acceptors that have promised ballot 3. The script decides when each of them handles a message. */
class ScriptedAcceptors {
  private readonly promised = new Map<string, number>();
  private readonly latest = new Map<string, ProposerMessage>();
  private readonly awaited = { Prepare: 3, Accept: 3 };
  private answersAll = false;

  constructor(
    private readonly cluster: PaxosCluster,
    private readonly accepted: Map<string, Proposal>,
  ) {
    for (const peer of peers)
      cluster.scripted.set(peer, ({ message }) => {
        if (message.type !== 'Prepare' && message.type !== 'Accept') return;
        this.latest.set(message.type, message);
        if (this.answersAll || message.ballot < this.getPromised(peer)) this.handle(peer, message);
      });
  }

  /**
   * Waits up to two seconds for the proposer to send a message of this type with a higher ballot. Returns its
   * latest message of this type, even if the wait timed out.
   */
  waitFor(type: ProposerMessage['type']): ProposerMessage | undefined {
    const getBallot = () => this.latest.get(type)?.ballot ?? 0;
    this.cluster.runUntil(2_000, () => getBallot() > this.awaited[type]);
    this.awaited[type] = getBallot();
    return this.latest.get(type);
  }

  answer(order: readonly string[], message: ProposerMessage | undefined): void {
    if (message === undefined) return;
    for (const peer of order) {
      this.handle(peer, message);
      this.cluster.runFor(3);
    }
  }

  answerAllFromNowOn(): void {
    this.answersAll = true;
  }

  private getPromised(peer: string): number {
    return this.promised.get(peer) ?? 3;
  }

  private handle(peer: string, message: ProposerMessage): void {
    const { ballot } = message;
    const promised = this.getPromised(peer);
    const reply = (answer: PaxosMessage) => this.cluster.sendAs(peer, 'n1', answer);
    if (ballot < promised) return reply({ type: 'Nack', ballot, promised });
    this.promised.set(peer, ballot);
    if (message.type === 'Prepare')
      return reply({ type: 'Promise', ballot, accepted: this.accepted.get(peer) ?? null });
    this.accepted.set(peer, { ballot, value: message.value });
    reply({ type: 'Accepted', ballot, value: message.value });
  }
}
