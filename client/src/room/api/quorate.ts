import type { AdminAction } from '@quorate/shared/core';
import { findManifest } from '@quorate/shared/manifest';
import type { TraceEvent } from '@quorate/shared/trace';
import { QuorateError } from '../../api/error.js';
import type { LessonView } from '../../api/lessons.js';
import { encodeBroadcast, encodeProposal, encodeSubmission } from '../../api/node-client.js';
import { toResultBytesOrError } from '../../api/request-errors.js';
import type {
  BreakpointsApi,
  ByzantineApi,
  ClientApi,
  ClusterStatus,
  EquivocationEvidence,
  FaultsApi,
  GroupsApi,
  LessonProgress,
  ManualStepRequest,
  MembersApi,
  QuorateApi,
  RoomInfo,
  SafetyReport,
  StartOptions,
  StudentPermissions,
  SuggestedCommandValues,
} from '../../api/types.js';
import { parseSpeed, requireProtocol, validateStepInput } from '../../api/validation.js';
import type { RequestOutcome } from '../../node/index.js';
import type { NodeAction } from '../control-plane/remote-command.js';
import { assertNothingRunning } from '../document/activity-checks.js';
import type { DocumentChange } from '../document/changes.js';
import {
  findActiveRun,
  isParticipant,
  listActiveRuns,
  type RunEntry,
  studentPermissionLevels,
} from '../document/document.js';
import { findSpare, spareNames } from '../document/groups/spares.js';
import { LessonProgressSchema, LessonViewSchema } from '../document/lesson.js';
import { HiddenWordSchema, PresetValuesSchema } from '../document/presets.js';
import { listDistrusted } from '../document/replaced-keys.js';
import { ObservedRuns } from '../monitor/observed-runs.js';
import { getRunMembership } from '../monitor/run-membership.js';
import type { Room } from '../room.js';
import { isResponding, listLinkedSpares, requestSpares } from '../spares/request-spares.js';
import {
  changeRoomDocument,
  promisify,
  restartCrashedNodes,
  restartCrashedNodesForNewRun,
  sendNodeCommand,
} from './async-commands.js';
import { RoomBreakpointsApi } from './breakpoints.js';
import { RoomByzantineApi } from './byzantine.js';
import { checkLessonData, checkVoters, validatePresetsOrHiddenWord } from './checks.js';
import { RoomFaultsApi } from './faults.js';
import { RoomGroupsApi } from './groups.js';
import { createMembersApi } from './members.js';
import type { startMonitoring } from './monitoring.js';
import { buildNewRunEntry } from './new-run.js';
import { RoomPollsApi } from './polls.js';
import { RoomApiPreconditions } from './preconditions.js';
import { RoomRequests } from './requests.js';
import { changeVotersAndUpdateServers } from './server-rights.js';
import { onReconfigurationStalled } from './stalled-reconfiguration.js';
import { readClusterStatus } from './status.js';
import { waitForLeader } from './wait-for-leader.js';

