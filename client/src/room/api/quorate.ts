import {
  type AdminAction,
  type BroadcastId,
  clientInstanceName,
  type ProtocolKind,
  serverInstanceName,
} from '@quorate/shared/core';
import { findManifest } from '@quorate/shared/manifest';
import { decodeBroadcastReply } from '@quorate/shared/protocols/common/broadcast';
import { decodeDecision } from '@quorate/shared/protocols/paxos';
import type { InputRecording } from '@quorate/shared/runtime';
import { encodeChatCommand, encodeOperation, isJson, isReadCommand } from '@quorate/shared/store';
import { maxPayloadPreviewLength, type TraceEvent } from '@quorate/shared/trace';
import { decodePayloadForDisplay, encodeValue } from '@quorate/shared/wire';
import { QuorateError } from '../../api/error.js';
import type {
  BreakpointsApi,
  ByzantineApi,
  ChosenValue,
  ClusterStatus,
  Command,
  CommandResult,
  EquivocationEvidence,
  FaultsApi,
  GroupsApi,
  Json,
  ManualStepRequest,
  MembersApi,
  PauseReason,
  QuorateApi,
  RoomInfo,
  SafetyReport,
  StartOptions,
  StudentPermissions,
  SuggestedCommandValues,
  UnsafeRecoveryResult,
  WatchEvent,
  WatchOptions,
} from '../../api/types.js';
import type { FetchInputsOutcome, NodeHandle, RequestOutcome } from '../../node/index.js';
import type { NodeAction } from '../control-plane/remote-command.js';
import { findNextMilestone } from '../document/breakpoints.js';
import type { DocumentChange } from '../document/changes.js';
import {
  findActiveRun,
  isRunMember,
  listActiveRuns,
  minRunSpeed,
  nodeRunsServer,
  pauseReasons,
  type RunEntry,
  studentPermissionLevels,
} from '../document/document.js';
import { assertNoActiveRuns } from '../document/group-changes.js';
import { HiddenWordSchema, PresetValuesSchema } from '../document/presets.js';
import { toResultBytesOrError } from '../remote-commands/failures.js';
import type { Room } from '../room.js';
import { emptyObservedStatus } from '../trace/observed-run.js';
import { ObservedRuns } from '../trace/observed-runs.js';
import { SafetyMonitor } from '../trace/safety-monitor.js';
import { RoomBreakpointsApi } from './breakpoints.js';
import { RoomByzantineApi } from './byzantine.js';
import {
  assertNameIsFree,
  checkDisplayName,
  checkVoters,
  encodeCommandOrThrow,
  getBroadcastIdFromResult,
  readCommandResult,
  validatePresetsOrHiddenWord,
} from './checks.js';
import { RoomFaultsApi } from './faults.js';
import { formatEnglishGroupName, RoomGroupsApi } from './groups.js';
import { OperationHistory, toCheckableCommand } from './history.js';
import { buildNewRunEntry, requireProtocol } from './new-run.js';
import { RoomPollsApi } from './polls.js';
import { RoomApiPreconditions } from './room-access.js';
import { changeVotersAndUpdateServers } from './server-rights.js';
import { onReconfigurationStalled } from './stalled-reconfiguration.js';
import { validateStepInput } from './step-input.js';
import { planUnsafeRecovery } from './unsafe-recovery.js';
import { waitForLeader } from './wait-for-leader.js';
import {
  changeRoomDocument,
  promisify,
  restartCrashedNodes,
  restartCrashedNodesForNewRun,
  sendNodeCommand,
} from './when-done.js';

/** The hint to show, by protocol kind, when a script calls a method that the protocol does not support. */
const wrongKindHints: { readonly [kind in ProtocolKind]: string } = {
  log: 'This protocol replicates a log: use quorate.submit.',
  broadcast: 'This protocol has no store: use quorate.broadcast.',
  decision: 'This protocol chooses a single value: use quorate.propose.',
};

/** Returns the error for a script that passes a value that is not JSON. */
function notJsonError(): QuorateError {
  return new QuorateError('bad-command', 'Pass a JSON value: a string, number, array or object.');
}

