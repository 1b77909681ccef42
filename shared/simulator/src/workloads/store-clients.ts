import type { HistoryLine } from '@quorate/checkers/linearizability';
import {
  type Command,
  CommandError,
  type CommandResult,
  decodeResult,
  isReadCommand,
} from '@quorate/protocols/commands';
import { evictOldest, nextBoolean, nextInt, pickRandom, type RandomState } from '@quorate/protocols/core';
import { WireError } from '@quorate/protocols/encoding';
import type { RequestHints, RequestResult } from '@quorate/runtime';
import { encodeOperation } from '@quorate/runtime/store';
import type { VirtualNode } from '../cluster/node.js';
import { sampleExponential } from '../faults/sampling.js';
import { type SeedCluster, simulatedRunId } from '../seeds/seed-cluster.js';
import type { FaultAndLoadPlan } from '../seeds/swarm.js';

/**
 * Clients move to new keys after about this many operations, because checking one key's history can take
 * quadratic time or worse.
 */
const operationsPerKey = 50;
/**
 * Probability that an operation uses the paths reserved for testing `list`. These paths are kept apart,
 * because a `list` makes the linearizability check of all keys below it expensive.
 */
const listedChance = 0.1;
const operationsPerList = 80;
/** Number of most recently written paths that are read back at the end. */
const maxReadBackPaths = 40;

/** Mean time between the last result of one backlog and the next backlog. */
const backlogThinkMs = 300;

export type ClientLoad = Omit<FaultAndLoadPlan, 'network' | 'diskLatencyMaxMs'>;

/**
 * Simulates store clients that submit one command at a time, at their own or a random node, and record the
 * history of requests and results.
 */
export class StoreClients {
  readonly lines: HistoryLine[] = [];
  private readonly cluster: SeedCluster;
  private readonly plan: ClientLoad;
  private readonly random: RandomState;
  /** Paths that clients have tried to change, newest last. */
  private readonly changed = new Set<string>();
  private active = true;
  private nextOp = 1;
  /** The unfinished backlogs. A checkpoint would not save a count that only a closure refers to. */
  private readonly backlogs = new Set<{ waiting: number }>();
  private nextValue = 1;
  /** Number of writes that were answered. */
  acknowledged = 0;
  private lastAcknowledgedIndex = 0;
  /** Number of answered writes that shared a log entry with the previous one. */
  batched = 0;

  constructor(cluster: SeedCluster, plan: ClientLoad, random: RandomState) {
    this.cluster = cluster;
    this.plan = plan;
    this.random = random;
    for (let client = 0; client < plan.clients + plan.readers; client++) this.scheduleNext(client);
    if (plan.hasBacklogs) this.scheduleBacklog();
  }

  stop(): void {
    this.active = false;
  }

  /** Submits one extra write, retrying as needed. Calls `done` once it has a result. */
  writeOnce(node: VirtualNode, done: () => void): void {
    this.submitUntilAnswered(node, { op: 'put', path: '/healed', value: this.nextValue++ }, done);
  }

  /** Submits an extra write and then a read, retrying each while `isWanted` returns true. */
  writeAndRead(node: VirtualNode, isWanted: () => boolean, done: () => void): void {
    const path = `/live${this.nextValue}`;
    const read = (): void => this.submitUntilAnswered(node, { op: 'get', path }, done, isWanted);
    this.submitUntilAnswered(node, { op: 'put', path, value: this.nextValue++ }, read, isWanted);
  }

  /**
   * Reads the most recently written paths through `nodes`, so that the linearizability check notices any lost
   * write. Calls `done` when all reads are answered.
   */
  readBack(nodes: readonly VirtualNode[], done: () => void): void {
    const paths = [...this.changed];
    let waiting = nodes.length;
    nodes.forEach((node, i) => {
      const own = paths.filter((_, at) => at % nodes.length === i);
      const next = (): void => {
        const path = own.shift();
        if (path !== undefined) return this.submitUntilAnswered(node, { op: 'get', path }, next);
        waiting -= 1;
        if (waiting === 0) done();
      };
      next();
    });
  }

