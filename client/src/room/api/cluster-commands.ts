import { type AdminAction, majority, type NodeId, type Removal } from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import { describeValidationIssues } from '@quorate/runtime/wire';
import * as v from 'valibot';
import { QuorateError, requestErrorMessages, toResultBytesOrError } from '../../api/error.js';
import type { LessonView } from '../../api/lessons.js';
import type {
  BreakpointsApi,
  CrashOptions,
  LessonProgress,
  ManualStepRequest,
  QuorateErrorCode,
  StartOptions,
  StudentPermissions,
  SuggestedCommandValues,
} from '../../api/types.js';
import { parseSpeed, requireProtocol, validateStepInput, validateVoters } from '../../api/validation.js';
import type { RequestOutcome } from '../../node/index.js';
import { findLeader, getObservedStatus, getRunMembership } from '../observation/index.js';
import type { Room } from '../room.js';
import {
  assertNothingRunning,
  type DocumentChange,
  findActiveRun,
  findSpare,
  HiddenWordSchema,
  isFreeCluster,
  isParticipant,
  LessonProgressSchema,
  LessonViewSchema,
  PresetValuesSchema,
  type RunEntry,
  spareNames,
  studentPermissionLevels,
} from '../state/index.js';
import type { NodeAction } from '../transport/index.js';
import { buildNewRunEntry, listLinkedSpares, requestSpares } from '../upkeep/index.js';
import {
  changeRoomDocument,
  promisify,
  restartCrashedNodes,
  restartCrashedNodesForNewRun,
  sendNodeCommand,
} from './async-commands.js';
import type { RoomApiPreconditions } from './preconditions.js';

/** Implements the top-level commands of `window.quorate`. */
export class ClusterCommands {
  readonly #preconditions: RoomApiPreconditions;
  readonly #breakpoints: Pick<BreakpointsApi, 'clear'>;

  constructor(preconditions: RoomApiPreconditions, breakpoints: Pick<BreakpointsApi, 'clear'>) {
    this.#preconditions = preconditions;
    this.#breakpoints = breakpoints;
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

  async provideSpares(
    count: number,
    holder = this.#preconditions.requireRoom().self,
  ): Promise<readonly string[]> {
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
    if (isFreeCluster(room.document))
      throw new QuorateError(
        'unsupported',
        'A group’s voters are its members. To go on without an absent one: quorate.groups.continueWithout(id).',
      );
    // Two voters tolerate no crash, but are a valid step between one and three.
    const voters = checkVoters(room, given, 1, found.voters.max);
    const table = room.nodes.read(run.id);
    const { epoch, commitIndex: index } = getObservedStatus(table, null, getRunMembership(run, table));
    await changeVotersAndUpdateServers(room, run, voters, { epoch, index }, () =>
      this.#changeVoters(room, run, voters),
    );
  }

  /** Changes the set of voters. Cancels the change if it stalls because a required tab has closed. */
  async #changeVoters(room: Room, run: RunEntry, voters: readonly string[]): Promise<void> {
    const before = getRunMembership(run, room.nodes.read(run.id)).voters;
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

  async setLesson(given: LessonProgress | null): Promise<void> {
    await this.#change({
      kind: 'setLesson',
      lesson: given === null ? null : parseArgument('lesson', LessonProgressSchema, given),
    });
  }

  async setLessonView(view: LessonView): Promise<void> {
    const reached = this.#preconditions.requireRoom().info().lesson?.scenes.length ?? 0;
    await this.#change({
      kind: 'setLessonView',
      view: parseArgument('lesson', LessonViewSchema, view),
      reached,
    });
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
      presets: parseArgument('preset values', PresetValuesSchema, given),
    });
  }

  async hideWord(word: string): Promise<void> {
    await this.#change({ kind: 'hideWord', word: parseArgument('hidden word', HiddenWordSchema, word) });
  }

  async showWord(word: string): Promise<void> {
    await this.#change({ kind: 'showWord', word: parseArgument('hidden word', HiddenWordSchema, word) });
  }

  async endRoom(): Promise<void> {
    await this.#change({ kind: 'end' });
  }

  async crash(node?: string, options?: CrashOptions): Promise<void> {
    const room = this.#preconditions.requireRoom();
    if (options?.flush) await sendNodeCommand(room, node ?? room.self, { kind: 'sync' });
    await sendNodeCommand(room, node ?? room.self, 'crash');
  }

  async restart(node?: string): Promise<void> {
    const room = this.#preconditions.requireRoom();
    const spare = findSpare(room.document, node ?? '');
    // A spare whose own tab has closed returns to its holder's.
    if (spare && !room.isResponding(spare.node)) await this.provideSpares(spare.slot + 1, spare.holder);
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
    if (run !== null && run.breakpoints.length > 0) await this.#breakpoints.clear(run.id);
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
      const states = [...room.nodes.read(run.id).values()];
      const committed = Math.max(0, ...states.map(({ observation }) => observation?.commitIndex ?? 0));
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
      const leader = () => findLeader(room.nodes.read(run.id));
      return sendNodeCommand(room, await waitForLeader(room, run, leader), control(run, action));
    }
    room.links.ensureServerLinks();
    const { nodeHandle: handle } = room;
    const result = toResultBytesOrError(
      await new Promise<RequestOutcome>((done) => handle.control(run.id, action, done)),
    );
    if (result instanceof QuorateError) throw result;
  }

  async setSpeed(given: number, runId?: string): Promise<void> {
    const speed = parseSpeed(given);
    const { room } = this.#preconditions.requireControl();
    if (runId !== undefined) this.#preconditions.requireRun(runId);
    await changeRoomDocument(room, { kind: 'speed', speed });
  }
}

