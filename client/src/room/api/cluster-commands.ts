import { hasChangedQuorum, majority, type NodeId } from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import { QuorateError, requestErrorMessages } from '../../api/error.js';
import type { LessonView } from '../../api/lessons.js';
import { hasSituation, loadSituation } from '../../api/situation.js';
import type {
  BreakpointsApi,
  CrashOptions,
  LessonProgress,
  ManualStepRequest,
  QuorateErrorCode,
  RestartOptions,
  SituationStartOptions,
  StartOptions,
  StudentPermissions,
  SuggestedCommandValues,
} from '../../api/types.js';
import { parseSpeed, requireProtocol, validateStepInput, validateVoters } from '../../api/validation.js';
import { findLeader, getObservedStatus, getRunMembership } from '../observation/index.js';
import type { Room } from '../room.js';
import {
  assertNothingRunning,
  type DocumentChangeKind,
  findActiveRun,
  findSpare,
  isFreeCluster,
  isParticipant,
  listActiveServers,
  type RunEntry,
  spareNames,
} from '../state/index.js';
import type { NodeAction } from '../transport/index.js';
import { buildNewRunEntry, listLinkedSpares, requestSpares } from '../upkeep/index.js';
import {
  changeRoomDocument,
  changeWithArguments,
  promisify,
  restartCrashedNodes,
  restartCrashedNodesForNewRun,
  sendNodeCommand,
  waitUntil,
} from './async-commands.js';
import type { RoomApiPreconditions } from './preconditions.js';
import { startSituation } from './start-situation.js';

/** The error codes after which a failed membership change has certainly left the set of voters unchanged. */
const unchangedCodes: readonly QuorateErrorCode[] = [
  'not-caught-up',
  'change-in-progress',
  'bad-voters',
  'unsupported',
];
/** How long a reloading tab may take to come back, in real ms. */
const reloadGraceMs = 10_000;
/** How long to wait for an election, in real ms. It is the same as the timeout of a client request. */
const leaderTimeoutMs = 60_000;

type AdminAction = Extract<NodeAction, { kind: 'control' }>['action'];

/** Implements the top-level commands of `window.quorate`. */
export class ClusterCommands {
  readonly #preconditions: RoomApiPreconditions;
  readonly #breakpoints: Pick<BreakpointsApi, 'clear'>;

  constructor(preconditions: RoomApiPreconditions, breakpoints: Pick<BreakpointsApi, 'clear'>) {
    this.#preconditions = preconditions;
    this.#breakpoints = breakpoints;
  }

