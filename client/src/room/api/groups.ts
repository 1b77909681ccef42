import { checkQuorumSizes, hasChangedQuorum, parsePublicOptions } from '@quorate/protocols/core';
import { getSituationOptions, situationLimits } from '@quorate/runtime/situation';
import { signalingLimits } from '@quorate/runtime/wire';
import { addToStudyGroup, completeSeating, moveToGroup } from '../../api/assign-seats.js';
import { findChangedRules } from '../../api/changed-rules.js';
import { getEdition } from '../../api/course-editions.js';
import { QuorateError } from '../../api/error.js';
import type { GroupSettings, SeatClaim } from '../../api/groups.js';
import { findHandOverObstacle, handOverErrorMessages } from '../../api/hand-over.js';
import { canFormQuorum, findVoterSetWithoutMajority } from '../../api/majorities.js';
import { findGroupOf, formsStudyGroup, listSeated } from '../../api/seating.js';
import { checkSituation } from '../../api/situation.js';
import type {
  Group,
  GroupActivity,
  GroupAssignment,
  GroupLessonProgress,
  GroupsApi,
  GroupWork,
  LabProgress,
  SeatingOptions,
} from '../../api/types.js';
import { checkProtocolOptions, requireProtocol } from '../../api/validation.js';
import type { Room } from '../room.js';
import {
  countAssignedSpares,
  countUsualVoters,
  type DocumentChangeKind,
  ExperimentIdsSchema,
  findSpare,
  GroupAnswerSchema,
  isFreeCluster,
  listActiveServers,
  type RoomDocument,
  requireGroupWork,
} from '../state/index.js';
import {
  canChangeVoters,
  listPeople,
  listStudents,
  readClusterStatus,
  repeatRun,
  seemsToHaveSeat,
  startGroupRun,
} from '../upkeep/index.js';
import {
  changeRoomDocument,
  changeWithArguments,
  parseArguments,
  promisify,
  restartCrashedNodesForNewRun,
  waitUntil,
} from './async-commands.js';
import type { RoomApiPreconditions } from './preconditions.js';

/** How long the start waits for students who are still connecting, in real ms. */
const arrivalTimeoutMs = 5_000;

/** Implements the commands of `window.quorate.groups`. */
export class RoomGroupsApi implements Omit<GroupsApi, 'list' | 'show'> {
  readonly #preconditions: RoomApiPreconditions;

  constructor(preconditions: RoomApiPreconditions) {
    this.#preconditions = preconditions;
  }

