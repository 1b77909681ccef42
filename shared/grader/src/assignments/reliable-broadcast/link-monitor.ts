import { listSends, quote, type ViolationText } from '../common/rules.js';
import { expectCompletion, secondWithSlackMs } from '../common/workload.js';
import type { StepOf } from '../harness/formats.js';
import type { CallSite, Violation } from '../harness/types.js';
import type { AssignmentsText } from '../languages.js';
import { type BroadcastCluster, deadlineMs, type formats } from './formats.js';

/** Maximum number of copies of one `Data` on one link in a second. Intervals of 20 ms give 50. */
const maxCopies = 64;

/** What one node has sent to a peer, and still has to send, since it last started. */
type Link = {
  readonly from: string;
  readonly to: string;
  /** The number of copies of each `Data` in the second in which it was last sent. */
  readonly copies: Map<string, { second: number; count: number }>;
  /** When each `Data` that the peer still lacks was first sent. */
  readonly outstanding: Map<string, number>;
  /** When each `Data` that still needs an `Ack` arrived. */
  readonly unacknowledged: Map<string, number>;
  retransmittedMs: number;
};

/** Checks acknowledgements and retransmissions throughout a run. */
export class LinkMonitor {
  private readonly links = new Map<string, Link>();
  private readonly received = new Set<string>();
  private readonly lastSends = new Map<string, { timeMs: number; describe: () => Violation }>();

  constructor(
    private readonly cluster: BroadcastCluster,
    private readonly text: AssignmentsText['reliableBroadcast'],
  ) {
    cluster.onStep((step) => {
      this.recordInput(step);
      this.checkSends(step);
    });
    this.checkDeadlines();
  }

  hasReceived(node: string, id: string): boolean {
    return this.received.has(`${node} ${id}`);
  }

  /** Stops all faults, and requires every node to deliver every broadcast and then to stop sending. */
  expectQuiescence(): void {
    const { cluster } = this;
    cluster.network.clearFaults();
    cluster.start();
    expectCompletion(cluster, deadlineMs);
    const findTraffic = () =>
      [...this.lastSends.values()].find(({ timeMs }) => cluster.nowMs - timeMs < secondWithSlackMs);
    cluster.runUntil(deadlineMs + secondWithSlackMs, () => findTraffic() === undefined);
    cluster.expectProgress(0);
    cluster.expectProgress(0, () => findTraffic()?.describe() ?? null);
  }

  private getLink(from: string, to: string): Link {
    const name = `${from} ${to}`;
    const link = this.links.get(name) ?? {
      from,
      to,
      copies: new Map(),
      outstanding: new Map(),
      unacknowledged: new Map(),
      retransmittedMs: 0,
    };
    this.links.set(name, link);
    return link;
  }

  private recordInput({ node, input, timeMs }: StepOf<typeof formats>): void {
    const { nodes } = this.cluster;
    if (input.kind === 'start') for (const peer of nodes) this.links.delete(`${node} ${peer}`);
    if (input.kind === 'request') this.received.add(`${node} ${input.request.id}`);
    if (input.kind !== 'message' || input.message.type !== 'Data' || input.from === node) return;
    const { id } = input.message;
    this.received.add(`${node} ${id}`);
    for (const peer of nodes) this.getLink(peer, node).outstanding.delete(id);
    const { unacknowledged } = this.getLink(node, input.from);
    if (!unacknowledged.has(id)) unacknowledged.set(id, timeMs);
  }

  private checkSends({ node, input, actions, timeMs }: StepOf<typeof formats>): void {
    const { text } = this;
    for (const { to, message, line, callerLine } of listSends(actions)) {
      if (to === node) continue;
      const { type, id } = message;
      const link = this.getLink(node, to);
      const describe = () => ({
        ...text.endless(node, to, type, quote(id)),
        nodes: [node, to],
        line,
        callerLine,
      });
      this.lastSends.set(type, { timeMs, describe });
      if (type === 'Ack') link.unacknowledged.delete(id);
      else if (this.countCopy(link, id) > maxCopies)
        this.fail(link, text[input.kind === 'timer' ? 'tooFrequent' : 'flood'](node, quote(id)), {
          line,
          callerLine,
        });
    }
  }

  /** Records a `Data`, and returns the number of its copies in the current second. */
  private countCopy(link: Link, id: string): number {
    const { nowMs } = this.cluster;
    const [earlier, second] = [link.copies.get(id), Math.floor(nowMs / 1_000)];
    if (earlier !== undefined) link.retransmittedMs = nowMs;
    else if (!this.hasReceived(link.to, id)) link.outstanding.set(id, nowMs);
    const count = earlier?.second === second ? earlier.count + 1 : 1;
    link.copies.set(id, { second, count });
    return count;
  }

  /** Any retransmission on a link counts, because a sender may limit itself to a window of broadcasts. */
  private checkDeadlines(): void {
    const { cluster, text } = this;
    const { running, nowMs } = cluster;
    for (const link of this.links.values()) {
      const { from, to } = link;
      if (!running.includes(from)) continue;
      const [[waiting], [lost]] = [link.unacknowledged, link.outstanding];
      if (waiting !== undefined && nowMs - waiting[1] > 1_000)
        this.fail(link, text.noAck(from, to, quote(waiting[0])));
      if (lost !== undefined && nowMs - Math.max(lost[1], link.retransmittedMs) > secondWithSlackMs)
        this.fail(link, text.noRetransmission(from, to, quote(lost[0])));
    }
    cluster.schedule(50, () => this.checkDeadlines());
  }

  private fail({ from, to }: Link, report: ViolationText, site?: CallSite): void {
    this.cluster.check({ ...report, kind: 'liveness', nodes: [from, to], ...site });
  }
}
