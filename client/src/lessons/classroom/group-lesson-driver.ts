import type { NodeId } from '@quorate/shared/core';
import { isTabResponding } from '../../api/availability.js';
import type { LessonReplay } from '../../api/lessons.js';
import type { RoomInfo } from '../../api/types.js';
import { LiveCluster } from '../../cluster/live-cluster.js';
import type { RoomSignals } from '../../room/index.js';
import type { CourseEntry } from '../curriculum.js';
import { realTimeClock, StageCancelledError, type StageClock } from '../stage/stage.js';
import { deadlinesMs } from '../stage/watch-script.js';
import {
  type ClassLesson,
  findAssignedLesson,
  findWayForward,
  getNextButtonEffect,
  resolveClassLesson,
} from './class-lesson.js';
import { TeachingSession } from './teaching-session.js';

const checkIntervalMs = 250;
/** How long the page that runs the script may leave a request unhandled before another takes over, in real ms. */
const requestTimeoutMs = 8_000;
/** Time allowed for that page's updates to arrive, in real ms. */
const updateDelayMs = 1_500;

/**
 * Does for a group what a teacher does for a class: starts the assigned lesson, presses Next when a member asks,
 * and takes over if the script's page is lost. Every member's page has a driver, but only one acts at a time.
 */
export class GroupLessonDriver {
  readonly #room: RoomSignals;
  readonly #cluster: LiveCluster;
  readonly #clock: StageClock;
  #session: TeachingSession | null = null;
  /** How long the group has been waiting for another page to update the lesson in this state. */
  #wait = { state: '', ms: 0 };
  #isStopped = false;

  constructor(room: RoomSignals, clock = realTimeClock) {
    this.#room = room;
    this.#cluster = new LiveCluster(room);
    this.#clock = clock;
  }

  /** Follows the group's lesson until `stop` is called. */
  async run(): Promise<void> {
    let interval: Promise<void> | void = Promise.resolve();
    while (!this.#isStopped) {
      const info = this.#room.api.room();
      const entry = findAssignedLesson(info);
      if (entry !== undefined && !isPaused(info)) {
        const [responsible, deputy] = listDrivers(info);
        const self = this.#room.api.nodeId();
        if (self === responsible) this.#check(info, entry);
        else if (self === deputy && responsible !== undefined) this.#standBy(info, entry, responsible);
      }
      // A request brings one check forward. It adds none, so a modified tab cannot raise their rate.
      await interval;
      interval = this.#clock.advance(checkIntervalMs);
      await this.#waitForRequest(interval);
    }
  }

