import type { RoomInfo } from '../../api/types.js';
import { LiveCluster } from '../../cluster/live-cluster.js';
import { isTabResponding } from '../../model/membership/tabs.js';
import type { RoomSignals } from '../../room/index.js';
import type { CourseEntry } from '../curriculum.js';
import { realTimeClock, StageCancelledError, type StageClock } from '../stage/stage.js';
import {
  type ClassLesson,
  countMissingTabs,
  findAssignedLesson,
  getNextButtonEffect,
  resolveClassLesson,
} from './class-lesson.js';
import { TeachingSession } from './teaching-session.js';

const checkIntervalMs = 250;
/** Number of consecutive checks in which a running step may lack a node before it runs again without it. */
const maxStalledChecks = 12;

/**
 * Does for a group what a teacher does for a class: starts the assigned lesson, presses Next when a member asks,
 * and runs a step again if a tab is lost. Every member's page has a driver, but only one acts at a time.
 */
export class GroupLessonDriver {
  readonly #room: RoomSignals;
  readonly #cluster: LiveCluster;
  readonly #clock: StageClock;
  #session: TeachingSession | null = null;
  #stalledChecks = 0;
  /** The step that was last interrupted on the members' tabs. If that happens again, it is simulated. */
  #interruptedStep: number | null = null;
  #isStopped = false;

  constructor(room: RoomSignals, clock = realTimeClock) {
    this.#room = room;
    this.#cluster = new LiveCluster(room);
    this.#clock = clock;
  }

  /** Follows the group's lesson until `stop` is called. */
  async run(): Promise<void> {
    while (!this.#isStopped) {
      const info = this.#room.api.room();
      const entry = findAssignedLesson(info);
      if (entry !== undefined && !isPaused(info) && this.#isResponsible(info)) this.#check(info, entry);
      await this.#clock.advance(checkIntervalMs);
    }
  }

  stop(): void {
    this.#isStopped = true;
    this.#session?.end();
  }

  /** Returns whether this page acts. The script stays in one page while that responds, because moving it costs a new run. */
  #isResponsible({ group, lesson, tabs }: RoomInfo): boolean {
    if (group === null || group.coordinator === null) return false;
    const publisher = tabs.find(
      (tab) => tab.id === lesson?.by && group.members.includes(tab.id) && isTabResponding(tab),
    );
    return (publisher?.id ?? group.coordinator) === this.#room.api.nodeId();
  }

  #check(info: RoomInfo, entry: CourseEntry): void {
    // A new session has yet to publish its first update.
    if (this.#session?.isStarting === true) return;
    const lesson = resolveClassLesson(info);
    const { serial = 0, round = 1 } = info.groupWork?.assignment?.move ?? {};
    // Another member may learn of the teacher's move first, so only a newer serial number counts.
    if (lesson?.entry !== entry || lesson.group === undefined || lesson.group.move < serial)
      this.#start(entry, round);
    else if (typeof lesson.request === 'object') this.#start(entry, lesson.request.step);
    else if (lesson.request === 'next') this.#next(lesson);
    else this.#recover(lesson, lesson.group.step);
  }

  /** Presses Next. If the script or one of its nodes was lost in the meantime, that takes a new run. */
  #next(lesson: ClassLesson): void {
    const session = this.#session;
    if (session?.state.peek() === 'busy') return;
    const advances = getNextButtonEffect(lesson) === 'run';
    if (session?.state.peek() === 'ready' && !(advances && session.disturbedNodes.length > 0))
      session.next().catch(logFailure);
    else
      this.#start(lesson.entry, lesson.scenes.length + Number(advances), {
        isSimulated: lesson.isSimulated === true,
        pressesNext: !advances,
      });
  }

  /** Runs a step again if it cannot finish. A step that is waiting needs no script until a member presses Next. */
  #recover({ entry, status, scene, isSimulated = false }: ClassLesson, step: number): void {
    const isStalled = status === 'running' && !isSimulated && this.#lacksNodes(entry);
    this.#stalledChecks = isStalled ? this.#stalledChecks + 1 : 0;
    if (status === 'waiting' && scene !== undefined) return;
    if (status === 'interrupted') {
      if (!isSimulated) this.#start(entry, step, { isSimulated: this.#interruptedStep === step });
      this.#interruptedStep = step;
    } else if (this.#session?.state.peek() !== 'busy' || this.#stalledChecks > maxStalledChecks)
      this.#start(entry, step, { isSimulated });
  }

  #lacksNodes({ lesson }: CourseEntry): boolean {
    if (this.#cluster.readStatus().run === null) return countMissingTabs(this.#cluster, lesson) > 0;
    return this.#session !== null && this.#session.disturbedNodes.length > 0;
  }

  /** Runs the lesson to a step in a new session, on a simulated cluster if the group has too few tabs. */
  #start(entry: CourseEntry, step: number, { isSimulated = false, pressesNext = false } = {}): void {
    const { lesson, groupWork } = this.#room.api.room();
    const session = new TeachingSession(this.#room, this.#cluster, entry, this.#createScriptClock());
    this.#session?.end();
    this.#session = session;
    this.#stalledChecks = 0;
    session
      .start({
        step: Math.min(step, Object.keys(entry.lesson.steps).length),
        isSimulated: isSimulated || countMissingTabs(this.#cluster, entry.lesson) > 0,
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

function isPaused({ groupWork }: RoomInfo): boolean {
  return groupWork?.assignment?.paused === true;
}

/** Logs why a session ended. The driver runs the step again, and the page reports it if that fails too. */
function logFailure(error: unknown): void {
  console.warn('The group’s lesson was interrupted:', error);
}