  /** Retries a command until it has a result or `isWanted` returns false. */
  private submitUntilAnswered(
    node: VirtualNode,
    command: Command,
    done: () => void,
    isWanted = (): boolean => true,
  ): void {
    if (!isWanted()) return;
    this.submit(node, command, (ok) => {
      if (ok) done();
      else
        this.cluster.scheduler.schedule(100, () =>
          this.submitUntilAnswered(node, this.withFreshValue(command), done, isWanted),
        );
    });
  }

  /** Gives a retried write a new value, because the outcome of the earlier attempt is unknown. */
  private withFreshValue(command: Command): Command {
    return command.op === 'put' ? { ...command, value: this.nextValue++ } : command;
  }

  private scheduleNext(client: number): void {
    const { clients, thinkMs, readerThinkMs } = this.plan;
    const isReader = client >= clients;
    this.cluster.scheduler.schedule(
      sampleExponential(this.random, isReader ? readerThinkMs : thinkMs),
      () => {
        if (!this.active) return;
        const node = this.nodeOf(client, isReader);
        if (node === null) return this.scheduleNext(client);
        const command = isReader ? this.sampleGet() : this.sampleCommand();
        this.submit(node, command, () => this.scheduleNext(client));
      },
    );
  }

  /** Submits a burst of writes at one node. Its keys are new, because concurrent writes make a history hard to check. */
  private scheduleBacklog(): void {
    this.cluster.scheduler.schedule(sampleExponential(this.random, backlogThinkMs), () => {
      if (!this.active) return;
      const node = this.nodeOf(0, false);
      if (node === null) return this.scheduleBacklog();
      const paths = Array.from({ length: nextInt(this.random, 3, 12) }, (_, i) => `/b${this.nextOp}/k${i}`);
      const commands = paths.flatMap((path): Command[] => {
        const value = this.nextValue++;
        // A second execution would fail the first command's condition.
        return [
          { op: 'put', path, value, ifVersion: 0 },
          { op: 'cas', path, from: nextBoolean(this.random, 0.5) ? value : 0, to: this.nextValue++ },
          this.sampleWrite(path),
        ];
      });
      const backlog = { waiting: commands.length };
      this.backlogs.add(backlog);
      const done = (): void => {
        if (--backlog.waiting > 0) return;
        this.backlogs.delete(backlog);
        this.submit(node, { op: 'get', path: pickRandom(this.random, paths) }, () => this.scheduleBacklog());
      };
      for (const command of commands)
        this.submit(node, command, done, { mayBatch: true, hasMore: command !== commands.at(-1) });
    });
  }

  /** Returns the node at which a client submits its next command, or null if there is none. */
  private nodeOf(client: number, isReader: boolean): VirtualNode | null {
    const { nodes } = this.cluster;
    const up = nodes.filter((node) => node.up);
    const leaders = this.plan.readers > 0 ? this.cluster.leaders : [];
    if (isReader) return leaders[0] ?? null;
    // Keep writers off the readers' nodes: a stuck write would make that client process, and the readers with
    // it, look for another leader.
    const others = up.filter((node) => !leaders.includes(node));
    const candidates = others.length > 0 ? others : up;
    if (candidates.length === 0) return null;
    const home = nodes[client % nodes.length];
    const isHome = this.plan.usesHomeNode && home !== undefined && candidates.includes(home);
    return isHome ? home : pickRandom(this.random, candidates);
  }

  private sampleCommand(): Command {
    const path = this.samplePath();
    if (nextBoolean(this.random, listedChance)) return this.sampleListOperation();
    if (nextBoolean(this.random, this.plan.readChance)) return { op: 'get', path };
    return this.sampleWrite(path);
  }

