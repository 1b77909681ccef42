import { pickRandom } from '@quorate/protocols/core';
import { getMajority, listSends } from '../common/rules.js';
import { first, last, receives, setsTimeout } from '../harness/cause.js';
import type { Causes } from '../harness/types.js';
import { requestsVotes } from './checker.js';
import { type ElectionCluster, type ElectionDriver, recoveryMs } from './driver.js';
import { type ElectionText, isFromLeader, type TermMessage } from './rules.js';
import { stickinessMs } from './voter-rules.js';

/** Creates the messages of a correct peer whose log, if it has one, is empty. */
export type PeerMessages<Message> = {
  requestVote(term: number): Message;
  vote(term: number, voteGranted: boolean): Message;
  heartbeat(term: number): Message;
  /** Every kind of reply with which a peer refuses a request. */
  readonly refusals: readonly ((term: number) => Message)[];
};

const repeatMs = 50;

/** Runs the program on one node, with real timeouts, and lets a test send the messages of all its peers. */
export class ScriptedPeers<Message extends TermMessage = TermMessage> {
  readonly cluster: ElectionCluster<Message>;
  readonly node: string;
  readonly ids: readonly [string, ...string[]];
  /** The highest term that the node has sent or received. */
  term = 0;
  lastHeartbeatMs = -Infinity;
  /** When the node last granted a vote or received a message from a current leader. */
  private lastResetMs = -Infinity;
  private readonly text: ElectionText;

  constructor(
    readonly driver: ElectionDriver<Message>,
    readonly messages: PeerMessages<Message>,
  ) {
    const { cluster } = driver;
    this.cluster = cluster;
    this.text = driver.electionText;
    this.node = pickRandom(cluster.random, cluster.nodes);
    const [first, ...others] = cluster.nodes.filter((id) => id !== this.node);
    if (first === undefined) throw new RangeError('the node needs a peer');
    this.ids = [first, ...others];
    for (const id of this.ids) cluster.scripted.set(id, () => undefined);
    cluster.network.latencyMs = { min: 1, max: 1 };
    cluster.onStep(({ input, actions, timeMs }) => {
      if (input.kind === 'message') {
        if (isFromLeader(input.message) && input.message.term >= this.term) this.lastResetMs = timeMs;
        this.term = Math.max(this.term, input.message.term);
      }
      for (const { message } of listSends(actions)) {
        this.term = Math.max(this.term, message.term);
        if (message.voteGranted) this.lastResetMs = timeMs;
        if (isFromLeader(message)) this.lastHeartbeatMs = timeMs;
      }
    });
    cluster.start();
  }

  /** The last term in which the node requested votes. */
  get candidacyTerm(): number {
    return this.driver.elections.getCandidacyTerm(this.node);
  }

  /** Sends a message to the node, and waits until the node has handled it. */
  send(message: Message, from = this.ids[0]): void {
    this.cluster.sendAs(from, this.node, message);
    this.cluster.runFor(1);
  }

  restart(): void {
    this.cluster.crash(this.node);
    this.cluster.start();
  }

  /** Fails the run with a liveness violation, unless `isDone` returns true within `maxMs`. */
  expect(maxMs: number, isDone: () => boolean, title: string, explanation: string, causes: Causes): void {
    const violation = { title, explanation, nodes: [this.node], causes };
    this.cluster.expectProgress(maxMs, () => (isDone() ? null : violation));
  }

  /** Requires the node to start an election, while `disturb` is called at the rate of heartbeats. */
  expectCandidacy(situation: keyof ElectionText['missingTimeouts'], disturb?: () => void): void {
    const { node, text } = this;
    const disturbance = { ...receives({}), fromMs: this.cluster.nowMs + 1 };
    const hasStarted = this.runUntilCandidacy(recoveryMs, disturb);
    const causes: Causes =
      disturb === undefined
        ? [this.driver.elections.findWaitStart(node)]
        : [
            first('extraReset', node, { ...disturbance, ...setsTimeout }),
            first('extraReset', node, disturbance),
          ];
    this.expect(0, () => hasStarted, text.noElection, text.missingTimeouts[situation](node), causes);
  }

  /** Requires the messages that `send` repeats to keep the node from starting an election. */
  expectTimerResets(situation: keyof ElectionText['missingResets'], send: () => void): void {
    const { cluster, node, text } = this;
    const isEarly = this.runUntilCandidacy(1_200, send) && cluster.nowMs - this.lastResetMs <= repeatMs;
    this.expect(0, () => !isEarly, text.earlyElection, text.missingResets[situation](node), [
      last('extraElection', node, requestsVotes),
    ]);
  }

  /** Waits until the node has no reason left to disregard a vote request, and has just become a candidate. */
  waitWithoutLeader(): void {
    this.cluster.runFor(stickinessMs);
    this.expectCandidacy('silence');
  }

  /** Gives the node the votes of a bare majority, after the other peers have refused, and requires it to lead. */
  elect(): void {
    const { cluster, driver, ids, messages, node, text } = this;
    this.expectCandidacy('silence');
    const { candidacyTerm } = this;
    const refusalCount = cluster.nodes.length - getMajority(cluster.nodes);
    for (const [i, id] of ids.entries()) this.send(messages.vote(candidacyTerm, i >= refusalCount), id);
    this.expect(200, () => driver.isLeader(node), text.noLeader, text.unclaimedVictory(node, candidacyTerm), [
      last('noReaction', node, receives({ term: candidacyTerm, voteGranted: true })),
    ]);
  }

  private runUntilCandidacy(maxMs: number, repeat?: () => void): boolean {
    const { cluster, candidacyTerm } = this;
    const hasStarted = () => this.candidacyTerm > candidacyTerm;
    for (const endMs = cluster.nowMs + maxMs; cluster.nowMs < endMs && !hasStarted(); ) {
      repeat?.();
      cluster.runUntil(repeatMs, hasStarted);
    }
    return hasStarted();
  }
}