type RequestTarget = { readonly room: Room; readonly run: RunEntry; readonly handle: NodeHandle };

/** Sends a request to the cluster through this tab's node. Resolves to the result or an error. */
async function sendRequest(
  { room, run, handle }: RequestTarget,
  kind: 'propose' | 'read',
  operation: Uint8Array,
): Promise<Uint8Array | QuorateError> {
  room.links.ensureServerLinks();
  return toResultBytesOrError(
    await new Promise<RequestOutcome>((done) => handle.request(run.id, kind, operation, done)),
  );
}

/** Implements `window.quorate`. It exists before the tab has joined a room. */
export class Quorate implements QuorateApi {
  readonly #access = new RoomApiPreconditions();
  readonly byzantine: ByzantineApi = new RoomByzantineApi(this.#access);
  readonly faults: FaultsApi = new RoomFaultsApi(this.#access, this.byzantine);
  readonly breakpoints: BreakpointsApi = new RoomBreakpointsApi(this.#access);
  readonly groups: GroupsApi = new RoomGroupsApi(this.#access, () => this.#observed);
  readonly polls: QuorateApi['polls'] = new RoomPollsApi(this.#access);
  readonly pace: QuorateApi['pace'] = { set: (pace, run) => this.#setPace(pace, run) };
  readonly members: MembersApi = {
    appoint: async (node) => {
      const { tabs } = this.#access.requireRoom().info();
      if (tabs.some((tab) => tab.id === node && tab.watching))
        throw new QuorateError('watching', 'An observer has no key to sign with.');
      await this.#change({ kind: 'appoint', node: this.#access.requireTab(node) });
    },
    dismiss: async (node) => this.#change({ kind: 'dismiss', node: this.#access.requireTab(node) }),
    rename: async (node, given) => {
      const name = checkDisplayName(given);
      assertNameIsFree(this.#access.requireRoom().info().tabs, node, name);
      await this.#change({ kind: 'rename', node: this.#access.requireTab(node), name });
    },
    remove: async (node) => this.#change({ kind: 'remove', node: this.#access.requireTab(node) }),
    readmit: async (node) => this.#change({ kind: 'readmit', node: this.#access.requireRemovedTab(node) }),
  };
  #history: OperationHistory | null = null;
  #observed: ObservedRuns | null = null;
  #safety = new SafetyMonitor();

  /** Connects the API to a room. */
  attach(room: Room): void {
    this.#access.room = room;
    this.#history = null;
    const observed = new ObservedRuns(room.self, (node) => room.isUp(node));
    this.#observed = observed;
    const safety = new SafetyMonitor();
    this.#safety = safety;
    const { telemetry, summaries } = room.trace;
    telemetry.on((events) =>
      safety.addEvents(events, listActiveRuns(room.document), () => telemetry.events(), room.page.wallMs()),
    );
    const observe = (events: readonly TraceEvent[]): void =>
      observed.addEvents(
        events,
        listActiveRuns(room.document).map(({ id }) => id),
      );
    observe(summaries.events());
    summaries.on(observe);
    // A restarted node recovers from disk, so discard the crashed incarnation's state.
    room.onChange(() => {
      if (room.nodeHandle?.alive === false) observed.forgetOwn();
      observed.forget(room.document?.removed ?? []);
    });
  }

  nodeId(): string {
    return this.#access.requireRoom().self;
  }

  room(): RoomInfo {
    return this.#access.requireRoom().info();
  }

  status(): ClusterStatus {
    const { room } = this.#access;
    const run = room?.runInView ?? null;
    const isOurs = run !== null && room?.run?.id === run.id;
    // An observer has no node, and none for another group's run, so rely on the document there.
    const alive = !isOurs || (room?.nodeHandle?.alive ?? true);
    const seen = run === null ? null : (this.#observed?.of(run.id) ?? null);
    const initial = run?.voters ?? [];
    const membership = seen?.membership(initial) ?? { voters: initial, incoming: [], learners: [] };
    const base = {
      protocol: run?.protocol ?? null,
      options: run?.options ?? null,
      run: run?.id ?? null,
      group: run === null || run.group === null ? null : formatEnglishGroupName(run.group),
      isMember: isOurs && room?.nodeHandle !== null,
      running: run !== null && alive,
      ...membership,
      nodes: seen?.nodes() ?? {},
      pace: run?.pace ?? room?.document?.pace ?? 1,
      paused: run?.paused ?? false,
      until: run && findNextMilestone(run),
      stoppedAt: run?.stoppedAt ?? null,
      recoveredFrom: run?.recoveredFrom ?? null,
      traceCursor: room?.trace.telemetry.totalCount ?? 0,
    };
    if (room === null || !base.running || seen === null) return { ...base, ...emptyObservedStatus };
    if (!isOurs) return { ...base, ...seen.clusterStatus(null) };
    const { voters, incoming, learners } = membership;
    if ([...voters, ...incoming].includes(room.self)) return { ...base, ...seen.ownStatus() };
    if (learners.includes(room.self)) return { ...base, ...seen.ownStatus(), role: 'learner' };
    return { ...base, ...seen.clusterStatus(room.nodeHandle === null ? null : clientInstanceName) };
  }

  async start(given: StartOptions): Promise<string> {
    const { room, document } = this.#access.requireControl();
    // Scripts can pass a value of any type.
    const { protocol, voters, options }: Partial<StartOptions> = given ?? {};
    assertNoActiveRuns(listActiveRuns(document));
    const found = requireProtocol(protocol);
    const chosen = checkVoters(room, voters, found.voters.min, found.voters.max);
    const run = buildNewRunEntry(room, document, found, { voters: chosen, options, group: null });
    await restartCrashedNodesForNewRun(room, chosen);
    await changeRoomDocument(room, { kind: 'start', run });
    return run.id;
  }

  async stop(runId?: string): Promise<void> {
    const { room, run } = this.#access.requireRunControl(runId);
    await changeRoomDocument(room, { kind: 'stop', run: run.id });
  }

  async reconfigure(given: readonly string[], runId?: string): Promise<void> {
    const { room, run } = this.#access.requireRunControl(runId);
    const found = findManifest(run.protocol);
    if (found === null || !Array.isArray(given))
      throw new QuorateError('bad-voters', 'Pass the list of node ids that should vote.');
    // Two voters tolerate no crash, but are a valid step between one and three.
    const voters = checkVoters(room, given, 1, found.voters.max);
    await changeVotersAndUpdateServers(room, run, voters, () => this.#changeVoters(room, run, voters));
  }

  /** Changes the set of voters. Cancels the change if it stalls because a required tab has closed. */
  async #changeVoters(room: Room, run: RunEntry, voters: readonly string[]): Promise<void> {
    const before = (this.#observed?.of(run.id)?.membership(run.voters) ?? run).voters;
    const newcomers = voters.filter((id) => !before.includes(id));
    const cancel = (): void => {
      // The original request reports whether it was cancelled or had progressed too far.
      this.#control(room, run, { kind: 'reconfigure', voters: before }).catch(() => undefined);
    };
    const stopWatching = onReconfigurationStalled(room, voters, newcomers, cancel);
    try {
      await this.#control(room, run, { kind: 'reconfigure', voters });
    } finally {
      stopWatching();
    }
  }

  async transferLeadership(to: string, runId?: string): Promise<void> {
    const { room, run } = this.#access.requireRunControl(runId);
    await this.#control(room, run, { kind: 'transferLeadership', to });
  }

  async unsafeRecovery(runId?: string): Promise<UnsafeRecoveryResult> {
    const { room, run } = this.#access.requireRunControl(runId);
    const { next, survivors, recoveredFrom } = planUnsafeRecovery(
      room,
      run,
      this.#observed?.of(run.id) ?? null,
    );
    await changeRoomDocument(room, { kind: 'unsafeRecovery', run: run.id, next });
    if (survivors.length > 1) await this.#changeVoters(room, next, survivors);
    return recoveredFrom;
  }

  async submit(command: Command): Promise<CommandResult> {
    const operation = encodeCommandOrThrow(() => encodeOperation(command));
    const target = this.#target('log');
    const { room, run } = target;
    if (this.#history?.run !== run.id)
      this.#history = new OperationHistory(room.self, run.id, () => room.page.wallMs());
    const plain = toCheckableCommand(command);
    const complete = plain === null ? undefined : this.#history.invoke(plain);
    const kind = isReadCommand(command) ? 'read' : 'propose';
    const answer = await sendRequest(target, kind, operation);
    if (answer instanceof QuorateError) {
      const isUnknown = answer.code !== 'busy' && answer.code !== 'too-large';
      complete?.(isUnknown ? 'unknown' : 'not-taken');
      const outcome = isUnknown ? ` The outcome of ${command.op} ${command.path} is unknown.` : '';
      throw new QuorateError(answer.code, answer.message + outcome);
    }
    const result = readCommandResult(answer);
    complete?.(result instanceof QuorateError ? 'unknown' : result);
    if (result instanceof QuorateError) throw result;
    return result;
  }

  async openSession(): Promise<void> {
    const answer = await sendRequest(this.#target('log'), 'propose', new Uint8Array());
    if (answer instanceof QuorateError) throw answer;
  }

  async submitAt(node: string, command: Command, runId?: string): Promise<void> {
    const operation = encodeCommandOrThrow(() => encodeOperation(command));
    const { room, run } = this.#access.requireRunControl(runId);
    const kind = findManifest(run.protocol)?.kind ?? 'log';
    if (kind !== 'log') throw new QuorateError('unsupported', wrongKindHints[kind]);
    const action = {
      kind: isReadCommand(command) ? ('read' as const) : ('propose' as const),
      operation: new Uint8Array(operation),
    };
    await sendNodeCommand(room, node, { kind: 'control', run: run.id, action });
  }

  async watch(
    path: string,
    onChange: (event: WatchEvent) => void,
    { of = 'value', sessionMs }: WatchOptions = {},
  ): Promise<CommandResult> {
    if (typeof onChange !== 'function')
      throw new QuorateError('bad-command', 'Pass a callback: quorate.watch(path, callback).');
    const { run, handle } = this.#target('log');
    const command = { op: 'watch', path, of } as const;
    const result = await this.submit(sessionMs === undefined ? command : { ...command, sessionMs });
    const notify = async (index: number | null): Promise<void> => {
      // Yield first, so that an error in the script cannot affect the node.
      await undefined;
      onChange({ path: result.path, of, index });
    };
    if ('index' in result) handle.watches.add(run.id, result.index, (index) => void notify(index));
    return result;
  }

  async broadcast(value: Json): Promise<BroadcastId> {
    if (!isJson(value)) throw notJsonError();
    const target = this.#target('log', 'broadcast');
    const { room, run } = target;
    const isLog = findManifest(run.protocol)?.kind === 'log';
    const payload = isLog
      ? encodeCommandOrThrow(() => encodeChatCommand(room.self, value))
      : encodeValue(value);
    const answer = await sendRequest(target, 'propose', payload);
    if (answer instanceof QuorateError) throw answer;
    return isLog
      ? getBroadcastIdFromResult(room.self, readCommandResult(answer))
      : decodeBroadcastReply(answer);
  }

  async propose(value: Json): Promise<ChosenValue> {
    if (!isJson(value)) throw notJsonError();
    const answer = await sendRequest(this.#target('decision'), 'propose', encodeValue(value));
    if (answer instanceof QuorateError) throw answer;
    const { by, payload } = decodeDecision(answer);
    return { value: decodePayloadForDisplay(payload, maxPayloadPreviewLength) as Json, by };
  }

  /** Returns the room, run and node for a request. Throws if the protocol's kind is not in `kinds`. */
  #target(...kinds: readonly ProtocolKind[]): RequestTarget {
    const room = this.#access.requireRoom();
    const { run, nodeHandle: handle } = room;
    if (handle === null)
      throw new QuorateError('watching', 'This page is only an observer. Join the room to submit commands.');
    if (run === null) throw noRunError(room);
    if (!handle.alive)
      throw new QuorateError('crashed', 'This node has crashed. Restart it first: quorate.restart().');
    const kind = findManifest(run.protocol)?.kind ?? 'log';
    if (!kinds.includes(kind)) throw new QuorateError('unsupported', wrongKindHints[kind]);
    return { room, run, handle };
  }

  history(): ReturnType<QuorateApi['history']> {
    return this.#history?.lines() ?? [];
  }

  safety(runId?: string): SafetyReport | null {
    const { room } = this.#access;
    const runs = room === null ? [] : listActiveRuns(room.document);
    const run = runId === undefined ? room?.runInView : runs.find(({ id }) => id === runId);
    if (room === null || run === null || run === undefined) return null;
    room.trace.followForScript(run.id);
    // Secret Byzantine nodes must not show up in a verdict that others can see.
    const revealed = run.revealed.map(({ node }) => node);
    const proved = room.trace.evidence.provenByzantineNodes(run.id);
    const removed = room.document?.removed.filter((node) => nodeRunsServer(run, node));
    return this.#safety.verdict(run, [...new Set([...proved, ...revealed])], removed);
  }

  trace(since?: number): readonly TraceEvent[] {
    const room = this.#access.requireRoom();
    room.trace.followForScript();
    return room.trace.telemetry.events(since);
  }

  evidence(): readonly EquivocationEvidence[] {
    return this.#access.room?.trace.evidence.entries ?? noEvidence;
  }

  async inputs(instance: string = serverInstanceName): Promise<InputRecording> {
    const room = this.#access.requireRoom();
    const { nodeHandle: handle, run } = room;
    if (handle === null) throw new QuorateError('watching', 'This page is only an observer and has no node.');
    if (run === null) throw noRunError(room);
    const recording = await new Promise<FetchInputsOutcome>((done) => handle.inputs(run.id, instance, done));
    if (recording === 'crashed')
      throw new QuorateError('crashed', 'This node has crashed, and its recorded inputs were lost.');
    if (recording === null)
      throw new QuorateError(
        'not-running',
        `This node runs no ${instance} instance: it is not a voter, or there is no such instance.`,
      );
    return recording;
  }

  async setStudentPermissions(given: StudentPermissions): Promise<void> {
    const permissions = studentPermissionLevels.find((right) => right === given);
    if (permissions === undefined)
      throw new QuorateError('bad-options', `Use one of: ${studentPermissionLevels.join(', ')}.`);
    await this.#change({ kind: 'setStudentPermissions', permissions });
  }

  async setPresets(given: SuggestedCommandValues): Promise<void> {
    await this.#change({
      kind: 'setPresets',
      presets: validatePresetsOrHiddenWord(PresetValuesSchema, given),
    });
  }

  async hideWord(word: string): Promise<void> {
    await this.#change({ kind: 'hideWord', word: validatePresetsOrHiddenWord(HiddenWordSchema, word) });
  }

  async showWord(word: string): Promise<void> {
    await this.#change({ kind: 'showWord', word: validatePresetsOrHiddenWord(HiddenWordSchema, word) });
  }

  async endRoom(): Promise<void> {
    await this.#change({ kind: 'end' });
  }

  async crash(node?: string): Promise<void> {
    const room = this.#access.requireRoom();
    await sendNodeCommand(room, node ?? room.self, 'crash');
  }

  async restart(node?: string): Promise<void> {
    const room = this.#access.requireRoom();
    await sendNodeCommand(room, node ?? room.self, 'restart');
  }

  async reveal(node: string, runId?: string): Promise<void> {
    const { room, run } = this.#access.requireRun(runId);
    const target = this.#access.requireTab(node);
    await promisify((done) => room.byzantine.reveal(run, target, done));
  }

  async clearFaults(runId?: string): Promise<void> {
    const { room } = this.#access.requireControl();
    const run = runId === undefined ? room.runInView : this.#access.requireRunControl(runId).run;
    if (run !== null && run.faults.length > 0)
      await changeRoomDocument(room, { kind: 'faults', run: run.id, end: 'all', add: [] });
    if (run !== null) await promisify((done) => room.byzantine.endAll(run, done));
    if (run !== null && run.breakpoints.length > 0) await this.breakpoints.clear(run.id);
    if (run !== null && findActiveRun(room.document, run.id)?.paused === true)
      await changeRoomDocument(room, { kind: 'pause', run: run.id, paused: false, until: null });
    await restartCrashedNodes(room, (node) => run === null || isRunMember(run, node));
  }

  async pause(runId?: string, reason?: PauseReason): Promise<void> {
    const { room, run } = this.#access.requireRunControl(runId);
    // Scripts can pass a value of any type.
    if (reason !== undefined && !pauseReasons.includes(reason))
      throw new QuorateError('bad-options', `Omit the reason, or use one of: ${pauseReasons.join(', ')}.`);
    const extra = reason === undefined ? {} : { reason };
    await changeRoomDocument(room, { kind: 'pause', run: run.id, paused: true, until: null, ...extra });
  }

  async resume(runId?: string): Promise<void> {
    const { room, run } = this.#access.requireRunControl(runId);
    await changeRoomDocument(room, { kind: 'pause', run: run.id, paused: false, until: null });
  }

  async stopSignaling(): Promise<void> {
    await this.#change({ kind: 'signalingEnabled', wanted: false });
  }

  async resumeSignaling(): Promise<void> {
    await this.#change({ kind: 'signalingEnabled', wanted: true });
  }

  async step(next: ManualStepRequest, runId?: string): Promise<void> {
    const { room, run } = this.#access.requireRunControl(runId);
    const step = validateStepInput(next);
    if ('until' in step) {
      const committed = this.#observed?.of(run.id)?.committed ?? 0;
      return changeRoomDocument(room, {
        kind: 'pause',
        run: run.id,
        paused: false,
        until: step.until,
        committed,
      });
    }
    if (!run.paused)
      throw new QuorateError('not-paused', 'The run is not paused. Pause it first: quorate.pause().');
    if (!isRunMember(run, step.node))
      throw new QuorateError('unknown-node', `${step.node} is not part of that run.`);
    await sendNodeCommand(room, step.node, step.step);
  }

  #change(change: DocumentChange): Promise<void> {
    return changeRoomDocument(this.#access.requireRoom(), change);
  }

  /** Requests a membership or leader change. A tab outside the run forwards it to the run's leader. */
  async #control(room: Room, run: RunEntry, action: AdminAction): Promise<void> {
    if (room.nodeHandle === null)
      throw new QuorateError('watching', 'This page is an observer and has no node to send from.');
    if (!isRunMember(run, room.self)) {
      const leader = () => this.#observed?.of(run.id)?.clusterStatus(null).leader ?? null;
      return sendNodeCommand(room, await waitForLeader(room, run, leader), control(run, action));
    }
    room.links.ensureServerLinks();
    const { nodeHandle: handle } = room;
    const result = toResultBytesOrError(
      await new Promise<RequestOutcome>((done) => handle.control(run.id, action, done)),
    );
    if (result instanceof QuorateError) throw result;
  }

  async #setPace(given: number, runId?: string): Promise<void> {
    const pace = given > 1 ? 1 / given : given;
    if (typeof given !== 'number' || !(pace >= minRunSpeed)) {
      throw new QuorateError(
        'bad-pace',
        'Use a speed from 1 (real time) down to 1/1000; 1/40 is forty times slower.',
      );
    }
    const { room } = this.#access.requireControl();
    const run = runId === undefined ? room.runInView : this.#access.requireRunControl(runId).run;
    await changeRoomDocument(
      room,
      run === null || run.group === null ? { kind: 'pace', pace } : { kind: 'groupPace', run: run.id, pace },
    );
  }
}

const noEvidence: readonly EquivocationEvidence[] = [];

/** Returns the error that explains why this tab's node is in no run. */
function noRunError({ document }: Room): QuorateError {
  return listActiveRuns(document).length === 0
    ? new QuorateError('not-running', 'No protocol is running. The host can start one.')
    : new QuorateError('watching', 'This tab is in no group and can only observe.');
}

function control({ id: run }: RunEntry, action: AdminAction): NodeAction {
  return action.kind === 'reconfigure'
    ? { kind: 'control', run, action: { kind: action.kind, voters: [...action.voters] } }
    : { kind: 'control', run, action };
}
