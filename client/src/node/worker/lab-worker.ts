import { assert, type NodeId, serverInstance } from '@quorate/shared/core';
import type { LiarSpec } from '@quorate/shared/faults';
import {
  type CreateRun,
  type Disk,
  DiskError,
  Host,
  type HostOptions,
  type RunSpec,
  salvageRun,
  traceAtRealTime,
} from '@quorate/shared/host';
import { WireError } from '@quorate/shared/wire';
import { KeyCrypto } from './crypto.js';
import { EndedRuns } from './ended-runs.js';
import { LabChannels } from './lab-channels.js';
import type { LabAnswer, LabRequest, LabRun, ToLab } from './messages.js';
import { PageNetwork } from './page-network.js';
import type { LabWorkerPorts } from './ports.js';
import { TraceTeller } from './trace-teller.js';

/** The trace flush interval in slow motion: about one batch per frame at 30 Hz, which looks smooth. */
const slowTraceEveryMs = 33;
/**
 * Trace limits in slow motion, where every message should be visible. An hour of it costs less than a minute
 * at full speed.
 */
const slowTraceLimits = {
  eventsPerSecond: 1_000,
  eventsBurst: 1_000,
  bytesPerSecond: 256 * 1024,
  bytesBurst: 256 * 1024,
  piecesMax: 1,
};

/**
 * Limits on each instance's recorded inputs. At full speed they cover the last few seconds of a busy cluster,
 * or a few minutes of a quiet one.
 */
const recordInputs = { eventsMax: 8_192, bytesMax: 8 * 1024 * 1024 } as const;

type Open = Extract<ToLab, { type: 'open' }>;
type Frame = Extract<ToLab, { type: 'frame' }>;
/** Commands from the page, which are processed in order once the disk is open. */
type LabOrder = Exclude<ToLab, Open | Frame>;

/** The worker's state, which exists once the disk is open. */
type Node = {
  readonly host: Host;
  readonly disk: Disk;
  readonly ended: EndedRuns;
  readonly crypto: KeyCrypto;
  readonly trace: TraceTeller;
};

/** Runs one node's runtime inside a Web Worker and executes the commands that its page sends. */
export class LabWorker {
  readonly #ports: LabWorkerPorts;
  readonly #channels: LabChannels;
  readonly #network: PageNetwork;
  /**
   * Commands queued until the disk is open or a run has been prepared. Null when commands can run
   * immediately.
   */
  #waiting: LabOrder[] | null = [];
  #node: Node | null = null;
  #newestRun: string | null = null;
  #createRun: CreateRun | null = null;
  /** This node's Byzantine behaviour in each run. The page sends it before the run starts. */
  readonly #lies = new Map<string, LiarSpec>();
  #administrators: readonly NodeId[] | null = [];
  #membership: Extract<ToLab, { type: 'membership' }> | null = null;
  #answers: LabAnswer[] = [];