  async split(how: number | readonly (readonly string[])[], options?: SeatingOptions): Promise<void> {
    const { room } = this.#preconditions.requireControl();
    const { seating = 'dealt', includesHost = false } = options ?? {};
    if (typeof how === 'number') {
      if (seating === 'dealt') await waitForArrivals(room);
      const students =
        seating === 'dealt'
          ? [...listStudents(room, { includesHost, groups: [] }), ...listAbsentStudents(room)]
          : [];
      const groups = completeSeating({ size: how, groups: [] }, students);
      return this.#change('setSeating', { seating: { size: how, seating, includesHost, groups } });
    }
    if (!Array.isArray(how) || how.length === 0 || !how.every(Array.isArray))
      throw new QuorateError('bad-options', 'Pass a group size, or a list of node ids for each group.');
    const groups = how.map((ids, i) => ({ number: i + 1, members: ids.map((id) => this.#requireNode(id)) }));
    const size = Math.min(...how.map(({ length }) => length));
    await this.#change('setSeating', { seating: { size, seating, includesHost, groups } });
  }

  merge(): Promise<void> {
    return this.#change('setSeating', { seating: null });
  }

  async join(group: number, given?: string): Promise<void> {
    const room = this.#preconditions.requireRoom();
    const seat = { group, node: this.#requireNode(given ?? room.self) };
    await (room.isSigner ? this.#change('seat', { seats: [seat] }) : this.#change('join', seat));
  }

  async claimSeat(seat: string | null): Promise<void> {
    const { self: node, document } = this.#preconditions.requireRoom();
    if (seat === null && findGroupOf(document?.groupWork?.groups ?? [], node)) return;
    await this.#change('claimSeat', { node, seat });
  }

  async answerClaim(claim: SeatClaim, isConfirmed: boolean): Promise<void> {
    const room = this.#preconditions.requireRoom();
    const group = room.groupReports.list().find(({ members }) => members.includes(claim?.seat ?? ''));
    const admitted = room.isSigner ? room.admitted.listIds() : [];
    const isDeserted = !group?.members.some((node) => room.reachability.isPresent(node));
    const checkpoint = (isDeserted && group?.report?.lab) || null;
    await this.#change('answerClaim', { claim, isConfirmed, admitted, checkpoint });
  }

  async start(given: GroupActivity): Promise<void> {
    const seen = this.#preconditions.requireControl();
    await waitForArrivals(seen.room);
    const { room, document } = this.#preconditions.requireControl();
    const work = requireGroupWork(document);
    if (work.assignment?.serial !== seen.document.groupWork?.assignment?.serial)
      throw new QuorateError('conflict', 'Someone else has just changed the activity.');
    const { tabs } = room.info();
    const staying = tabs
      .filter(({ presence }) => presence === 'left')
      .reduce((seated, { id }) => moveToGroup(seated, id, null), work.groups);
    const students = listStudents(room, work).filter((node) => !seemsToHaveSeat(work, tabs, node));
    const groups = formsStudyGroup(work)
      ? addToStudyGroup(staying, students)
      : completeSeating({ size: work.size, groups: staying }, students);
    if (groups.length === 0) throw new QuorateError('no-group', 'No student has joined yet.');
    const activity = checkActivity(given, work, groups);
    const spares = countAssignedSpares(groups, activity);
    if (spares > 0 && spares + groups.flatMap(({ members }) => members).length >= signalingLimits.maxMembers)
      throw new QuorateError('too-large', `The groups would need ${spares} spare nodes. Form larger groups.`);
    // Two teachers can start at once, so the serial number cannot come from the document's version.
    const serial = Math.floor(room.page.random() * 2 ** 32);
    const start = {
      serial,
      activity,
      groups,
      ...describeReplaced(document, room.self),
    };
    await this.#change('assign', { start });
    // In a situation, each node restarts by itself, and some stay crashed.
    if (!('situation' in activity)) await restartCrashedNodesForNewRun(room, []);
  }

  stop(): Promise<void> {
    return this.#change('assign', { start: null });
  }

  setPaused(paused: boolean): Promise<void> {
    return this.#change('pauseGroups', { paused });
  }

  moveTo(round: number): Promise<void> {
    return this.#change('moveGroups', { round });
  }

  async restart(choice?: Parameters<GroupsApi['restart']>[0]): Promise<void> {
    const { room, document } = this.#preconditions.requireControl();
    await promisify((done) => room.catchUp('group', done));
    const isSameActivity = (): boolean =>
      room.document?.groupWork?.assignment?.serial === document.groupWork?.assignment?.serial;
    const wasCurrent = room.document?.runs.at(-1)?.id === document.runs.at(-1)?.id;
    await promisify((done) =>
      startGroupRun(room, document, chooseRun(room, document, choice), (error) => {
        // Members who ask for a plain new run at the same moment share one.
        const isShared = error?.code === 'conflict' && !choice && wasCurrent && isSameActivity();
        done(isShared ? null : error);
      }),
    );
    if (!room.runInView?.situation) await restartCrashedNodesForNewRun(room, []);
  }

  async continueWithout(given: string): Promise<void> {
    const { room, document, run } = this.#preconditions.requireRunControl();
    // A conflict can drop the seat of a voter.
    const people = [...(document.group?.members ?? []), ...listActiveServers(run)];
    if (!isFreeCluster(document) || !people.includes(given) || findSpare(document, given))
      throw new QuorateError('unknown-node', `${String(given)} is not a member of a group’s free cluster.`);
    if (room.isResponding(given)) throw new QuorateError('not-allowed', 'That member is present.');
    const hasQuorum =
      findVoterSetWithoutMajority(readClusterStatus(room), (node) => room.isUp(node)) === null;
    const staying = listPeople(room).filter((node) => node !== given);
    const canRestart = canFormQuorum(staying, (node) => room.isResponding(node));
    // Only a member can be recorded as absent.
    if (!hasQuorum && !canRestart && !document.group?.members.includes(given))
      throw new QuorateError('unreachable', 'Too few members are present. Try again when more are back.');
    await changeRoomDocument(room, { kind: 'exclude', run: run.id, node: given, isExcluded: true });
    const holders = listActiveServers(run).map((node) => findSpare(document, node)?.holder ?? node);
    // `RunUpkeep` would wait for the other absent voters to return, and keeps a fixed member as a crashed voter.
    const needsNewRun = !canChangeVoters(run) || (!hasQuorum && canRestart);
    if (!needsNewRun || !holders.includes(given)) return;
    const next = repeatRun(run, { joined: [], left: [given] });
    await promisify((done) => startGroupRun(room, document, next, done));
  }

  async handOver(signal?: AbortSignal): Promise<void> {
    const room = this.#preconditions.requireRoom();
    const isOwn = (node: string): boolean => (findSpare(room.document, node)?.holder ?? node) === room.self;
    const isNeeded = (): boolean =>
      isFreeCluster(room.document) &&
      room.run !== null &&
      listActiveServers(room.run).some(isOwn) &&
      !listPeople(room).every(isOwn);
    signal?.throwIfAborted();
    if (!isNeeded()) return;
    const obstacle = findHandOverObstacle(readClusterStatus(room), room.info(), room.run?.faults ?? []);
    if (obstacle !== null) throw new QuorateError(obstacle, handOverErrorMessages[obstacle]);
    room.presence.own.write({ isLeaving: true });
    const subscriptions: (() => void)[] = [];
    await new Promise<void>((resolve, reject) => {
      subscriptions.push(
        room.onChange(() => isNeeded() || resolve()),
        room.onStop(() => reject(new QuorateError('not-in-room', 'This tab has left the room.'))),
      );
      signal?.addEventListener('abort', () => {
        room.presence.own.write({ isLeaving: false });
        reject(signal.reason);
      });
    }).finally(() => {
      for (const unsubscribe of subscriptions) unsubscribe();
    });
  }

  setSettings(settings: Partial<GroupSettings>): Promise<void> {
    return this.#change('setGroupSettings', { settings });
  }

  callTeacher(isCalling: boolean): Promise<void> {
    return this.setSettings({ isCalling });
  }

  setLab(lab: LabProgress): Promise<void> {
    return this.#change('setLab', { lab });
  }

  async setLesson(lesson: GroupLessonProgress): Promise<void> {
    try {
      await this.#change('setGroupLesson', { lesson });
    } catch (error) {
      // Another member has taken the step first.
      if (!(error instanceof QuorateError && error.code === 'conflict')) throw error;
    }
  }

  async answer(question: string, choice: string): Promise<void> {
    const room = this.#preconditions.requireRoom();
    const answer = parseArguments(GroupAnswerSchema, { node: room.self, question, choice });
    await promisify((done) => room.facts.answer(answer.question, answer.choice, done));
  }

  async finishExperiments(given: readonly string[]): Promise<void> {
    const room = this.#preconditions.requireRoom();
    const ids = parseArguments(ExperimentIdsSchema, given);
    await promisify((done) => room.facts.finishExperiments(ids, done));
  }

  async #change(kind: DocumentChangeKind, fields: object): Promise<void> {
    await changeWithArguments(this.#preconditions.requireRoom(), kind, fields);
  }

  #requireNode(given: string): string {
    const { tabs } = this.#preconditions.requireRoom().info();
    if (tabs.some(({ id, watching }) => id === given && watching))
      throw new QuorateError('watching', 'An observer cannot join a group.');
    return this.#preconditions.requireTab(given);
  }
}

/** Waits for the students who are just joining, because the number of groups depends on them. */
function waitForArrivals(room: Room): Promise<void> {
  return waitUntil(room, () => !room.reachability.isAnyoneArriving, arrivalTimeoutMs);
}

/** Names this tab's version of its group's latest free cluster, so that a member can see whether it had their changes. */
function describeReplaced(document: RoomDocument, self: string): Pick<GroupAssignment, 'replaces'> {
  const { group, groupWork, changes } = document;
  if (!groupWork?.assignment || !group?.members.includes(self)) return {};
  // A member who has missed a whole lab or lesson is still in the free cluster that preceded it.
  const { serial, replaces: earlier } = groupWork.assignment;
  const replaces = isFreeCluster(document) ? { serial, group: group.number, changes } : earlier;
  return replaces ? { replaces } : {};
}

/** Completes the argument of `restart`. Without one, a table keeps the rules that it has changed or restored. */
function chooseRun(
  room: Room,
  { runs, groupWork }: RoomDocument,
  choice: Parameters<GroupsApi['restart']>[0],
): Parameters<typeof startGroupRun>[2] {
  const [latest, activity] = [runs.at(-1), groupWork?.assignment?.activity];
  // Locked rules come with the activity's number of voters.
  if (latest === undefined || activity?.kind !== 'protocol' || activity.locksRules) return choice ?? {};
  const voterCount = readClusterStatus(room).voters.length || latest.voters.length;
  if (choice) return { ...choice, voterCount };
  const { protocol, options, situation } = latest;
  const hasChanges = [options, protocol === activity.protocol && activity.options].some((each) =>
    findChangedRules(protocol, each, voterCount),
  );
  return hasChanges && situation === undefined ? { protocol, options, voterCount } : {};
}

function checkActivity(activity: GroupActivity, work: GroupWork, groups: readonly Group[]): GroupActivity {
  if (activity?.kind === 'lab' || activity?.kind === 'lesson') {
    const { edition: _, ...named } = activity;
    const edition = getEdition(`${activity.kind}:${activity.id}`);
    return edition === 0 ? named : { ...named, edition };
  }
  if (activity?.kind !== 'protocol') return activity;
  const situation = activity.situation && checkSituation(activity.situation);
  const protocol = requireProtocol((situation ?? activity).protocol);
  const given = situation ? getSituationOptions(situation) : activity.options;
  const options = checkProtocolOptions(() => parsePublicOptions(protocol, given));
  const replaced = work.assignment?.activity;
  const locksRules = activity.locksRules ?? (replaced?.kind === 'protocol' && replaced.locksRules);
  const checked = {
    kind: activity.kind,
    protocol: protocol.name,
    options,
    ...(locksRules && { locksRules }),
  };
  if (situation) return { ...checked, situation };
  if (!hasChangedQuorum(options)) return checked;
  const people = Math.min(work.size, Math.max(...groups.map(({ members }) => members.length)));
  const { voterCount = countUsualVoters(protocol.name, people) } = activity;
  const max = Math.min(protocol.voters.max, Math.max(people, situationLimits.nodes));
  if (!(voterCount >= protocol.voters.min && voterCount <= max))
    throw new QuorateError('bad-voters', `Pass a voterCount from ${protocol.voters.min} to ${max}.`);
  checkProtocolOptions(() => checkQuorumSizes(protocol, voterCount, options));
  return { ...checked, voterCount };
}

/** Returns the seated students whose phones are locked or whose tabs are closed. Only Leave or a removal gives up a seat. */
function listAbsentStudents(room: Room): string[] {
  const seated = listSeated(room.document?.groupWork);
  return room
    .info()
    .tabs.filter(
      ({ id, presence, host, coHost }) => presence === 'crashed' && !host && !coHost && seated.includes(id),
    )
    .map(({ id }) => id);
}
