import { decodeAccepted } from '@quorate/shared/broadcast';
import { decodeDecision } from '@quorate/shared/consensus/paxos';
import {
  type BroadcastId,
  type ControlAction,
  clientInstance,
  type ProtocolKind,
  serverInstance,
} from '@quorate/shared/core';
import { findFacts } from '@quorate/shared/facts';
import type { InputRecording } from '@quorate/shared/host';
import { encodeOperation, encodeSaid, isJson, isLook } from '@quorate/shared/store';
import { previewMax, type TraceEvent } from '@quorate/shared/trace';
import { encodeValue, readPayload } from '@quorate/shared/wire';
import { QuorateError } from '../../api/error.js';
import { lackingMajority } from '../../api/majorities.js';
import type {
  Choice,
  Command,
  CommandResult,
  Evidence,
  FaultsApi,
  GroupsApi,
  Json,
  LiesApi,
  MembersApi,
  PauseReason,
  QuorateApi,
  RoomInfo,
  Safety,
  Salvaged,
  StartOptions,
  Status,
  StepInput,
  Students,
  WatchEvent,
  WatchOptions,
  Words,
} from '../../api/types.js';
import type { InputsOutcome, Lab, LabOutcome } from '../../node/index.js';
import type { Change } from '../document/changes.js';
import {
  hasServer,
  paceMin,
  pauseReasons,
  type RunEntry,
  runsOn,
  studentRights,
  takesPart,
} from '../document/document.js';
import { refuseSecond } from '../document/group-changes.js';
import { HiddenWordSchema, WordsSchema } from '../document/words.js';
import type { OrderAction } from '../news/order.js';
import { resultOf } from '../orders/failures.js';
import type { Room } from '../room.js';
import { nameKey } from '../tabs/unique-names.js';
import { nothingSeen } from '../trace/observed.js';
import { ObservedRuns } from '../trace/observed-runs.js';
import { SafetyRuns } from '../trace/safety-runs.js';
import { checkName, checkVoters, checkWords, encode, readResult, saidName } from './checks.js';
import { RoomFaults } from './faults.js';
import { groupName, RoomGroups } from './groups.js';
import { asPlain, History } from './history.js';
import { RoomLies } from './lies.js';
import { newRun, newRunId, startable } from './new-run.js';
import { onceGone } from './once-gone.js';
import { RoomQuestions } from './questions.js';
import { RoomAccess } from './room-access.js';
import { withServerRights } from './server-rights.js';
import { findSpokesman } from './spokesman.js';
import { checkStep } from './step-input.js';
import { changeRoom, orderNode, restartCrashed, restartForNewRun, whenDone } from './when-done.js';

/** The hint to show when a method is called that does not fit the protocol's kind. */
const insteadOf: { readonly [kind in ProtocolKind]: string } = {
  log: 'This protocol replicates a log: use quorate.submit.',
  broadcast: 'This protocol has no store: use quorate.broadcast.',
  decision: 'This protocol chooses a single value: use quorate.propose.',
};

/** Returns the error for a script that passes a value that is not JSON. */
function notJson(): QuorateError {
  return new QuorateError('bad-command', 'Pass a JSON value: a string, number, array or object.');
}

type Asks = { readonly room: Room; readonly run: RunEntry; readonly lab: Lab };

/** Sends a request to the cluster through this tab's node. Resolves to the result or an error. */
async function ask(
  { room, run, lab }: Asks,
  kind: 'propose' | 'read',
  operation: Uint8Array,
): Promise<Uint8Array | QuorateError> {
  room.links.askServers();
  return resultOf(await new Promise<LabOutcome>((done) => lab.request(run.id, kind, operation, done)));
}