  private sampleWrite(path: string): Command {
    const value = this.nextValue++;
    switch (nextInt(this.random, 0, 5)) {
      case 0:
        return { op: 'cas', path, from: nextInt(this.random, 1, value), to: value };
      case 1:
        return { op: 'delete', path };
      case 2:
        return { op: 'put', path, value, ifVersion: nextInt(this.random, 0, 5) };
      default:
        return { op: 'put', path, value };
    }
  }

  private sampleGet(): Command {
    return { op: 'get', path: this.samplePath() };
  }

  private samplePath(): string {
    const era = Math.floor(this.nextOp / (operationsPerKey * this.plan.keys));
    return `/e${era}/k${nextInt(this.random, 1, this.plan.keys)}`;
  }

  private sampleListOperation(): Command {
    const parent = `/l${Math.floor(this.nextOp / operationsPerList)}`;
    const path = `${parent}/k${nextInt(this.random, 1, 3)}`;
    switch (nextInt(this.random, 0, 3)) {
      case 0:
        return { op: 'delete', path };
      case 1:
        return { op: 'put', path, value: this.nextValue++ };
      default:
        return { op: 'list', path: parent };
    }
  }

  private submit(
    node: VirtualNode,
    command: Command,
    done: (ok: boolean) => void,
    hints?: RequestHints,
  ): void {
    const op = this.nextOp++;
    const what = `${command.op} ${command.path} (operation ${op})`;
    const written =
      command.op === 'put' ? command.value : command.op === 'cas' ? [command.from, command.to] : null;
    const line = (type: HistoryLine['type'], value: HistoryLine['value']): void => {
      if (this.cluster.transcript !== null)
        this.cluster.log(`${node.id}/user`, `${type} of ${what}: ${JSON.stringify(value)}`);
      this.lines.push({
        op,
        process: node.id,
        type,
        f: command.op,
        key: command.path,
        value,
        ...('ifVersion' in command && command.ifVersion !== undefined
          ? { ifVersion: command.ifVersion }
          : {}),
        timeMs: this.cluster.scheduler.nowMs,
      });
    };
    line('invoke', written);
    if (!isReadCommand(command)) this.noteChanged(command.path);
    const kind = isReadCommand(command) ? 'read' : 'propose';
    const onAnswer = (answer: RequestResult): void => {
      if (!answer.ok) {
        line('info', written);
        return done(false);
      }
      const result = decodeResultOrNull(answer.result);
      // Only a Byzantine node produces such bytes, and the client has accepted them.
      if (result === null) {
        line('info', written);
        return this.cluster.monitor.report({
          invariant: 'linearizability',
          node: node.id,
          reason: `${what} was answered with an invalid result`,
        });
      }
      // A `full` result does not reveal whether the command's condition held.
      if (!result.ok) line(result.reason === 'full' ? 'info' : 'fail', written);
      else if (result.op === 'get') line('ok', result.value);
      else if (result.op === 'list') line('ok', result.paths);
      else {
        this.countAcknowledged(result.index);
        line('ok', written);
      }
      done(true);
    };
    node.request(kind, encodeOperation(command), simulatedRunId, onAnswer, hints);
  }

  private countAcknowledged(index: number): void {
    this.acknowledged += 1;
    if (index === this.lastAcknowledgedIndex) this.batched += 1;
    this.lastAcknowledgedIndex = index;
  }

  private noteChanged(path: string): void {
    this.changed.delete(path);
    this.changed.add(path);
    evictOldest(this.changed, maxReadBackPaths);
  }
}

/** Decodes a result. Returns null for bytes that only a Byzantine node sends, such as a malformed result. */
export function decodeResultOrNull(bytes: Uint8Array): CommandResult | null {
  try {
    return decodeResult(bytes);
  } catch (error) {
    if (error instanceof WireError || error instanceof CommandError) return null;
    throw error;
  }
}