/** Implements `window.quorate`. It exists before the tab has joined a room. */
export class Quorate implements QuorateApi {
  readonly #preconditions = new RoomApiPreconditions();
  readonly byzantine: ByzantineApi = new RoomByzantineApi(this.#preconditions);
  readonly faults: FaultsApi = new RoomFaultsApi(this.#preconditions, this.byzantine);
  readonly breakpoints: BreakpointsApi = new RoomBreakpointsApi(this.#preconditions);
  readonly groups: GroupsApi = new RoomGroupsApi(this.#preconditions, () => this.status());
  readonly polls: QuorateApi['polls'] = new RoomPollsApi(this.#preconditions);
  readonly speed: QuorateApi['speed'] = { set: (speed, run) => this.#setSpeed(speed, run) };
  readonly members: MembersApi = createMembersApi(this.#preconditions);
  readonly #requests = new RoomRequests(this.#preconditions);
  /** The client for the screens, which explain a missing quorum themselves and keep waiting for the result. */
  readonly client: ClientApi = {
    submit: this.#requests.submit.bind(this.#requests),
    openSession: this.#requests.openSession.bind(this.#requests),
    watch: this.#requests.watch.bind(this.#requests),
    broadcast: this.#requests.broadcast.bind(this.#requests),
    propose: this.#requests.propose.bind(this.#requests),
    history: this.#requests.history.bind(this.#requests),
    status: () => this.status(),
  };
  readonly submit: QuorateApi['submit'] = this.#watched(this.client.submit);
  readonly openSession: QuorateApi['openSession'] = this.#watched(this.client.openSession);
  readonly submitAt: QuorateApi['submitAt'] = (node, command, run) =>
    this.#requests.sendAt(node, (kind) => encodeSubmission(kind, command), run);
  readonly broadcastAt: QuorateApi['broadcastAt'] = (node, value, run) =>
    this.#requests.sendAt(node, (kind) => encodeBroadcast(kind, node, value), run);
  readonly proposeAt: QuorateApi['proposeAt'] = (node, value, run) =>
    this.#requests.sendAt(node, (kind) => encodeProposal(kind, value), run);
  readonly watch: QuorateApi['watch'] = this.#watched(this.client.watch);
  readonly broadcast: QuorateApi['broadcast'] = this.#watched(this.client.broadcast);
  readonly propose: QuorateApi['propose'] = this.#watched(this.client.propose);
  readonly history: QuorateApi['history'] = this.client.history;
  readonly offerCode: QuorateApi['offerCode'] = this.#requests.offerCode.bind(this.#requests);
  #observed: ObservedRuns | null = null;
  #startMonitoring: typeof startMonitoring | null = null;
  #monitoring: ReturnType<typeof startMonitoring> | undefined;

  /**
   * Starts the room's background work. Until then `safety` returns null. The function is passed in because it is
   * not part of the first download.
   */
  enableMonitoring(start: typeof startMonitoring): void {
    if (this.#startMonitoring !== null) return;
    this.#startMonitoring = start;
    const { room } = this.#preconditions;
    if (room !== null && this.#observed !== null) this.#monitoring = start(room, this.#observed);
  }

  /** Connects the API to a room. */
  attach(room: Room): void {
    this.#preconditions.room = room;
    this.#requests.clearHistory();
    const observed = new ObservedRuns(room.self, (node) => room.isUp(node));
    this.#observed = observed;
    this.#monitoring = this.#startMonitoring?.(room, observed);
    const { summaries } = room.trace;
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
      observed.forget(listDistrusted(room.document));
    });
  }

  /** Makes a client's method report a missing quorum in real time. */
  #watched<Args extends unknown[], Result>(send: (...args: Args) => Promise<Result>) {
    return (...args: Args): Promise<Result> => {
      const result = send(...args);
      return this.#monitoring?.watchdog.watch(result) ?? result;
    };
  }

  /** True if this tab takes part in a lesson or a lab as a student or as a group's member. */
  get isGuided(): boolean {
    const { room } = this.#preconditions;
    if (!room?.document) return false;
    const { lesson, group, groupWork } = room.document;
    if (room.isSigner && !group?.members.includes(room.self)) return false;
    return group === undefined ? lesson !== null : groupWork?.assignment?.activity.kind !== 'protocol';
  }

  nodeId(): string {
    return this.#preconditions.requireRoom().self;
  }

  room(): RoomInfo {
    return this.#preconditions.requireRoom().info();
  }

  status(): ClusterStatus {
    return readClusterStatus(this.#preconditions.room, this.#observed);
  }

  async start(given: StartOptions): Promise<string> {
    const { room, document } = this.#preconditions.requireControl();
    // Scripts can pass a value of any type.
    const { protocol, voters, options }: Partial<StartOptions> = given ?? {};
    assertNothingRunning(document);
    const found = requireProtocol(protocol);
    const chosen = checkVoters(room, voters, found.voters.min, found.voters.max);
    const run = buildNewRunEntry(room, document, found, { voters: chosen, options });
    await restartCrashedNodesForNewRun(room, chosen);
    await changeRoomDocument(room, { kind: 'start', run });
    return run.id;
  }

  async provideSpares(count: number, holder = this.nodeId()): Promise<readonly string[]> {
    const { room } = this.#preconditions.requireControl();
    if (!Number.isInteger(count) || count < 1 || count > spareNames.length)
      throw new QuorateError('bad-options', `Pass a number from 1 to ${spareNames.length}.`);
    await promisify((done) => requestSpares(room, holder, count, done));
    return listLinkedSpares(room, holder, count);
  }

  async stop(runId?: string): Promise<void> {
    const { room, run } = this.#preconditions.requireRunControl(runId);
    await changeRoomDocument(room, { kind: 'stop', run: run.id });
  }

  async reconfigure(given: readonly string[], runId?: string): Promise<void> {
    const { room, run } = this.#preconditions.requireRunControl(runId);
    const found = findManifest(run.protocol);
    if (found === null || !Array.isArray(given))
      throw new QuorateError('bad-voters', 'Pass the list of node ids that should vote.');
    // Two voters tolerate no crash, but are a valid step between one and three.
    const voters = checkVoters(room, given, 1, found.voters.max);
    await changeVotersAndUpdateServers(room, run, voters, () => this.#changeVoters(room, run, voters));
  }

  /** Changes the set of voters. Cancels the change if it stalls because a required tab has closed. */
  async #changeVoters(room: Room, run: RunEntry, voters: readonly string[]): Promise<void> {
    const before = getRunMembership(run, this.#observed?.of(run.id) ?? null).voters;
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
    const { room, run } = this.#preconditions.requireRunControl(runId);
    await this.#control(room, run, { kind: 'transferLeadership', to });
  }

  safety(runId?: string): SafetyReport | null {
    const { room } = this.#preconditions;
    const runs = room === null ? [] : listActiveRuns(room.document);
    const run = runId === undefined ? room?.runInView : runs.find(({ id }) => id === runId);
    if (room === null || run === null || run === undefined) return null;
    room.trace.followForScript();
    return this.#monitoring?.getVerdict(run) ?? null;
  }

  trace(since?: number): readonly TraceEvent[] {
    const room = this.#preconditions.requireRoom();
    room.trace.followForScript();
    return room.trace.buffer.events(since);
  }

  evidence(): readonly EquivocationEvidence[] {
    return this.#preconditions.room?.trace.evidence.entries ?? noEvidence;
  }

  async setLesson(given: LessonProgress | null): Promise<void> {
    await this.#change({
      kind: 'setLesson',
      lesson: given === null ? null : checkLessonData(LessonProgressSchema, given),
    });
  }

  async setLessonView(view: LessonView): Promise<void> {
    const reached = this.room().lesson?.scenes.length ?? 0;
    await this.#change({ kind: 'setLessonView', view: checkLessonData(LessonViewSchema, view), reached });
  }

  async setStudentPermissions(given: StudentPermissions): Promise<void> {
    const permissions = studentPermissionLevels.find((right) => right === given);
    if (permissions === undefined)
      throw new QuorateError('bad-options', `Use one of: ${studentPermissionLevels.join(', ')}.`);
    await this.#change({ kind: 'setStudentPermissions', permissions });
  }

  async recordParticipation(wanted: boolean): Promise<void> {
    await this.#change({ kind: 'recordParticipation', wanted: wanted === true });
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
    const room = this.#preconditions.requireRoom();
    await sendNodeCommand(room, node ?? room.self, 'crash');
  }

  async restart(node?: string): Promise<void> {
    const room = this.#preconditions.requireRoom();
    const spare = findSpare(room.document, node ?? '');
    // A spare whose own tab has closed returns to its holder's.
    if (spare && !isResponding(room, spare.node)) await this.provideSpares(spare.slot + 1, spare.holder);
    else await sendNodeCommand(room, node ?? room.self, 'restart');
  }

  async reveal(node: string, runId?: string): Promise<void> {
    const { room, run } = this.#preconditions.requireRun(runId);
    const target = this.#preconditions.requireTab(node);
    await promisify((done) => room.byzantine.reveal(run, target, done));
  }

  async clearFaults(runId?: string): Promise<void> {
    const { room } = this.#preconditions.requireControl();
    const run = runId === undefined ? room.runInView : this.#preconditions.requireRunControl(runId).run;
    if (run !== null && run.faults.length > 0)
      await changeRoomDocument(room, { kind: 'faults', run: run.id, end: 'all', add: [] });
    if (run !== null) await promisify((done) => room.byzantine.endAll(run, done));
    if (run !== null && run.breakpoints.length > 0) await this.breakpoints.clear(run.id);
    if (run !== null && findActiveRun(room.document, run.id)?.paused === true)
      await changeRoomDocument(room, { kind: 'pause', run: run.id, paused: false, until: null });
    await restartCrashedNodes(room, () => true);
  }

  async pause(runId?: string): Promise<void> {
    const { room, run } = this.#preconditions.requireRunControl(runId);
    await changeRoomDocument(room, { kind: 'pause', run: run.id, paused: true, until: null });
  }

  async resume(runId?: string): Promise<void> {
    const { room, run } = this.#preconditions.requireRunControl(runId);
    await changeRoomDocument(room, { kind: 'pause', run: run.id, paused: false, until: null });
  }

  async stopSignaling(): Promise<void> {
    await this.#change({ kind: 'signalingEnabled', wanted: false });
  }

  async resumeSignaling(): Promise<void> {
    await this.#change({ kind: 'signalingEnabled', wanted: true });
  }

  async step(next: ManualStepRequest, runId?: string): Promise<void> {
    const { room, run } = this.#preconditions.requireRunControl(runId);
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
    if (!isParticipant(room.document, step.node))
      throw new QuorateError('unknown-node', `${step.node} is not part of that run.`);
    await sendNodeCommand(room, step.node, step.step);
  }

  #change(change: DocumentChange): Promise<void> {
    return changeRoomDocument(this.#preconditions.requireRoom(), change);
  }

  /** Requests a membership or leader change. A tab outside the run forwards it to the run's leader. */
  async #control(room: Room, run: RunEntry, action: AdminAction): Promise<void> {
    if (room.nodeHandle === null)
      throw new QuorateError('watching', 'This page is an observer and has no node to send from.');
    if (!isParticipant(room.document, room.self)) {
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

  async #setSpeed(given: number, runId?: string): Promise<void> {
    const speed = parseSpeed(given);
    const { room } = this.#preconditions.requireControl();
    if (runId !== undefined) this.#preconditions.requireRun(runId);
    await changeRoomDocument(room, { kind: 'speed', speed });
  }
}

const noEvidence: readonly EquivocationEvidence[] = [];

function control({ id: run }: RunEntry, action: AdminAction): NodeAction {
  return action.kind === 'reconfigure'
    ? { kind: 'control', run, action: { kind: action.kind, voters: [...action.voters] } }
    : { kind: 'control', run, action };
}