/** Implements `window.quorate`. It exists before the tab has joined a room. */
export class Quorate implements QuorateApi {
  readonly #access = new RoomAccess();
  readonly lies: LiesApi = new RoomLies(this.#access);
  readonly faults: FaultsApi = new RoomFaults(this.#access, this.lies);
  readonly groups: GroupsApi = new RoomGroups(this.#access, () => this.#observed);
  readonly questions: QuorateApi['questions'] = new RoomQuestions(this.#access);
  readonly pace: QuorateApi['pace'] = { set: (pace, run) => this.#setPace(pace, run) };
  readonly members: MembersApi = {
    appoint: async (node) => {
      const { tabs } = this.#access.joined().info();
      if (tabs.some((tab) => tab.id === node && tab.watching))
        throw new QuorateError('watching', 'An observer has no key to sign with.');
      await this.#change({ kind: 'appoint', node: this.#access.tab(node) });
    },
    dismiss: async (node) => this.#change({ kind: 'dismiss', node: this.#access.tab(node) }),
    rename: async (node, given) => {
      const name = checkName(given);
      const { tabs } = this.#access.joined().info();
      if (
        tabs.some(
          (tab) =>
            tab.id !== node &&
            !tab.watching &&
            tab.presence !== 'left' &&
            nameKey(tab.name) === nameKey(name),
        )
      )
        throw new QuorateError(
          'name-taken',
          `Another node is already called ${name}. Choose a different name.`,
        );
      await this.#change({ kind: 'rename', node: this.#access.tab(node), name });
    },
    remove: async (node) => this.#change({ kind: 'remove', node: this.#access.tab(node) }),
    readmit: async (node) => this.#change({ kind: 'readmit', node: this.#access.removed(node) }),
  };
  #history: History | null = null;
  #observed: ObservedRuns | null = null;
  #safety = new SafetyRuns();

  /** Connects the API to a room. */
  attach(room: Room): void {
    this.#access.room = room;
    this.#history = null;
    const observed = new ObservedRuns(room.self, (node) => room.isUp(node));
    this.#observed = observed;
    const safety = new SafetyRuns();
    this.#safety = safety;
    const { telemetry, summaries } = room.trace;
    telemetry.on((events) =>
      safety.takeEvents(events, runsOn(room.document), () => telemetry.events(), room.page.wallMs()),
    );
    const observe = (events: readonly TraceEvent[]): void =>
      observed.takeEvents(
        events,
        runsOn(room.document).map(({ id }) => id),
      );
    observe(summaries.events());
    summaries.on(observe);
    // A restarted node recovers from disk, so discard the crashed incarnation's state.
    room.onChange(() => {
      if (room.lab?.alive === false) observed.forgetOwn();
      observed.forget(room.document?.removed ?? []);
    });
  }

  nodeId(): string {
    return this.#access.joined().self;
  }

  room(): RoomInfo {
    return this.#access.joined().info();
  }

  status(): Status {
    const { room } = this.#access;
    const run = room?.runInView ?? null;
    const isOurs = run !== null && room?.run?.id === run.id;
    // An observer has no node, and none for another group's run, so rely on the document there.
    const alive = !isOurs || (room?.lab?.alive ?? true);
    const seen = run === null ? null : (this.#observed?.of(run.id) ?? null);
    const initial = run?.voters ?? [];
    const membership = seen?.membership(initial) ?? { voters: initial, incoming: [], learners: [] };
    const base = {
      protocol: run?.protocol ?? null,
      options: run?.options ?? null,
      run: run?.id ?? null,
      group: run === null || run.group === null ? null : groupName(run.group),
      takesPart: isOurs && room?.lab !== null,
      running: run !== null && alive,
      ...membership,
      nodes: seen?.nodes() ?? {},
      pace: run?.pace ?? room?.document?.pace ?? 1,
      paused: run?.paused ?? false,
      until: run?.until?.milestone ?? null,
      stoppedAt: run?.stoppedAt ?? null,
      salvaged: run?.salvaged ?? null,
      traced: room?.trace.telemetry.seen ?? 0,
    };
    if (room === null || !base.running || seen === null) return { ...base, ...nothingSeen };
    if (!isOurs) return { ...base, ...seen.fromOutside(null) };
    const { voters, incoming, learners } = membership;
    if ([...voters, ...incoming].includes(room.self)) return { ...base, ...seen.own() };
    if (learners.includes(room.self)) return { ...base, ...seen.own(), role: 'learner' };
    return { ...base, ...seen.fromOutside(room.lab === null ? null : clientInstance) };
  }

  async start(given: StartOptions): Promise<string> {
    const { room, document } = this.#access.drives();
    // Scripts can pass a value of any type.
    const { protocol, voters, options }: Partial<StartOptions> = given ?? {};
    refuseSecond(runsOn(document));
    const found = startable(protocol);
    const chosen = checkVoters(room, voters, found.voters.min, found.voters.max);
    const run = newRun(room, document, found, { voters: chosen, options, group: null });
    await restartForNewRun(room, chosen);
    await changeRoom(room, { kind: 'start', run });
    return run.id;
  }

  async stop(named?: string): Promise<void> {
    const { room, run } = this.#access.drivesRun(named);
    await changeRoom(room, { kind: 'stop', run: run.id });
  }

  async reconfigure(given: readonly string[], named?: string): Promise<void> {
    const { room, run } = this.#access.drivesRun(named);
    const found = findFacts(run.protocol);
    if (found === null || !Array.isArray(given))
      throw new QuorateError('bad-voters', 'Pass the list of node ids that should vote.');
    // Two voters tolerate no crash, but are a valid step between one and three.
    const voters = checkVoters(room, given, 1, found.voters.max);
    await withServerRights(room, run, voters, () => this.#changeVoters(room, run, voters));
  }

  /** Changes the voters, and cancels the change if it is waiting for a node that has gone. */
  async #changeVoters(room: Room, run: RunEntry, voters: readonly string[]): Promise<void> {
    const before = (this.#observed?.of(run.id)?.membership(run.voters) ?? run).voters;
    const newcomers = voters.filter((id) => !before.includes(id));
    const callOff = (): void => {
      // The original request reports whether it was cancelled or had progressed too far.
      this.#control(room, run, { kind: 'reconfigure', voters: before }).catch(() => undefined);
    };
    const stopWatching = onceGone(room, voters, newcomers, callOff);
    try {
      await this.#control(room, run, { kind: 'reconfigure', voters });
    } finally {
      stopWatching();
    }
  }

  async transferLeadership(to: string, named?: string): Promise<void> {
    const { room, run } = this.#access.drivesRun(named);
    await this.#control(room, run, { kind: 'transferLeadership', to });
  }

  async salvage(named?: string): Promise<Salvaged> {
    const { room, run } = this.#access.drivesRun(named);
    const observed = this.#observed?.of(run.id) ?? null;
    const known = observed?.membership(run.voters) ?? { voters: run.voters, incoming: [], learners: [] };
    const left = room.info().tabs.filter((tab) => tab.presence === 'here' && tab.lab === 'running');
    const isLeft = (id: string): boolean => left.some((tab) => tab.id === id);
    if (lackingMajority(known, isLeft) === null) {
      throw new QuorateError(
        'majority-here',
        'A majority of the voters is present, so no recovery is needed.',
      );
    }
    // Any node that has the log may have the best copy, including learners.
    const holders = [...new Set([...known.voters, ...known.incoming, ...known.learners])].filter(isLeft);
    const kept = observed?.mostAdvanced(holders) ?? null;
    if (kept === null) throw new QuorateError('unreachable', 'No surviving voter has a known log.');
    const survivors = [...new Set([kept.node, ...holders])].slice(0, findFacts(run.protocol)?.voters.max);
    const salvaged = { ...kept, run: run.id };
    const next: RunEntry = {
      ...run,
      id: newRunId(room, run.protocol),
      voters: [kept.node],
      servers: survivors,
      retired: [],
      salvaged,
      paused: false,
      until: null,
      stoppedAt: null,
      faults: [],
      revealed: [],
    };
    await changeRoom(room, { kind: 'salvage', run: run.id, next });
    if (survivors.length > 1) await this.#changeVoters(room, next, survivors);
    return salvaged;
  }

  async submit(command: Command): Promise<CommandResult> {
    const operation = encode(() => encodeOperation(command));
    const asks = this.#asks('log');
    const { room, run } = asks;
    if (this.#history?.run !== run.id)
      this.#history = new History(room.self, run.id, () => room.page.wallMs());
    const plain = asPlain(command);
    const known = plain === null ? undefined : this.#history.invoke(plain);
    const kind = isLook(command) ? 'read' : 'propose';
    const answer = await ask(asks, kind, operation);
    if (answer instanceof QuorateError) {
      const isUnknown = answer.code !== 'busy' && answer.code !== 'too-large';
      known?.(isUnknown ? 'unknown' : 'not-taken');
      const outcome = isUnknown ? ` The outcome of ${command.op} ${command.path} is unknown.` : '';
      throw new QuorateError(answer.code, answer.message + outcome);
    }
    const result = readResult(answer);
    known?.(result instanceof QuorateError ? 'unknown' : result);
    if (result instanceof QuorateError) throw result;
    return result;
  }

  async openSession(): Promise<void> {
    const answer = await ask(this.#asks('log'), 'propose', new Uint8Array());
    if (answer instanceof QuorateError) throw answer;
  }

  async submitAt(node: string, command: Command, named?: string): Promise<void> {
    const operation = encode(() => encodeOperation(command));
    const { room, run } = this.#access.drivesRun(named);
    const kind = findFacts(run.protocol)?.kind ?? 'log';
    if (kind !== 'log') throw new QuorateError('unsupported', insteadOf[kind]);
    const action = {
      kind: isLook(command) ? ('read' as const) : ('propose' as const),
      operation: new Uint8Array(operation),
    };
    await orderNode(room, node, { kind: 'control', run: run.id, action });
  }

  async watch(
    path: string,
    told: (event: WatchEvent) => void,
    { of = 'value', sessionMs }: WatchOptions = {},
  ): Promise<CommandResult> {
    if (typeof told !== 'function')
      throw new QuorateError('bad-command', 'Pass a callback: quorate.watch(path, callback).');
    const { run, lab } = this.#asks('log');
    const command = { op: 'watch', path, of } as const;
    const result = await this.submit(sessionMs === undefined ? command : { ...command, sessionMs });
    const tell = async (index: number | null): Promise<void> => {
      // Yield first, so that an error in the script cannot affect the node.
      await undefined;
      told({ path: result.path, of, index });
    };
    if ('index' in result) lab.watches.add(run.id, result.index, (index) => void tell(index));
    return result;
  }

  async broadcast(value: Json): Promise<BroadcastId> {
    if (!isJson(value)) throw notJson();
    const asks = this.#asks('log', 'broadcast');
    const { room, run } = asks;
    const isLog = findFacts(run.protocol)?.kind === 'log';
    const payload = isLog ? encode(() => encodeSaid(room.self, value)) : encodeValue(value);
    const answer = await ask(asks, 'propose', payload);
    if (answer instanceof QuorateError) throw answer;
    return isLog ? saidName(room.self, readResult(answer)) : decodeAccepted(answer);
  }

  async propose(value: Json): Promise<Choice> {
    if (!isJson(value)) throw notJson();
    const answer = await ask(this.#asks('decision'), 'propose', encodeValue(value));
    if (answer instanceof QuorateError) throw answer;
    const { by, payload } = decodeDecision(answer);
    return { value: readPayload(payload, previewMax) as Json, by };
  }

  /** Returns the room, run and node for a request. Throws unless the protocol is of one of `kinds`. */
  #asks(...kinds: readonly ProtocolKind[]): Asks {
    const room = this.#access.joined();
    const { run, lab } = room;
    if (lab === null)
      throw new QuorateError('watching', 'This page is only an observer. Join the room to submit commands.');
    if (run === null) throw noRun(room);
    if (!lab.alive)
      throw new QuorateError('crashed', 'This node has crashed. Restart it first: quorate.restart().');
    const kind = findFacts(run.protocol)?.kind ?? 'log';
    if (!kinds.includes(kind)) throw new QuorateError('unsupported', insteadOf[kind]);
    return { room, run, lab };
  }

  history(): ReturnType<QuorateApi['history']> {
    return this.#history?.lines() ?? [];
  }

  safety(named?: string): Safety | null {
    const { room } = this.#access;
    const runs = room === null ? [] : runsOn(room.document);
    const run = named === undefined ? room?.runInView : runs.find(({ id }) => id === named);
    if (room === null || run === null || run === undefined) return null;
    room.trace.lookForAWhile(run.id);
    // Secret Byzantine nodes must not show up in a verdict that others can see.
    const revealed = run.revealed.map(({ node }) => node);
    const proved = room.trace.evidence.provedLiars(run.id);
    const removed = room.document?.removed.filter((node) => hasServer(run, node));
    return this.#safety.verdict(run, [...new Set([...proved, ...revealed])], removed);
  }

  trace(since?: number): readonly TraceEvent[] {
    const room = this.#access.joined();
    room.trace.lookForAWhile();
    return room.trace.telemetry.events(since);
  }

  evidence(): readonly Evidence[] {
    return this.#access.room?.trace.evidence.entries ?? noEvidence;
  }

  async inputs(instance: string = serverInstance): Promise<InputRecording> {
    const room = this.#access.joined();
    const { lab, run } = room;
    if (lab === null) throw new QuorateError('watching', 'This page is only an observer and has no node.');
    if (run === null) throw noRun(room);
    const recording = await new Promise<InputsOutcome>((done) => lab.inputs(run.id, instance, done));
    if (recording === 'crashed')
      throw new QuorateError('crashed', 'This node has crashed, and its recorded inputs were lost.');
    if (recording === null)
      throw new QuorateError(
        'not-running',
        `This node runs no ${instance} instance: it is not a voter, or there is no such instance.`,
      );
    return recording;
  }

  async permit(given: Students): Promise<void> {
    const students = studentRights.find((right) => right === given);
    if (students === undefined)
      throw new QuorateError('bad-options', `Use one of: ${studentRights.join(', ')}.`);
    await this.#change({ kind: 'permit', students });
  }

  async setWords(given: Words): Promise<void> {
    await this.#change({ kind: 'words', words: checkWords(WordsSchema, given) });
  }

  async hideWord(word: string): Promise<void> {
    await this.#change({ kind: 'hideWord', word: checkWords(HiddenWordSchema, word) });
  }

  async showWord(word: string): Promise<void> {
    await this.#change({ kind: 'showWord', word: checkWords(HiddenWordSchema, word) });
  }

  async endRoom(): Promise<void> {
    await this.#change({ kind: 'end' });
  }

  async crash(node?: string): Promise<void> {
    const room = this.#access.joined();
    await orderNode(room, node ?? room.self, 'crash');
  }

  async restart(node?: string): Promise<void> {
    const room = this.#access.joined();
    await orderNode(room, node ?? room.self, 'restart');
  }

  async reveal(node: string, named?: string): Promise<void> {
    const { room, run } = this.#access.seesRun(named);
    const liar = this.#access.tab(node);
    await whenDone((done) => room.lies.reveal(run, liar, done));
  }

  async calm(named?: string): Promise<void> {
    const { room } = this.#access.drives();
    const run = named === undefined ? room.runInView : this.#access.drivesRun(named).run;
    if (run !== null && run.faults.length > 0)
      await changeRoom(room, { kind: 'faults', run: run.id, end: 'all', add: [] });
    if (run !== null) await whenDone((done) => room.lies.endAll(run, done));
    if (run !== null && (run.paused || run.until !== null))
      await changeRoom(room, { kind: 'pause', run: run.id, paused: false, until: null });
    await restartCrashed(room, (node) => run === null || takesPart(run, node));
  }

  async pause(named?: string, reason?: PauseReason): Promise<void> {
    const { room, run } = this.#access.drivesRun(named);
    // Scripts can pass a value of any type.
    if (reason !== undefined && !pauseReasons.includes(reason))
      throw new QuorateError('bad-options', `Omit the reason, or use one of: ${pauseReasons.join(', ')}.`);
    const why = reason === undefined ? {} : { reason };
    await changeRoom(room, { kind: 'pause', run: run.id, paused: true, until: null, ...why });
  }

  async resume(named?: string): Promise<void> {
    const { room, run } = this.#access.drivesRun(named);
    await changeRoom(room, { kind: 'pause', run: run.id, paused: false, until: null });
  }

  async stopIntroductions(): Promise<void> {
    await this.#change({ kind: 'introductions', wanted: false });
  }

  async resumeIntroductions(): Promise<void> {
    await this.#change({ kind: 'introductions', wanted: true });
  }

  async step(next: StepInput, named?: string): Promise<void> {
    const { room, run } = this.#access.drivesRun(named);
    const order = checkStep(next);
    if ('until' in order) {
      const committed = this.#observed?.of(run.id)?.committed ?? 0;
      return changeRoom(room, { kind: 'pause', run: run.id, paused: false, until: order.until, committed });
    }
    if (!run.paused) throw new QuorateError('not-paused', 'The run is not paused. Pause it first: quorate.pause().');
    if (!takesPart(run, order.node))
      throw new QuorateError('unknown-node', `${order.node} is not part of that run.`);
    await orderNode(room, order.node, order.step);
  }

  #change(change: Change): Promise<void> {
    return changeRoom(this.#access.joined(), change);
  }

  /** Sends a control request through this tab's node if it is in the run, or else through the leader. */
  async #control(room: Room, run: RunEntry, action: ControlAction): Promise<void> {
    if (room.lab === null)
      throw new QuorateError('watching', 'This page is an observer and has no node to send from.');
    if (!takesPart(run, room.self)) {
      const leader = () => this.#observed?.of(run.id)?.fromOutside(null).leader ?? null;
      return orderNode(room, await findSpokesman(room, run, leader), control(run, action));
    }
    room.links.askServers();
    const { lab } = room;
    const result = resultOf(await new Promise<LabOutcome>((done) => lab.control(run.id, action, done)));
    if (result instanceof QuorateError) throw result;
  }

  async #setPace(given: number, named?: string): Promise<void> {
    const pace = given > 1 ? 1 / given : given;
    if (typeof given !== 'number' || !(pace >= paceMin)) {
      throw new QuorateError(
        'bad-pace',
        'Use a speed from 1 (real time) down to 1/1000; 1/40 is forty times slower.',
      );
    }
    const { room } = this.#access.drives();
    const run = named === undefined ? room.runInView : this.#access.drivesRun(named).run;
    await changeRoom(
      room,
      run === null || run.group === null ? { kind: 'pace', pace } : { kind: 'groupPace', run: run.id, pace },
    );
  }
}

const noEvidence: readonly Evidence[] = [];

/** Returns the error that explains why this tab's node is in no run. */
function noRun({ document }: Room): QuorateError {
  return runsOn(document).length === 0
    ? new QuorateError('not-running', 'No protocol is running. The host can start one.')
    : new QuorateError('watching', 'This tab is in no group and can only observe.');
}

function control({ id: run }: RunEntry, action: ControlAction): OrderAction {
  return action.kind === 'reconfigure'
    ? { kind: 'control', run, action: { kind: action.kind, voters: [...action.voters] } }
    : { kind: 'control', run, action };
}
