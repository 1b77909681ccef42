import { listSends, quote, type ViolationText } from '../common/rules.js';
import { expectCompletion, secondWithSlackMs } from '../common/workload.js';
import { atStep, first, last, receives, sends } from '../harness/cause.js';
import type { StepOf } from '../harness/formats.js';
import type { Cause, LateViolation } from '../harness/types.js';
import type { AssignmentsText } from '../languages.js';
import { type BroadcastCluster, deadlineMs, type formats } from './formats.js';

/** Maximum number of copies of one `Data` on one link in a second. Intervals of 20 ms give 50. */
const maxCopies = 64;

const minIntervalMs = 20;

type BroadcastStep = StepOf<typeof formats>;

/** The copies of one `Data` on one link. */
type Copies = {
  /** The number of copies in the second of `lastStep`. */
  readonly count: number;
  readonly lastStep: BroadcastStep;
  /** The first step that relayed the `Data` again, and the first that retransmitted it too soon. */
  readonly surplus: { flood?: BroadcastStep; tooFrequent?: BroadcastStep };
};

/** What one node has sent to a peer, and still has to send, since it last started. */
type Link = {
  readonly from: string;
  readonly to: string;
  readonly copies: Map<string, Copies>;
  /** When the peer first acknowledged each `Data`. */
  readonly acknowledgedMs: Map<string, number>;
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
  private readonly lastSends = new Map<
    string,
    { timeMs: number; describe: (quietMs: number) => LateViolation }
  >();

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
    const quietMs = cluster.nowMs;
    const findTraffic = () =>
      [...this.lastSends.values()].find(({ timeMs }) => cluster.nowMs - timeMs < secondWithSlackMs);
    cluster.runUntil(deadlineMs + secondWithSlackMs, () => findTraffic() === undefined);
    cluster.expectProgress(0);
    cluster.expectProgress(0, () => findTraffic()?.describe(quietMs) ?? null);
  }

  private getLink(from: string, to: string): Link {
    const name = `${from} ${to}`;
    const link = this.links.get(name) ?? {
      from,
      to,
      copies: new Map(),
      acknowledgedMs: new Map(),
      outstanding: new Map(),
      unacknowledged: new Map(),
      retransmittedMs: 0,
    };
    this.links.set(name, link);
    return link;
  }

  private recordInput({ node, input, timeMs }: BroadcastStep): void {
    const { nodes } = this.cluster;
    if (input.kind === 'start') for (const peer of nodes) this.links.delete(`${node} ${peer}`);
    if (input.kind === 'request') this.received.add(`${node} ${input.request.id}`);
    if (input.kind !== 'message' || input.from === node) return;
    const { type, id } = input.message;
    if (type === 'Ack') {
      const { acknowledgedMs } = this.getLink(node, input.from);
      if (!acknowledgedMs.has(id)) acknowledgedMs.set(id, timeMs);
      return;
    }
    this.received.add(`${node} ${id}`);
    for (const peer of nodes) this.getLink(peer, node).outstanding.delete(id);
    const { unacknowledged } = this.getLink(node, input.from);
    if (!unacknowledged.has(id)) unacknowledged.set(id, timeMs);
  }

  private checkSends(step: BroadcastStep): void {
    const { node, input, actions, timeMs } = step;
    for (const { to, message } of listSends(actions)) {
      if (to === node) continue;
      const { type, id } = message;
      const link = this.getLink(node, to);
      this.lastSends.set(type, {
        timeMs,
        describe: (quietMs) => this.describeEndless(link, type, id, quietMs),
      });
      if (type === 'Ack') {
        link.unacknowledged.delete(id);
        continue;
      }
      const mistake = input.kind === 'timer' ? 'tooFrequent' : 'flood';
      const { count, surplus } = this.addCopy(link, id, step);
      if (count > maxCopies)
        this.fail(
          link,
          this.text[mistake](node, quote(id)),
          atStep('extraMessage', surplus[mistake] ?? step, sends({ type, id }, to)),
        );
    }
  }

  /** Describes a message that is still being sent, although every broadcast was delivered by `quietMs`. */
  private describeEndless(link: Link, type: string, id: string, quietMs: number): LateViolation {
    const { from, to } = link;
    const send = sends({ type, id }, to);
    // A step in the same millisecond as the `Ack` may have come before it.
    const needless =
      type === 'Ack'
        ? { ...send, ...receives({ type }) }
        : { ...send, fromMs: (link.acknowledgedMs.get(id) ?? Infinity) + 1 };
    return {
      ...this.text.endless(from, to, type, quote(id)),
      nodes: [from, to],
      causes: [
        first('extraMessage', from, needless),
        first('extraMessage', from, { ...send, fromMs: quietMs }),
      ],
    };
  }

  private addCopy(link: Link, id: string, step: BroadcastStep): Copies {
    const { input, timeMs } = step;
    const earlier = link.copies.get(id);
    if (earlier !== undefined) link.retransmittedMs = timeMs;
    else if (!this.hasReceived(link.to, id)) link.outstanding.set(id, timeMs);
    const { count = 0, lastStep = step, surplus = {} } = earlier ?? {};
    if (earlier !== undefined && input.kind !== 'timer') surplus.flood ??= step;
    // A shared timer may fire just after the first copy.
    const isRetransmittedAgain =
      earlier !== undefined && input.kind === 'timer' && lastStep.input.kind === 'timer';
    if (isRetransmittedAgain && timeMs - lastStep.timeMs < minIntervalMs) surplus.tooFrequent ??= step;
    const isSameSecond = Math.floor(lastStep.timeMs / 1_000) === Math.floor(timeMs / 1_000);
    const copies = { count: isSameSecond ? count + 1 : 1, lastStep: step, surplus };
    link.copies.set(id, copies);
    return copies;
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
        this.fail(
          link,
          text.noAck(from, to, quote(waiting[0])),
          first('noReaction', from, {
            ...receives({ type: 'Data', id: waiting[0] }, to),
            fromMs: waiting[1],
          }),
        );
      if (lost !== undefined && nowMs - Math.max(lost[1], link.retransmittedMs) > secondWithSlackMs)
        this.fail(
          link,
          text.noRetransmission(from, to, quote(lost[0])),
          last('noRepeat', from, sends({ type: 'Data', id: lost[0] }, to)),
        );
    }
    cluster.schedule(50, () => this.checkDeadlines());
  }

  private fail({ from, to }: Link, report: ViolationText, cause: Cause): void {
    this.cluster.check({ ...report, kind: 'liveness', nodes: [from, to], causes: [cause] });
  }
}
