import type { ControlAction, InstanceName, NodeId, Notice, RequestId, RunId } from '../core/index.js';
import type { FaultEntry, LiarSpec } from '../faults/index.js';
import { Recorder, type TraceBody, type TraceEvent, type TraceLimits } from '../trace/index.js';
import { decodeFrame, encodeFrame, type Frame } from '../wire/index.js';
import type { HostContext, HostPorts, StepObserver } from './context.js';
import type { Contradiction } from './evidence/statements.js';
import type { Instance } from './instance.js';
import { type Cancel, LabClock } from './lab/lab-clock.js';
import { reportSpeed } from './lab/speed.js';
import type { LabStep, StepError, Until } from './lab/stepping.js';
import { sleptMs, stoodStillMs, watchdogMs } from './limits.js';
import { messageId } from './messages/message-id.js';
import type { InputLimits, InputRecording } from './record/input-recording.js';
import type { CreateRun, Run } from './run.js';
import type { Membership, RunSpec } from './run-spec.js';
import type { RequestAnswer } from './user-requests.js';

export type HostOptions = {
  readonly self: NodeId;
  /** The room's code; signatures cover it. */
  readonly room?: string;
  /** Rises with each start of this node's host; told apart from earlier lives by it. */
  readonly life: number;
  readonly seed: number;
  readonly ports: HostPorts;
  /** Makes what carries a run out; a page loads that after it has joined its room. */
  readonly createRun: CreateRun;
  /** The machine's time in ms since 1970, for the trace alone. */
  readonly wallMs: () => number;
  /** Whole batches of this node's trace events; null where nobody reads them. */
  readonly onTrace: ((events: readonly TraceEvent[]) => void) | null;
  /** How often, in real ms, the trace is handed on. */
  readonly traceEveryMs: number;
  /** What of it may be left out is told so often; the rest is counted. */
  readonly traceLimits: TraceLimits;
  /** The node can't go on. Whoever made the host ends it, as a crash. */
  readonly onFailure: (why: string, cause: Error) => void;
  /** A frame that was malformed, of another version, or no message of its protocol. */
  readonly onViolation: (from: NodeId, error: Error) => void;
  /** A client Process tells its user something unasked. */
  readonly onNotify?: (run: RunId, notice: Notice) => void;
  /** What a Process indicates that no other instance of its node stands on. */
  readonly onIndicate?: (run: RunId, instance: InstanceName, output: unknown) => void;
  /** This node holds two statements of one signer that exclude each other. */
  readonly onEvidence?: (run: RunId, contradiction: Contradiction) => void;
  readonly onStep?: StepObserver;
  /** Each instance keeps its newest events within these limits, with the state they start from. Off without it. */
  readonly recordInputs?: InputLimits;
  /** Whether another node may ask for other voters or another leader; without it any may. */
  readonly isAdministrator?: (node: NodeId) => boolean;
  /** Returns a run's current membership. If there is none, the initial voters are its only servers and any node may be a client. */
  readonly membershipOf?: (run: RunId) => Membership | null;
};

export type HostParts = {
  readonly context: HostContext;
  readonly runs: Map<RunId, Run>;
  readonly peersUp: Set<NodeId>;
  readonly hasNews: boolean;
};

/**
 * Runs Processes: owns their timers, disk areas, links and trace, and the lab's controls over them (pace, pause, faults).
 * It knows no protocol and no platform: the live node, the simulator and the tests plug in their ports.
 */
export class Host {
  readonly #options: HostOptions;
  readonly #clock: LabClock;
  readonly #recorder: Recorder;
  readonly #context: HostContext;
  readonly #runs = new Map<RunId, Run>();
  readonly #peersUp = new Set<NodeId>();
  #lastSeenMs: number;
  #lastDateMs: number;
  #cancelWatchdog: Cancel | null = null;
  #cancelTrace: Cancel | null = null;
  #closed = false;
  #traceEveryMs: number;

