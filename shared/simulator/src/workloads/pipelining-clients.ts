import { storeLimits } from '@quorate/protocols/commands';
import { nextBoolean, nextInt, pickRandom, type RandomState, shuffled } from '@quorate/protocols/core';
import type { RequestResult } from '@quorate/runtime';
import { encodeOperation } from '@quorate/runtime/store';
import { FifoClientOrderChecker, fifoPath } from '../checks/fifo-client-order.js';
import type { VirtualNode } from '../cluster/node.js';
import { sampleExponential } from '../faults/sampling.js';
import { type SeedCluster, simulatedRunId } from '../seeds/seed-cluster.js';
import { decodeResultOrNull } from './store-clients.js';

/** Reordered reads are visible only if a second client writes between them. */
const clientCount = 2;
/** Mean time between the last answer of one burst and the next burst. */
const thinkMs = 100;
const maxSeriesPerBurst = 3;
const largeValueChance = 0.05;
const largePadding = 'x'.repeat(storeLimits.maxValueBytes - 32);

type Client = {
  readonly node: VirtualNode;
  /** The incarnation that received the latest request. No order is guaranteed across a restart. */
  incarnation: string | null;
  stream: number;
  unanswered: number;
};

/** Simulates clients that submit bursts of reads and writes without waiting for results, and checks FIFO client order. */
export class PipeliningClients {
  private readonly cluster: SeedCluster;
  private readonly random: RandomState;
  private readonly checker: FifoClientOrderChecker;
  private readonly clients: readonly Client[];
  private nextStream = 1;
  private active = true;

  constructor(cluster: SeedCluster, random: RandomState) {
    this.cluster = cluster;
    this.random = random;
    this.checker = new FifoClientOrderChecker((violation) => cluster.monitor.report(violation));
    cluster.onCommit = (index, entry) => this.checker.onCommit(index, entry);
    this.clients = shuffled(random, cluster.nodes)
      .slice(0, clientCount)
      .map((node) => ({ node, incarnation: null, stream: 0, unanswered: 0 }));
    for (const client of this.clients) this.scheduleBurst(client);
  }

  stop(): void {
    this.active = false;
  }

  /** Schedules alternating series of reads and writes. Long series form batches, and large values fill several messages. */
  private scheduleBurst(client: Client): void {
    const { random } = this;
    const gapMs = pickRandom(random, [0, 2, 20, 100]);
    const padding = nextBoolean(random, largeValueChance) ? largePadding : '';
    const firstSeries = nextInt(random, 0, 1);
    let afterMs = sampleExponential(random, thinkMs);
    for (let series = nextInt(random, 1, maxSeriesPerBurst); series > 0; series--) {
      const isRead = series % 2 === firstSeries;
      const length = !isRead && gapMs === 0 ? 16 : nextInt(random, 1, 4);
      for (let i = 0; i < length; i++, afterMs += gapMs) {
        client.unanswered += 1;
        this.cluster.scheduler.schedule(afterMs, () => this.submit(client, isRead, padding));
      }
    }
  }

  private submit(client: Client, isRead: boolean, padding: string): void {
    const { node } = client;
    if (!this.active) return;
    if (!node.up) return this.finish(client);
    if (client.incarnation !== node.incarnation) client.stream = this.nextStream++;
    client.incarnation = node.incarnation;
    const id = this.checker.onRequest(node.id, client.stream);
    const command = isRead
      ? ({ op: 'get', path: fifoPath } as const)
      : ({ op: 'put', path: fifoPath, value: [id, padding] } as const);
    const what = `${command.op} ${fifoPath} (request ${id})`;
    this.cluster.log(`${node.id}/user`, `invoke of ${what}`);
    const onAnswer = (answer: RequestResult): void => {
      this.cluster.log(`${node.id}/user`, `${answer.ok ? 'ok' : answer.error} of ${what}`);
      const result = answer.ok ? decodeResultOrNull(answer.result) : null;
      if (result !== null) this.checker.onResult(id, result.op === 'get' ? result.version : null);
      this.finish(client);
    };
    const kind = isRead ? 'read' : 'propose';
    node.request(kind, encodeOperation(command), simulatedRunId, onAnswer, { mayBatch: true });
  }

  private finish(client: Client): void {
    client.unanswered -= 1;
    if (client.unanswered === 0) this.scheduleBurst(client);
  }
}