  constructor(ports: LabWorkerPorts) {
    this.#ports = ports;
    this.#channels = new LabChannels({
      soon: (run) => ports.clock.soon(run),
      schedule: (afterMs, run) => ports.clock.schedule(afterMs, run),
      sendByPage: (to, frame) => this.#network.sendByPage(to, frame, 'protocol'),
      // No frame can arrive on a channel before the disk is open.
      onFrame: (from, frame) => this.#node?.host.receive(from, frame),
      onViolation: (from, { message }) =>
        ports.post({ type: 'violation', from, code: 'malformed', why: message }),
    });
    this.#network = new PageNetwork(ports, this.#channels);
  }

  /** Handles a message from the page. */
  receive(message: ToLab): void {
    if (message.type === 'open') this.#open(message);
    else if (message.type === 'frame') this.#receiveFrame(message);
    else this.#handle(message);
  }

  /** Reports a fatal error to the page, which then terminates the worker. */
  fail(cause: unknown): void {
    this.#node?.trace.flush();
    const isDiskUnreadable =
      this.#node === null &&
      cause instanceof DiskError &&
      cause.code !== 'held' &&
      cause.code !== 'succeeded';
    this.#ports.post({ type: 'failed', why: describeError(cause), isDiskUnreadable });
  }

  /**
   * Frames are never queued, so that a busy cluster cannot fill the memory of a slow node. The runtime drops those of a run that has not
   * started, and protocols retransmit them. The channels must see every frame even then, because one of them is the handover marker.
   */
  #receiveFrame({ from, frame, isBulk }: Frame): void {
    if (isBulk) this.#node?.host.receive(from, frame);
    else this.#channels.receiveByPage(from, frame);
  }

  #handle(order: LabOrder): void {
    if (this.#waiting === null) this.#takeOrder(order);
    else this.#waiting.push(order);
  }

  /** Runs the queued commands, until one of them makes the rest wait again. */
  #goOn(): void {
    const waiting = this.#waiting ?? [];
    this.#waiting = null;
    for (const order of waiting) this.#handle(order);
  }

  #open(message: Open): void {
    const { self, fence, mustExist } = message;
    this.#ports.openDisk(self, { fence, mustExist }, ({ disk }) => {
      EndedRuns.load(
        disk,
        (error) => this.fail(error),
        (ended) => {
          const crypto = new KeyCrypto(message.keys, this.#ports);
          const trace = new TraceTeller({
            ...this.#ports,
            life: message.life,
            touched: () => this.#touched(),
            words: (run) => {
              const { decided = [], tally = [] } = this.#node?.host.run(run) ?? {};
              return { decided, tally };
            },
          });
          const host = new Host(this.#hostOptions(message, disk, crypto, trace));
          this.#node = { host, disk, ended, crypto, trace };
          this.#ports.post({ type: 'opened' });
          this.#goOn();
        },
      );
    });
  }

  #hostOptions(
    { self, room, life, seed }: Open,
    disk: Disk,
    crypto: KeyCrypto,
    trace: TraceTeller,
  ): HostOptions {
    const { post, clock, wallMs } = this.#ports;
    return {
      createRun: (spec, context) => {
        assert(this.#createRun !== null, 'a run must not start before its protocol is loaded');
        return this.#createRun(spec, context);
      },
      self,
      room,
      life,
      seed,
      ports: { disk, network: this.#network, clock, crypto },
      wallMs,
      onTrace: (events) => trace.takeEvents(events),
      ...traceAtRealTime,
      recordInputs,
      onNotify: (run, notice) => {
        // Send earlier replies first, so that the notice does not overtake them.
        this.#postAnswers();
        post({ type: 'notice', run, notice });
      },
      isAdministrator: (node) => this.#administrators?.includes(node) ?? true,
      membershipOf: (run) => (this.#membership?.run === run ? this.#membership.membership : null),
      onFailure: (why, cause) => this.fail(new Error(`${why}: ${cause.message}`)),
      onViolation: (from, error) =>
        post({
          type: 'violation',
          from,
          code: error instanceof WireError ? error.code : 'malformed',
          why: error.message,
        }),
    };
  }

  /** Returns the newest run's fault counts. The faults of older runs ended with those runs. */
  #touched(): { readonly [fault: string]: number } {
    return (
      (this.#newestRun === null ? undefined : this.#node?.host.run(this.#newestRun)?.faultCounts()) ?? {}
    );
  }

  /** Starts a run. Other commands are queued until it has started. */
  #start({ run, protocol, voters, options, instances, salvage, faults }: LabRun, node: Node): void {
    const { host, disk, ended } = node;
    if (ended.has(run)) return;
    this.#newestRun = run;
    this.#waiting = [];
    this.#ports.findRegistry(({ findProtocol, createRun }) => {
      const found = findProtocol(protocol);
      this.#createRun = createRun;
      if (found === null)
        return this.fail(
          new Error(`unknown protocol ${protocol}: this tab is older than the host's, so reload it`),
        );
      const spec: RunSpec = { run, protocol: found, voters, options: found.parseOptions(options), instances };
      const begin = (): void => {
        host.startRun(spec);
        host.lie(run, this.#lies.get(run) ?? null);
        host.setFaults(run, faults);
        this.#goOn();
      };
      if (salvage === null) return begin();
      salvageRun({ disk, protocol: found, from: salvage, to: run, self: host.self }, (error) => {
        if (error === null) begin();
        else this.fail(error);
      });
    });
  }

  #takeOrder(message: LabOrder): void {
    if (this.#node === null) return;
    const { host, ended, crypto, trace } = this.#node;
    const { post } = this.#ports;
    switch (message.type) {
      case 'run':
        return this.#start(message.run, this.#node);
      case 'stop':
        return host.stopRun(message.run);
      case 'end':
        host.stopRun(message.run);
        this.#lies.delete(message.run);
        ended.add(message.run);
        return this.#forget(message.run, this.#node);
      case 'extend':
        return host.extendRun(message.run, message.instances);
      case 'faults':
        return host.setFaults(message.run, message.faults);
      case 'lie':
        if (message.spec === null) this.#lies.delete(message.run);
        else this.#lies.set(message.run, message.spec);
        return host.lie(message.run, message.spec);
      case 'pace':
        if (message.pace < 1) host.traceEvery(slowTraceEveryMs, slowTraceLimits);
        else host.traceEvery(traceAtRealTime.traceEveryMs, traceAtRealTime.traceLimits);
        return host.setPace(message.pace, message.paused);
      case 'administrators':
        this.#administrators = message.nodes;
        return;
      case 'membership':
        this.#membership = message;
        host.run(message.run)?.instance(serverInstance)?.membershipChanged();
        return trace.refreshSummary();
      case 'pauseAt': {
        const { run, until } = message;
        return host.pauseAt(run, until, () => post({ type: 'reached', run }));
      }
      case 'step': {
        const { id, run, step } = message;
        return post({ type: 'stepped', id, error: host.step(run, step) });
      }
      case 'peer':
        this.#network.peer(message.peer, message.up);
        return message.up ? host.peerUp(message.peer) : host.peerDown(message.peer);
      case 'channel':
        if (message.channel === null) return this.#channels.drop(message.peer);
        return this.#channels.takeChannel(message.peer, message.channel);
      case 'linkFailed':
        return this.#network.linkFailed(message.peer);
      case 'publicKey':
        crypto.learn(message.node, message.publicKey);
        return;
      case 'forgetKey':
        crypto.forget(message.node);
        return;
      case 'requests':
        for (const request of message.requests) this.#ask(host, request);
        return;
      case 'control':
        host.control(message.run, message.action, (answer) => this.#answerLater(message.id, answer));
        return;
      case 'keyframe':
        return host.keyframe();
      case 'read':
        return trace.read(message.isRead);
      case 'inputs': {
        const { id, run, instance } = message;
        return post({ type: 'inputs', id, recording: host.inputs(run, instance) });
      }
    }
  }

  /** Deletes an ended run's data from disk. Otherwise it would be read again on every start. */
  #forget(run: string, { disk }: Node): void {
    const failed = (error: Error | null): void => {
      if (error !== null) this.fail(error);
    };
    disk.list((error, areas) => {
      failed(error);
      for (const area of areas) if (area.startsWith(`${run}/`)) disk.remove(area, failed);
    });
  }

  #ask(host: Host, { id, run, kind, operation }: LabRequest): void {
    host.request(run, kind, operation, (answer) => this.#answerLater(id, answer));
  }

  /** Queues a reply. Replies from one event loop turn are posted to the page together. */
  #answerLater(id: number, answer: LabAnswer['answer']): void {
    if (this.#answers.length === 0) this.#ports.clock.soon(() => this.#postAnswers());
    this.#answers.push({ id, answer });
  }

  #postAnswers(): void {
    if (this.#answers.length > 0) this.#ports.post({ type: 'answers', answers: this.#answers });
    this.#answers = [];
  }
}

/** Returns an error's message, followed by that of its root cause. */
function describeError(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  let root = error;
  while (root.cause instanceof Error) root = root.cause;
  return root === error ? error.message : `${error.message} (${root.name}: ${root.message})`;
}