  constructor(options: HostOptions) {
    this.#options = options;
    const { self, life, seed, ports, wallMs } = options;
    this.#clock = new LabClock(ports.clock);
    const nowMs = (): number => ports.clock.nowMs();
    this.#recorder = new Recorder({ node: self, life, wallMs, nowMs, limits: options.traceLimits });
    this.#lastSeenMs = ports.clock.nowMs();
    this.#lastDateMs = ports.clock.dateMs();
    this.#traceEveryMs = options.traceEveryMs;
    this.#context = {
      self,
      room: options.room ?? '',
      life,
      seed,
      ports,
      clock: this.#clock,
      recorder: this.#recorder,
      tracing: options.onTrace !== null,
      trace: (run, instance, body) => this.#trace(run, instance, body),
      encode: encodeFrame,
      onNotify: (run, notice) => options.onNotify?.(run, notice),
      onIndicate: (run, instance, output) => options.onIndicate?.(run, instance, output),
      onEvidence: (run, contradiction) => options.onEvidence?.(run, contradiction),
      onStep: options.onStep ?? null,
      fail: (why, cause) => this.#fail(why, cause),
      heed: (from, work) => this.#heed(from, work),
      noticeSleep: () => this.#noticeSleep(),
      recordInputs: options.recordInputs ?? null,
      isAdministrator: options.isAdministrator ?? (() => true),
      membershipOf: options.membershipOf ?? (() => null),
    };
  }

  get self(): NodeId {
    return this.#options.self;
  }

  get paused(): boolean {
    return this.#clock.paused;
  }

  /** Starts this node's instances of a run, from what its disk holds; `ready` is called once all have started. */
  startRun(spec: RunSpec, ready: () => void = () => undefined): void {
    if (this.#closed) return;
    this.stopRun(spec.run);
    this.#recorder.open(spec.run);
    const run = this.#options.createRun(spec, this.#context);
    this.#runs.set(spec.run, run);
    if (this.#runs.size === 1) this.#beginWatch();
    // Nothing but a change tells it later, and a run that begins in slow motion has had none.
    this.#tracePace(spec.run);
    for (const peer of this.#peersUp) run.peer(peer, true);
    run.start(ready);
  }

  /** Starts further instances of a run under way. */
  extendRun(id: RunId, names: readonly InstanceName[]): void {
    this.#runs.get(id)?.extend(names);
  }

  /** Stops a run's instances here; its disk areas stay. */
  stopRun(id: RunId): void {
    const run = this.#runs.get(id);
    if (run === undefined) return;
    this.#runs.delete(id);
    for (const name of run.instances().keys()) this.#trace(id, name, { type: 'stopped' });
    run.close();
    if (this.#runs.size === 0) this.#cancelWatchdog?.();
  }

  /** What `imageOf` writes down, and `restoreHost` fills; `hasNews` while the trace has something to tell. */
  get parts(): HostParts {
    const hasNews = this.#cancelTrace !== null;
    return { context: this.#context, runs: this.#runs, peersUp: this.#peersUp, hasNews };
  }

  run(id: RunId): Run | undefined {
    return this.#runs.get(id);
  }

  /** What happened to an instance, as far back as it is recorded; null where nothing is, or no such instance runs. */
  inputs(id: RunId, name: InstanceName): InputRecording | null {
    return this.#runs.get(id)?.instance(name)?.inputs() ?? null;
  }

  /** Makes a local user's request; `done` is called exactly once. Answers with its number, by which `Run#hear` knows it in an image. */
  request(
    id: RunId,
    kind: 'propose' | 'read',
    operation: Uint8Array,
    done: (answer: RequestAnswer) => void,
  ): RequestId | null {
    return this.#runOf(id, done)?.request(kind, operation, done) ?? null;
  }

  /** Makes an administrator's request: other voters, another leader. `done` is called exactly once. */
  control(id: RunId, action: ControlAction, done: (answer: RequestAnswer) => void): RequestId | null {
    return this.#runOf(id, done)?.control(action, done) ?? null;
  }

  #runOf(id: RunId, done: (answer: RequestAnswer) => void): Run | undefined {
    const run = this.#runs.get(id);
    if (run === undefined) done({ ok: false, error: 'stopped' });
    return run;
  }

  /** Takes a frame from the network. Bad ones are reported through `onViolation` and disturb nothing. */
  receive(from: NodeId, bytes: Uint8Array): void {
    if (this.#closed) return;
    this.#heed(from, () => {
      const frame = decodeFrame(bytes);
      const run = this.#runs.get(frame.run);
      if (run !== undefined) run.receive(from, frame, bytes);
      else this.#dropStale(from, frame);
    });
  }

  #heed(from: NodeId, work: () => void): void {
    try {
      work();
    } catch (error) {
      this.#options.onViolation(from, error instanceof Error ? error : new Error(String(error)));
    }
  }

  peerUp(peer: NodeId): void {
    // Whoever goes on from an image knows it already.
    if (this.#peersUp.has(peer)) return;
    this.#peersUp.add(peer);
    for (const run of this.#runs.values()) run.peer(peer, true);
  }

  peerDown(peer: NodeId): void {
    this.#peersUp.delete(peer);
    for (const run of this.#runs.values()) run.peer(peer, false);
  }

  /** Makes this node lie in a run, or tell the truth again. Throws `RangeError` where the protocol can't be lied in so. */
  lie(id: RunId, spec: LiarSpec | null): void {
    this.#runs.get(id)?.lie(spec);
  }

  setFaults(id: RunId, entries: readonly FaultEntry[]): void {
    this.#runs.get(id)?.setFaults(entries);
  }

  /** Scales the lab's time: 1 is real time, 1/40 forty times slower. Paused, no timer fires and no message is delivered. */
  setPace(pace: number, paused: boolean): void {
    const { pace: paceBefore, paused: wasPaused } = this.#clock;
    const isChanged = pace !== paceBefore || paused !== wasPaused;
    if (isChanged) this.#changeSpeed(pace, paused);
    for (const run of this.#runs.keys()) this.#tracePace(run);
    if (paused !== wasPaused) this.#beginWatch();
    if (!isChanged || paused) return;
    for (const run of this.#runs.values()) run.paceChanged();
  }

  /** The clock is stopped while the servers convert their deadlines, so that no time passes at a speed they have not been given yet. */
  #changeSpeed(pace: number, paused: boolean): void {
    // Sleep is not detected while the clock is stopped.
    this.#noticeSleep();
    this.#clock.setPaused(true);
    this.#clock.setPace(pace);
    for (const run of this.#runs.values()) reportSpeed(run, { pace, paused });
    this.#clock.setPaused(paused);
  }

  /** Lets one thing happen in a run that is paused; null when it did. */
  step(id: RunId, step: LabStep): StepError | null {
    if (!this.#clock.paused) return 'not-paused';
    const run = this.#runs.get(id);
    return run === undefined ? 'nothing-waits' : run.step(step);
  }

  /**
   * Pauses this node as soon as its server has come to `milestone`, and says so once; null calls that off. The other
   * nodes go on until they are told.
   */
  pauseAt(id: RunId, until: Until | null, reached: () => void): void {
    this.#runs.get(id)?.watchFor(until, () => {
      this.setPace(this.#clock.pace, true);
      reached();
    });
  }

  /** Changes how often the trace is handed on, from the next batch on (real ms), and how much of it. */
  traceEvery(everyMs: number, limits: TraceLimits): void {
    this.#traceEveryMs = everyMs;
    this.#recorder.limit(limits);
  }

  /** Puts every instance's whole visible state into the trace, for readers that missed what came before. */
  keyframe(): void {
    for (const [id, run] of this.#runs) {
      for (const [name, instance] of run.instances()) {
        if (!instance.running) continue;
        this.#trace(id, name, {
          type: 'keyframe',
          observation: instance.observe(),
          digest: instance.digest,
          timers: instance.timers(),
          pace: this.#clock.pace,
          paused: this.#clock.paused,
        });
      }
    }
  }

  /** Ends everything at once, as a crash does; writes under way may still reach the disk. */
  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#cancelWatchdog?.();
    this.#cancelTrace?.();
    for (const run of this.#runs.values()) run.close();
    this.#runs.clear();
    this.#clock.close();
  }

  #fail(why: string, cause: Error): void {
    if (this.#closed) return;
    // It ends every run of this node; whoever looks at one of them has to learn of it.
    const runs = this.#runs.size === 0 ? [''] : [...this.#runs.keys()];
    for (const run of runs) this.#trace(run, '', { type: 'crashed', why: `${why}: ${cause.message}` });
    this.close();
    // As it is: a Process whose rule broke is not asked what it shows.
    while (this.#recorder.waits) this.#options.onTrace?.(this.#recorder.flush(this.#clock.nowMs()));
    this.#options.onFailure(why, cause);
  }

  /** A frame of a run that has ended, or not begun here: nobody's fault, and nothing for those that run now. */
  #dropStale(from: NodeId, frame: Frame): void {
    if (frame.kind !== 'message') return;
    const message = messageId(from, frame);
    this.#trace(frame.run, frame.to, {
      type: 'lost',
      message,
      from,
      to: this.#options.self,
      reason: 'stale-run',
    });
  }

  /**
   * A machine that slept tells every Process before anything else reaches it. Where its clock stood still meanwhile, a leader would believe
   * in a lease that has ended for everybody else: the date gives that away.
   */
  #noticeSleep(): void {
    const { clock } = this.#options.ports;
    const [nowMs, dateMs] = [clock.nowMs(), clock.dateMs()];
    const passedMs = nowMs - this.#lastSeenMs;
    const unseenMs = Math.max(0, dateMs - this.#lastDateMs - passedMs);
    this.#lastSeenMs = nowMs;
    this.#lastDateMs = dateMs;
    const { paused, pace } = this.#clock;
    if (paused || this.#closed) return;
    // In slow motion a second missed is a moment of the lab's time, in which no belief about it went stale.
    if (passedMs * pace <= sleptMs && unseenMs <= stoodStillMs) return;
    const byMs = (passedMs + unseenMs) * pace;
    for (const run of this.#runs.values()) run.clockJumped(byMs);
  }

  /** Nobody has to know of a sleep while nothing runs, or all stands still. */
  #beginWatch(): void {
    const { clock } = this.#options.ports;
    [this.#lastSeenMs, this.#lastDateMs] = [clock.nowMs(), clock.dateMs()];
    this.#cancelWatchdog?.();
    if (this.#runs.size > 0 && !this.#clock.paused) this.#watch();
  }

  #watch(): void {
    this.#cancelWatchdog = this.#options.ports.clock.schedule(watchdogMs, () => {
      this.#noticeSleep();
      if (!this.#closed) this.#watch();
    });
  }

  #tracePace(run: RunId): void {
    const { pace, paused } = this.#clock;
    this.#trace(run, '', { type: 'pace', pace, paused });
  }

  #trace(run: RunId, instance: InstanceName, body: TraceBody): void {
    if (this.#options.onTrace === null) return;
    this.#recorder.record(run, instance, this.#clock.nowMs(), body);
    this.#flushLater();
  }

  #flushLater(): void {
    if (this.#cancelTrace !== null || this.#closed) return;
    this.#cancelTrace = this.#options.ports.clock.schedule(this.#traceEveryMs, () => this.#flushTrace());
  }

  /** Hands on what happened since the last time, with the state that each instance has come to. */
  #flushTrace(): void {
    this.#cancelTrace = null;
    const { onTrace } = this.#options;
    if (onTrace === null) return;
    try {
      for (const [id, run] of this.#runs) {
        run.tellNews();
        for (const [name, instance] of run.instances()) this.#traceState(id, name, instance);
      }
    } catch (cause) {
      return this.#fail(
        'its state could not be shown',
        cause instanceof Error ? cause : new Error(String(cause)),
      );
    }
    onTrace(this.#recorder.flush(this.#clock.nowMs()));
    if (this.#recorder.waits) this.#flushLater();
  }

  #traceState(run: RunId, name: InstanceName, instance: Instance): void {
    const news = instance.running ? instance.news() : null;
    if (news !== null) this.#recorder.record(run, name, this.#clock.nowMs(), news);
  }
}