  /** Waits until a member has sent a request, or until `timeout` resolves. */
  async #waitForRequest(timeout: Promise<void> | void): Promise<void> {
    let unsubscribe = (): void => undefined;
    const requested = new Promise<void>((resolve) => {
      unsubscribe = this.#room.info.subscribe((info) => {
        if (info?.lesson?.request !== undefined) resolve();
      });
    });
    await Promise.race([requested, timeout]).finally(unsubscribe);
  }

  stop(): void {
    this.#isStopped = true;
    this.#session?.end();
  }

  /** Takes over from a page that responds but does not run the lesson. */
  #standBy(info: RoomInfo, entry: CourseEntry, responsible: NodeId): void {
    const lesson = resolveClassLesson(info);
    const state = JSON.stringify([responsible, lesson?.group?.revision, lesson?.request !== undefined]);
    this.#wait = { state, ms: state === this.#wait.state ? this.#wait.ms + checkIntervalMs : 0 };
    if (this.#wait.ms < getUpdateTimeoutMs(lesson)) return;
    this.#wait.ms = 0;
    this.#session?.end();
    this.#check(info, entry);
  }

  #check(info: RoomInfo, entry: CourseEntry): void {
    // A new session has yet to publish its first update.
    if (this.#session?.isStarting === true) return;
    const lesson = resolveClassLesson(info);
    const { serial = 0, round = 1 } = info.groupWork?.assignment?.move ?? {};
    // Another member may learn of the teacher's move first, so only a newer serial number counts.
    if (lesson?.entry !== entry || lesson.group === undefined || lesson.group.move < serial)
      this.#start(entry, { step: round });
    else if (typeof lesson.request === 'object') this.#start(entry, lesson.request);
    else if (lesson.request === 'next') this.#next(lesson);
    else this.#recover(lesson, lesson.group.step);
  }

  /** Presses Next. If the script was lost in the meantime, that takes a new run. */
  #next(lesson: ClassLesson): void {
    const session = this.#session;
    if (session?.state.peek() === 'busy') return;
    const advances = getNextButtonEffect(lesson) === 'run';
    if (session?.state.peek() === 'ready') session.next().catch(logFailure);
    else
      this.#start(
        lesson.entry,
        { step: lesson.scenes.length + Number(advances), isSimulated: lesson.isSimulated === true },
        !advances,
      );
  }

  /** Runs a step again if its script is lost. A step that is waiting needs no script until a member presses Next. */
  #recover({ entry, status, scene, isSimulated = false }: ClassLesson, step: number): void {
    if (status === 'waiting' && scene !== undefined) return;
    if (status === 'interrupted') {
      if (!isSimulated) this.#start(entry, { step, isSimulated: true });
    } else if (this.#session?.state.peek() !== 'busy') this.#start(entry, { step, isSimulated, without: [] });
  }

  /** Runs the lesson to a step in a new session. */
  #start(entry: CourseEntry, { step, ...replay }: LessonReplay, pressesNext = false): void {
    const { lesson, groupWork } = this.#room.api.room();
    const session = new TeachingSession(this.#room, this.#cluster, entry, this.#createScriptClock());
    this.#session?.end();
    this.#session = session;
    session
      .start({
        step: Math.min(step, Object.keys(entry.lesson.steps).length),
        ...replay,
        group: { revision: lesson?.group?.revision ?? 0, move: groupWork?.assignment?.move?.serial ?? 0 },
      })
      .then(() => (pressesNext ? session.next() : undefined))
      .catch(logFailure);
  }

  /** Returns a clock that stops during the teacher's pause, and cancels the script once another page has the lesson. */
  #createScriptClock(): StageClock {
    const { api } = this.#room;
    /** Resolves to whether there was a pause. */
    const waitForResume = async (): Promise<boolean> => {
      for (let wasPaused = false; ; wasPaused = true) {
        const info = api.room();
        if (info.lesson?.by !== api.nodeId()) throw new StageCancelledError();
        if (!isPaused(info)) return wasPaused;
        await this.#clock.advance(checkIntervalMs);
      }
    };
    return {
      advance: async (ms) => {
        do await this.#clock.advance(ms);
        while (await waitForResume());
      },
      waitFor: (call) => this.#clock.waitFor(call).finally(waitForResume),
    };
  }
}

/** Returns the members in the order in which their pages act. The script stays where it is, because moving it costs a new run. */
function listDrivers({ group, lesson, tabs }: RoomInfo): readonly NodeId[] {
  if (group === null || group.coordinator === null) return [];
  const responding = group.members.filter((node) =>
    tabs.some((tab) => tab.id === node && isTabResponding(tab)),
  );
  return [
    ...new Set([...responding.filter((node) => node === lesson?.by), group.coordinator, ...responding]),
  ];
}

/** Returns the time within which a working page updates a lesson that is in this state, in real ms. */
function getUpdateTimeoutMs(lesson: ClassLesson | null): number {
  if (lesson === null || lesson.request !== undefined) return requestTimeoutMs;
  // The members have a button, which sends a request.
  if (lesson.status !== 'running' || findWayForward(lesson) !== null) return Number.POSITIVE_INFINITY;
  return lesson.isSimulated === true ? deadlinesMs.limit : deadlinesMs.overdue + updateDelayMs;
}

function isPaused({ groupWork }: RoomInfo): boolean {
  return groupWork?.assignment?.paused === true;
}

/** Logs why a session ended. The driver runs the step again, and the page reports it if that fails too. */
function logFailure(error: unknown): void {
  console.warn('The group’s lesson was interrupted:', error);
}
