import { evictOldest, nextInt, pickRandom, shuffled } from '@quorate/protocols/core';
import * as v from 'valibot';
import { listSends, quote } from '../common/rules.js';
import { allowWork, expectCompletion, longOutageMs } from '../common/workload.js';
import { type Assignment, defineAssignment } from '../harness/assignment.js';
import { first, receives, receivesRequest } from '../harness/cause.js';
import { formatValue } from '../harness/describe.js';
import { defineFormat, requestIdSchema, type StepOf } from '../harness/formats.js';
import type { TestCluster } from '../harness/test-cluster.js';
import type { Checker, LateViolation, Violation } from '../harness/types.js';
import type { AssignmentsText } from '../languages.js';

const formats = {
  messages: [defineFormat('Ping', { id: requestIdSchema }), defineFormat('Pong', { id: requestIdSchema })],
  requests: [defineFormat('ping', { to: v.string() })],
  outputs: [],
  timers: null,
};
type Text = AssignmentsText['ping'];
type PingCluster = TestCluster<typeof formats>;
type PingStep = StepOf<typeof formats>;

export function createPingAssignment({ ping: text }: AssignmentsText): Assignment {
  return defineAssignment(text, {
    id: 'ping',
    formats,
    sampleRequests: [{ type: 'ping', to: 'n2' }],
    acceptsRequest: ({ to }, nodes) => nodes.includes(to),
    createChecker: (_nodes, isLive) => new PingChecker(text, isLive),
    // The checker's safety properties depend only on the node that received the request.
    createRules: (_node, _nodes, isLive) => new PingChecker(text, isLive, true),
    canResumeRules: true,
    tests: [
      {
        id: 'one',
        title: text.onePing,
        runs: 2,
        nodeCounts: [2],
        run: (cluster) => sendPings(cluster, text, 1),
      },
      {
        id: 'many',
        title: text.manyPings,
        runs: 6,
        nodeCounts: [3],
        run: (cluster) => sendPings(cluster, text, 120),
      },
    ],
  });
}

function sendPings(cluster: PingCluster, text: Text, count: number): void {
  const { random, nodes, network } = cluster;
  const durationMs = count === 1 ? 20 : pickRandom(random, [5, 300]);
  for (let i = 0; i < count; i++) {
    const [node = 'n1', peer = 'n2'] = shuffled(random, nodes);
    const to = i % 10 === 9 ? node : peer;
    cluster.scheduleOptional(nextInt(random, 1, durationMs), () =>
      cluster.request(node, { type: 'ping', to }),
    );
  }
  rejectUnsolicitedPongs(cluster, text);
  cluster.start();
  if (count > 1) network.faultRates = { drop: 0, duplicate: 0, delay: 0.5 };
  const isHolding = count > 1 && cluster.recorder.allows('long delay');
  network.route = ({ message }) => (isHolding && message.id === 'r1' ? 'hold' : 'deliver');
  cluster.runFor(durationMs);
  if (isHolding) cluster.runUntil(longOutageMs, allowWork(cluster, 2_000));
  network.clearFaults();
  expectCompletion(cluster, 5_000);
}

function rejectUnsolicitedPongs(cluster: PingCluster, text: Text): void {
  const pinged = new Set<string>();
  cluster.onStep(({ node, input, actions }) => {
    if (input.kind === 'message' && input.message.type === 'Ping') pinged.add(`${node} ${input.message.id}`);
    for (const { to, message, line, callerLine } of listSends(actions))
      if (message.type === 'Pong' && to !== node && !pinged.has(`${node} ${message.id}`))
        cluster.checkStep({
          ...text.unsolicited(node, quote(message.id)),
          kind: 'error',
          nodes: [node],
          line,
          callerLine,
        });
  });
}

const maxPendingPings = 1_000;

type PendingPing = { readonly node: string; readonly to: string; status: 'noPing' | 'noPong' | 'noReply' };

class PingChecker implements Checker<PingStep> {
  private readonly pending = new Map<string, PendingPing>();

  constructor(
    private readonly text: Text,
    private readonly isLive: boolean,
    /**
     * If true, a node may reply after a Pong from any peer, not only the pinged one. Otherwise a faulty peer
     * could make a correct node appear faulty by sending a Pong with a guessed request id.
     */
    private readonly trustsAnyPeer = false,
  ) {}

  afterStep({ node, input, actions }: PingStep): Violation | null {
    if (input.kind === 'request')
      this.pending.set(input.request.id, { node, to: input.request.to, status: 'noPing' });
    if (this.isLive) evictOldest(this.pending, maxPendingPings);
    if (input.kind === 'message') {
      const { type, id } = input.message;
      const ping = this.pending.get(id);
      if (type === 'Ping' && ping?.to === node && ping.status === 'noPing') ping.status = 'noPong';
      if (
        type === 'Pong' &&
        ping?.node === node &&
        (input.from === ping.to || (this.trustsAnyPeer && input.from !== node))
      )
        ping.status = 'noReply';
    }
    for (const { requestId, result, line } of actions.filter((action) => action.kind === 'reply')) {
      const ping = this.pending.get(requestId);
      if (ping?.node !== node) continue;
      this.pending.delete(requestId);
      // A node that pings itself needs no messages.
      if (ping.status !== 'noReply' && ping.to !== node)
        return { ...this.text.earlyReply(node, ping.to), nodes: [node], line };
      if (result !== 'pong')
        return { ...this.text.wrongReply(node, formatValue(result)), nodes: [node], line };
    }
    return null;
  }

  findPending(): LateViolation | null {
    const [oldest] = this.pending;
    if (oldest === undefined) return null;
    const [id, { node, to, status }] = oldest;
    const cause = {
      noPing: first('noReaction', node, receivesRequest({ id })),
      noPong: first('noReaction', to, receives({ type: 'Ping', id })),
      noReply: first('noReaction', node, receives({ type: 'Pong', id }, to)),
    }[status];
    const explanation = this.text[status](node, to, id);
    return { title: this.text.unanswered, explanation, nodes: [node, to], causes: [cause] };
  }
}