function control({ id: run }: RunEntry, action: AdminAction): NodeAction {
  return action.kind === 'reconfigure'
    ? { kind: 'control', run, action: { kind: action.kind, voters: [...action.voters] } }
    : { kind: 'control', run, action };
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

/** Validates an argument, because scripts can pass a value of any type. Throws `bad-options`. */
function parseArgument<Schema extends v.GenericSchema>(
  what: string,
  schema: Schema,
  given: unknown,
): v.InferOutput<Schema> {
  const result = v.safeParse(schema, given);
  if (result.success) return result.output;
  throw new QuorateError('bad-options', `Invalid ${what}: ${describeValidationIssues(result.issues)}.`);
}

/** The error codes after which a failed membership change has certainly left the set of voters unchanged. */
const unchangedCodes: ReadonlySet<QuorateErrorCode> = new Set([
  'not-caught-up',
  'change-in-progress',
  'bad-voters',
  'unsupported',
] as const);
/** How long a reloading tab may take to come back, in real ms. */
const reloadGraceMs = 10_000;
/**
 * How long to wait for a cluster to elect a leader, in real ms. It is the same as the timeout of a client
 * request.
 */
const leaderTimeoutMs = 60_000;

/**
 * Runs a membership change (`changeVoters`) and keeps the room's list of permitted servers in step with it.
 * New voters are added to the list first. Former voters are removed from it after the change commits. If the
 * outcome is unknown, nobody is removed.
 */
async function changeVotersAndUpdateServers(
  room: Room,
  run: RunEntry,
  voters: readonly NodeId[],
  committed: Removal,
  changeVoters: () => Promise<void>,
): Promise<void> {
  const retire = async (nodes: NodeId[]): Promise<void> => {
    if (nodes.length > 0) await changeRoomDocument(room, { kind: 'retireServers', run: run.id, nodes });
  };
  const active = run.servers.filter((id) => !run.retired.includes(id));
  const newcomers = voters.filter((id) => !active.includes(id));
  if (newcomers.length > 0)
    await changeRoomDocument(room, { kind: 'addServers', run: run.id, servers: newcomers, committed });
  try {
    await changeVoters();
  } catch (error) {
    if (error instanceof QuorateError && unchangedCodes.has(error.code)) await retire(newcomers);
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

/**
 * Resolves to the leader of a cluster, waiting for an election if necessary. A tab outside the cluster uses
 * it to find where to send a membership change or leadership transfer.
 */
function waitForLeader(room: Room, run: RunEntry, leader: () => NodeId | null): Promise<NodeId> {
  return new Promise((resolve, reject) => {
    if (!run.servers.some((node) => room.isUp(node)))
      return reject(new QuorateError('unreachable', 'No member of that group is present.'));
    const found = leader();
    if (found !== null) return resolve(found);
    const stopListening = room.trace.summaries.on(() => {
      const elected = leader();
      if (elected === null) return;
      stopListening();
      stopWaiting();
      resolve(elected);
    });
    const stopWaiting = room.page.scheduler.after(leaderTimeoutMs, () => {
      stopListening();
      reject(new QuorateError('timeout', requestErrorMessages.timeout));
    });
  });
}
