import type { ControlAction, InstanceName, NodeId, RunId } from '@quorate/shared/core';
import type { FaultEntry, LiarSpec } from '@quorate/shared/faults';
import type {
  InputRecording,
  LabStep,
  Membership,
  RequestAnswer,
  StepError,
  Until,
} from '@quorate/shared/host';
import type { WireErrorCode } from '@quorate/shared/wire';
import type { Scheduler } from '../mesh/index.js';
import type { StoredKeys } from './keys/index.js';
import { Watches } from './watches.js';
import type { FromLab, LabRequest, LabRun, NodeFailure, OutFrame, ToLab } from './worker/messages.js';
import type { TraceChunk } from './worker/trace-writer.js';

/** Requests that may wait for an answer, as many as a host holds open; beyond, `busy`. */
const requestsMax = 4_096;
/** More restarts than any page has. */
const livesOfPage = 1_000_000;
/** Public keys remembered. A room's roster has fewer tabs, and voters and linked tabs are fewer still. */
export const publicKeysMax = 1_024;
const busy = { ok: false, error: 'busy' } as const;

/** The worker that a lab runs in. */
export type WorkerPort = {
  /** The buffers in `transfer` move to the worker: the page can't use them any more. */
  post(message: ToLab, transfer?: Transferable[]): void;
  /** Ends it at once. */
  terminate(): void;
};

/** A worker's events for its page; none comes before the call that started it has returned. */
export type WorkerEvents = {
  onMessage(message: FromLab): void;
  onError(why: string): void;
};

/** `crashed`: this node's lab ended before the answer came. */
export type LabOutcome = RequestAnswer | 'crashed';
/** Null: the step was taken. */
export type StepOutcome = StepError | 'crashed' | null;
/** Null: the instance does not run here. */
export type InputsOutcome = InputRecording | 'crashed' | null;

export type LabListener = {
  onFrames(frames: readonly OutFrame[]): void;
  /** `owner` is the run and instance that asks. */
  onWantLink(peer: NodeId, owner: string, wanted: boolean): void;
  /** The node has paused at the milestone that this run was to go on to. */
  onReached(run: RunId): void;
  onTrace(chunk: TraceChunk): void;
  onHeadlines(headlines: Extract<FromLab, { type: 'headlines' }>): void;
  /** The worker is gone, or can't go on; the page stays to tell. */
  onCrash(why: string): void;
  onViolation(from: NodeId, code: WireErrorCode, why: string): void;
};

export type LabOptions = {
  readonly self: NodeId;
  readonly room: string;
  readonly keys: StoredKeys;
  readonly fence: Extract<ToLab, { type: 'open' }>['fence'];
  /** The node was here before, so its disk must be, too. */
  readonly returning: boolean;
  readonly listener: LabListener;
  readonly createWorker: (events: WorkerEvents) => WorkerPort;
  readonly scheduler: Scheduler;
  /** From 0 to 1, without 1. */
  readonly random: () => number;
};

type WantLink = Extract<FromLab, { type: 'wantLink' }>;

/**
 * The lab plane of this tab: a host in a Web Worker of its own. To crash it is to terminate the worker, as real as a
 * closed tab; to restart it is a new worker on the same disk. Where there is no worker, it answers at once: `crashed`.
 */
export class Lab {
  readonly #options: LabOptions;
  readonly #peers = new Set<NodeId>();
  readonly #publicKeys = new Map<NodeId, Uint8Array>();
  readonly #pending = new Map<number, (outcome: LabOutcome) => void>();
  readonly #recordingsAsked = new Map<number, (outcome: InputsOutcome) => void>();
  /** The links that the worker asks for: it can't take them back once it has ended. */
  readonly #wishes = new Map<string, WantLink>();
  #worker: WorkerPort | null = null;
  #runs = new Map<RunId, LabRun>();
  /** The document remembers a few runs, and these are of those. */
  readonly #ended = new Set<RunId>();
  readonly #steps = new Map<number, (outcome: StepOutcome) => void>();
  /** What this tab's user watches in the stores of its runs. */
  readonly watches = new Watches();
  #pace = { pace: 1, paused: false };
  #isRead = false;
  #administrators: readonly NodeId[] | null = [];
  #membership: Extract<ToLab, { type: 'membership' }> | null = null;
  #pausesAt: { readonly run: RunId; readonly until: Until | null } | null = null;
  /** How this node lies, by run; each new worker is told. */
  readonly #lies = new Map<RunId, LiarSpec>();
  #nextRequest = 1;
  #asked: LabRequest[] = [];
  #hasDisk = false;
  #failure: NodeFailure | null = null;
  #untilOpen: (() => void)[] = [];
  #life = 0;