  async start(given: StartOptions | SituationStartOptions): Promise<string> {
    if (hasSituation(given)) {
      const situation = await loadSituation(given);
      return startSituation(this.#preconditions.requireControl(), situation);
    }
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

  async provideSpares(
    count: number,
    holder = this.#preconditions.requireRoom().self,
  ): Promise<readonly string[]> {
    const { room } = this.#preconditions.requireControl();
    if (!Number.isInteger(count) || count < 1 || count > spareNames.length)
      throw new QuorateError('bad-options', `Pass a number from 1 to ${spareNames.length}.`);
    await promisify((done) => requestSpares(room, [{ holder, count }], done));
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
    if (isFreeCluster(room.document))
      throw new QuorateError(
        'unsupported',
        'A group’s voters are its members. To go on without an absent one: quorate.groups.continueWithout(id).',
      );
    if (hasChangedQuorum(run.options))
      throw new QuorateError('unsupported', 'This run sets a quorum size, which fixes its voters.');
    // Two voters tolerate no crash, but are a valid step between one and three.
    await changeVoters(room, run, checkVoters(room, given, 1, found.voters.max));
  }

  async transferLeadership(to: string, runId?: string): Promise<void> {
    const { room, run } = this.#preconditions.requireRunControl(runId);
    await sendAdminAction(room, run, { kind: 'transferLeadership', to });
  }

  setLesson(lesson: LessonProgress | null): Promise<void> {
    return this.#change('setLesson', { lesson });
  }

  async setLessonView(view: LessonView): Promise<void> {
    const reached = this.#preconditions.requireRoom().info().lesson?.scenes.length ?? 0;
    await this.#change('setLessonView', { view, reached });
  }

  setStudentPermissions(permissions: StudentPermissions): Promise<void> {
    return this.#change('setStudentPermissions', { permissions });
  }

  recordParticipation(wanted: boolean): Promise<void> {
    return this.#change('recordParticipation', { wanted: wanted === true });
  }

  setPresets(presets: SuggestedCommandValues): Promise<void> {
    return this.#change('setPresets', { presets });
  }

  hideWord(word: string): Promise<void> {
    return this.#change('hideWord', { word });
  }

  showWord(word: string): Promise<void> {
    return this.#change('showWord', { word });
  }

  endRoom(): Promise<void> {
    return this.#change('end', {});
  }

  async crash(node?: string, options?: CrashOptions): Promise<void> {
    const room = this.#preconditions.requireRoom();
    if (options?.flush) await sendNodeCommand(room, node ?? room.self, { kind: 'sync' });
    await sendNodeCommand(room, node ?? room.self, 'crash');
  }

  async restart(node?: string, options?: RestartOptions): Promise<void> {
    const room = this.#preconditions.requireRoom();
    const spare = findSpare(room.document, node ?? '');
    // A spare whose own tab has closed returns to its holder's.
    const isClosed = spare && !room.isResponding(spare.node);
    if (isClosed) await this.provideSpares(spare.slot + 1, spare.holder);
    if (options?.emptyDisk === true) await sendNodeCommand(room, node ?? room.self, 'restartWithEmptyDisk');
    else if (!isClosed) await sendNodeCommand(room, node ?? room.self, 'restart');
  }

  async reveal(node: string, runId?: string): Promise<void> {
    const { room, run } = this.#preconditions.requireRun(runId);
    const target = this.#preconditions.requireTab(node);
    await promisify((done) => room.byzantine.reveal(run, target, done));
  }

  async clearFaults(runId?: string): Promise<void> {
    const { room } = this.#preconditions.requireControl();
    const run = runId === undefined ? room.runInView : this.#preconditions.requireRunControl(runId).run;
    if (run !== null) {
      if (run.faults.length > 0) await this.#change('faults', { run: run.id, end: 'all', add: [] });
      await promisify((done) => room.byzantine.endAll(run, done));
      if (run.breakpoints.length > 0) await this.#breakpoints.clear(run.id);
      if (findActiveRun(room.document, run.id)?.paused === true) await this.resume(run.id);
    }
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
    await this.#change('signalingEnabled', { wanted: false });
  }

  async resumeSignaling(): Promise<void> {
    await this.#change('signalingEnabled', { wanted: true });
  }

  async step(next: ManualStepRequest, runId?: string): Promise<void> {
    const { room, run } = this.#preconditions.requireRunControl(runId);
    const step = validateStepInput(next);
    if ('until' in step) {
      const states = [...room.nodes.read(run.id).values()];
      const committed = Math.max(0, ...states.map(({ observation }) => observation?.commitIndex ?? 0));
      return this.#change('pause', { run: run.id, paused: false, until: step.until, committed });
    }
    if (!run.paused)
      throw new QuorateError('not-paused', 'The run is not paused. Pause it first: quorate.pause().');
    if (!isParticipant(room.document, step.node))
      throw new QuorateError('unknown-node', `${step.node} is not part of that run.`);
    await sendNodeCommand(room, step.node, step.step);
  }

  async #change(kind: DocumentChangeKind, fields: object): Promise<void> {
    await changeWithArguments(this.#preconditions.requireRoom(), kind, fields);
  }

  async setSpeed(given: number, runId?: string): Promise<void> {
    const speed = parseSpeed(given);
    const { room } = this.#preconditions.requireControl();
    if (runId !== undefined) this.#preconditions.requireRun(runId);
    await changeRoomDocument(room, { kind: 'speed', speed });
  }
}

/** Requests a membership or leader change through this tab's node. A tab outside the run asks the leader's node. */
async function sendAdminAction(room: Room, run: RunEntry, action: AdminAction): Promise<void> {
  const findSender = () =>
    isParticipant(room.document, room.self) ? room.self : findLeader(room.nodes.read(run.id));
  if (findSender() === null) {
    if (!run.servers.some((node) => room.isUp(node)))
      throw new QuorateError('unreachable', 'No member of that group is present.');
    await waitUntil(room, () => findSender() !== null, leaderTimeoutMs);
  }
  const sender = findSender();
  if (sender === null) throw new QuorateError('timeout', requestErrorMessages.timeout);
  await sendNodeCommand(room, sender, { kind: 'control', run: run.id, action });
}

/**
 * Validates the list of voters for a run and returns it. The default is the tabs that are present. Throws a
 * `QuorateError` if the list is invalid.
 */
function checkVoters(room: Room, given: StartOptions['voters'], min: number, limit: number): NodeId[] {
  const tabs = room.info().tabs.filter((tab) => !tab.watching && isParticipant(room.document, tab.id));
  const present = tabs.filter((tab) => tab.presence === 'here').map((tab) => tab.id);
  const nodes = { known: tabs.map((tab) => tab.id), present: room.reachability.inOrderOfJoining(present) };
  return validateVoters(given, nodes, min, limit);
}

/**
 * Runs a membership change, and keeps the run's permitted servers in step with it. New voters are permitted first, and
 * former voters are retired after the change commits. If the outcome is unknown, nobody is retired.
 */
async function changeVoters(room: Room, run: RunEntry, voters: NodeId[]): Promise<void> {
  const retire = async (nodes: NodeId[]): Promise<void> => {
    if (nodes.length > 0) await changeRoomDocument(room, { kind: 'retireServers', run: run.id, nodes });
  };
  const table = room.nodes.read(run.id);
  const before = getRunMembership(run, table);
  const { epoch, commitIndex: index } = getObservedStatus(table, null, before);
  const active = listActiveServers(run);
  const servers = voters.filter((id) => !active.includes(id));
  if (servers.length > 0)
    await changeRoomDocument(room, { kind: 'addServers', run: run.id, servers, committed: { epoch, index } });
  const newcomers = voters.filter((id) => !before.voters.includes(id));
  const stopWatching = onReconfigurationStalled(room, voters, newcomers, () => {
    // This cancels the change. The original request reports whether it had progressed too far.
    sendAdminAction(room, run, { kind: 'reconfigure', voters: [...before.voters] }).catch(() => undefined);
  });
  try {
    await sendAdminAction(room, run, { kind: 'reconfigure', voters }).finally(stopWatching);
  } catch (error) {
    if (error instanceof QuorateError && unchangedCodes.includes(error.code)) await retire(servers);
    throw error;
  }
  await retire(active.filter((id) => !voters.includes(id)));
}

/**
 * Calls `onStalled` if a membership change cannot complete, because a new voter or a majority of voters has
 * left. The protocol's own timeout would take too long when the cluster runs in slow motion. Returns a
 * function that stops watching.
 */
function onReconfigurationStalled(
  room: Room,
  voters: readonly NodeId[],
  newcomers: readonly NodeId[],
  onStalled: () => void,
): () => void {
  let cancel: (() => void) | null = null;
  const check = (): void => {
    const up = voters.filter((node) => room.isUp(node));
    const isStalled = up.length < majority(voters.length) || newcomers.some((node) => !up.includes(node));
    if (isStalled) cancel ??= room.page.scheduler.after(reloadGraceMs, onStalled);
    else {
      cancel?.();
      cancel = null;
    }
  };
  check();
  const stopListening = room.onChange(check);
  return () => {
    stopListening();
    cancel?.();
  };
}