  constructor(options: LabOptions) {
    this.#options = options;
    this.#spawn();
  }

  get alive(): boolean {
    return this.#worker !== null;
  }

  /** Why the worker stopped by itself. Null while it runs, and after a deliberate crash. */
  get failure(): NodeFailure | null {
    return this.#failure;
  }

  /** Calls back as soon as the disk has been open, or the worker has ended. */
  opened(done: () => void): void {
    if (this.#worker === null || this.#hasDisk) done();
    else this.#untilOpen.push(done);
  }

  /** Takes part in a run, now and after each restart. A run under way changes its faults, and gets instances it lacks. */
  run(run: LabRun): void {
    const current = this.#runs.get(run.run);
    this.#runs.set(run.run, run);
    if (current === undefined) return this.#post({ type: 'run', run });
    if (run.instances.some((name) => !current.instances.includes(name)))
      this.#post({ type: 'extend', run: run.run, instances: run.instances });
    this.faults(run.run, run.faults);
  }

  /** Takes part in no run but this one. */
  runOnly(run: RunId | null): void {
    for (const id of [...this.#runs.keys()]) {
      if (id === run) continue;
      this.#runs.delete(id);
      this.#post({ type: 'stop', run: id });
      this.watches.lose(id);
    }
  }

  /** A run is over for good: what this node's disk holds of it goes. */
  end(run: RunId): void {
    this.#runs.delete(run);
    this.#lies.delete(run);
    if (this.#ended.has(run)) return;
    this.#ended.add(run);
    this.#post({ type: 'end', run });
    this.watches.lose(run);
  }

  faults(run: RunId, faults: readonly FaultEntry[]): void {
    const current = this.#runs.get(run);
    if (current === undefined) return;
    this.#runs.set(run, { ...current, faults });
    this.#post({ type: 'faults', run, faults });
  }

  /** Makes this node lie in a run, now and after each restart, or tell the truth again. */
  lie(run: RunId, spec: LiarSpec | null): void {
    if (spec === null) this.#lies.delete(run);
    else this.#lies.set(run, spec);
    this.#post({ type: 'lie', run, spec });
  }

  pace(pace: number, paused: boolean): void {
    if (this.#pace.pace === pace && this.#pace.paused === paused) return;
    this.#pace = { pace, paused };
    this.#post({ type: 'pace', pace, paused });
  }

  /** Says who may ask this node for other voters or another leader; null: everybody. */
  administeredBy(nodes: readonly NodeId[] | null): void {
    if (nodes?.join() === this.#administrators?.join()) return;
    this.#administrators = nodes;
    this.#post({ type: 'administrators', nodes });
  }

  /** Sets who takes part in a run, now and after each restart. The runtime authorises every incoming frame against it. */
  setMembership(run: RunId, membership: Membership): void {
    this.#membership = { type: 'membership', run, membership };
    this.#post(this.#membership);
  }

  /** Lets the node pause by itself at this milestone, before it is told to go on; null calls it off. */
  pauseAt(run: RunId, until: Until | null): void {
    if (this.#pausesAt?.run === run && this.#pausesAt.until?.milestone === until?.milestone) return;
    this.#pausesAt = { run, until };
    this.#post({ type: 'pauseAt', run, until });
  }

  /** Lets one thing happen at the paused node. */
  step(run: RunId, step: LabStep, done: (outcome: StepOutcome) => void): void {
    if (this.#worker === null) return done('crashed');
    const id = this.#nextRequest++;
    this.#steps.set(id, done);
    this.#post({ type: 'step', id, run, step });
  }

  peer(peer: NodeId, up: boolean): void {
    if (up) this.#peers.add(peer);
    else this.#peers.delete(peer);
    this.#post({ type: 'peer', peer, up });
  }

  /** From now on frames to and from that peer go by the page. */
  dropChannel(peer: NodeId): void {
    this.#worker?.post({ type: 'channel', peer, channel: null });
  }

  /** Hands over a data channel to that peer's lab, right after it was made. False where there is no worker, or this browser can't. */
  takeChannel(peer: NodeId, channel: RTCDataChannel): boolean {
    try {
      this.#worker?.post({ type: 'channel', peer, channel }, [channel]);
      return this.#worker !== null;
    } catch (error) {
      if (!(error instanceof DOMException)) throw error;
      channel.close();
      return false;
    }
  }

  /** A try to get a link that the lab has asked for has failed. */
  linkFailed(peer: NodeId): void {
    this.#post({ type: 'linkFailed', peer });
  }

  /**
   * A tab's public key, for checking what it signed. Anybody can make up tabs with keys of their own, so a new one takes the place of
   * one that nothing depends on.
   */
  publicKey(node: NodeId, publicKey: Uint8Array): void {
    if (this.#publicKeys.has(node)) return;
    if (this.#publicKeys.size >= publicKeysMax) {
      const stranger = [...this.#publicKeys.keys()].find((one) => !this.#peers.has(one) && !this.#votes(one));
      if (stranger === undefined) return;
      this.#dropKey(stranger);
    }
    this.#publicKeys.set(node, publicKey);
    this.#post({ type: 'publicKey', node, publicKey });
  }

  /** The room has forgotten a tab. What a voter has signed still counts: certificates hold it. */
  forgetKey(node: NodeId): void {
    if (this.#publicKeys.has(node) && !this.#votes(node)) this.#dropKey(node);
  }

  #votes(node: NodeId): boolean {
    return [...this.#runs.values()].some(({ voters }) => voters.includes(node));
  }

  #dropKey(node: NodeId): void {
    this.#publicKeys.delete(node);
    this.#post({ type: 'forgetKey', node });
  }

  receive(from: NodeId, frame: Uint8Array<ArrayBuffer>, isBulk = false): void {
    this.#worker?.post({ type: 'frame', from, frame, isBulk }, [frame.buffer]);
  }

  /** Whether somebody reads this node's trace as it comes; else it comes now and then. */
  read(isRead: boolean): void {
    if (this.#isRead === isRead) return;
    this.#isRead = isRead;
    this.#post({ type: 'read', isRead });
  }

  keyframe(): void {
    this.#post({ type: 'keyframe' });
  }

  /** Asks the cluster for something. */
  request(
    run: RunId,
    kind: 'propose' | 'read',
    operation: Uint8Array,
    done: (outcome: LabOutcome) => void,
  ): void {
    const id = this.#expect(done);
    if (id === null) return;
    if (this.#asked.length === 0) this.#options.scheduler.soon(() => this.#postRequests());
    this.#asked.push({ id, run, kind, operation });
  }

  /** Asks the cluster for other voters or another leader. */
  control(run: RunId, action: ControlAction, done: (outcome: LabOutcome) => void): void {
    const id = this.#expect(done);
    if (id !== null) this.#post({ type: 'control', id, run, action });
  }

  /** The name under which an answer will come; null where `done` has been told that none will. */
  #expect(done: (outcome: LabOutcome) => void): number | null {
    const refusal = this.#worker === null ? 'crashed' : this.#pending.size >= requestsMax ? busy : null;
    if (refusal !== null) {
      done(refusal);
      return null;
    }
    const id = this.#nextRequest++;
    this.#pending.set(id, done);
    return id;
  }

  /** Asks what happened to an instance, as far back as it is kept. */
  inputs(run: RunId, instance: InstanceName, done: (outcome: InputsOutcome) => void): void {
    if (this.#worker === null) return done('crashed');
    const id = this.#nextRequest++;
    this.#recordingsAsked.set(id, done);
    this.#post({ type: 'inputs', id, run, instance });
  }

  /** Ends the worker at once: nothing more is sent, and what was not durable is lost. */
  crash(why: string): void {
    if (this.#worker === null) return;
    this.#worker.terminate();
    this.#worker = null;
    this.#asked = [];
    const waiting = [this.#pending, this.#recordingsAsked, this.#steps].flatMap((asked) => {
      const answers = [...asked.values()];
      asked.clear();
      return answers;
    });
    for (const wish of [...this.#wishes.values()]) this.#wantLink({ ...wish, wanted: false });
    this.#options.listener.onCrash(why);
    // Last, since whoever hears it may restart the lab.
    this.#tellOpened();
    for (const answer of waiting) answer('crashed');
    this.watches.loseAll();
  }

  /** A new worker on the same disk: the protocol recovers. */
  restart(): void {
    if (this.#worker === null) this.#spawn();
  }

  /** Lives rise from page to page and from restart to restart, whatever the machine's clock says. */
  #opening(): Extract<ToLab, { type: 'open' }> {
    const { self, room, keys, fence, returning, random } = this.#options;
    const mustExist = returning || this.#hasDisk;
    const seed = Math.floor(random() * 2 ** 32);
    this.#life = Math.max(this.#life + 1, fence.generation * livesOfPage);
    return { type: 'open', self, room, life: this.#life, seed, keys, fence, mustExist };
  }

  #spawn(): void {
    // A former worker may still have something to say.
    const worker = this.#options.createWorker({
      onMessage: (message) => {
        if (this.#worker === worker) this.#takeMessage(message);
      },
      onError: (why) => {
        if (this.#worker === worker) this.#fail({ why, isDiskUnreadable: false });
      },
    });
    this.#worker = worker;
    this.#failure = null;
    this.#post(this.#opening());
    this.#post({ type: 'pace', ...this.#pace });
    this.#post({ type: 'read', isRead: this.#isRead });
    this.#post({ type: 'administrators', nodes: this.#administrators });
    if (this.#membership !== null) this.#post(this.#membership);
    for (const [node, publicKey] of this.#publicKeys) this.#post({ type: 'publicKey', node, publicKey });
    for (const peer of this.#peers) this.#post({ type: 'peer', peer, up: true });
    for (const run of this.#ended) this.#post({ type: 'end', run });
    // Before the run begins: not a word of it must be honest by mistake.
    for (const [run, spec] of this.#lies) this.#post({ type: 'lie', run, spec });
    for (const run of this.#runs.values()) this.#post({ type: 'run', run });
    if (this.#pausesAt !== null) this.#post({ type: 'pauseAt', ...this.#pausesAt });
  }

  #fail(failure: NodeFailure): void {
    this.#failure = failure;
    this.crash(failure.why);
  }

  #post(message: ToLab): void {
    this.#worker?.post(message);
  }

  /** One message for all that was asked in a turn: many at once would each cost the worker a turn. */
  #postRequests(): void {
    if (this.#asked.length > 0) this.#post({ type: 'requests', requests: this.#asked });
    this.#asked = [];
  }

  #tellOpened(): void {
    const waiting = this.#untilOpen;
    this.#untilOpen = [];
    for (const done of waiting) done();
  }

  #wantLink(wish: WantLink): void {
    const { peer, owner, wanted } = wish;
    const key = `${owner} ${peer}`;
    if (wanted) this.#wishes.set(key, wish);
    else this.#wishes.delete(key);
    this.#options.listener.onWantLink(peer, owner, wanted);
  }

  #takeMessage(message: FromLab): void {
    const { listener } = this.#options;
    switch (message.type) {
      case 'opened':
        this.#hasDisk = true;
        return this.#tellOpened();
      case 'frames':
        return listener.onFrames(message.frames);
      case 'wantLink':
        return this.#wantLink(message);
      case 'answers':
        for (const { id, answer } of message.answers) takeOut(this.#pending, id)?.(answer);
        return;
      case 'notice':
        return this.watches.take(message.run, message.notice);
      case 'inputs':
        return takeOut(this.#recordingsAsked, message.id)?.(message.recording);
      case 'stepped':
        return takeOut(this.#steps, message.id)?.(message.error);
      case 'reached':
        // The worker has paused itself. Record that, or `pace` would skip the command that resumes it as a duplicate.
        this.pace(this.#pace.pace, true);
        return listener.onReached(message.run);
      case 'trace':
        return listener.onTrace(message.chunk);
      case 'headlines':
        return listener.onHeadlines(message);
      case 'failed':
        return this.#fail(message);
      case 'violation':
        return listener.onViolation(message.from, message.code, message.why);
    }
  }
}

function takeOut<Value>(from: Map<number, Value>, id: number): Value | undefined {
  const value = from.get(id);
  from.delete(id);
  return value;
}
