import type { CourseEntry } from '../../src/activities/lesson/lesson.js';
import { mountCluster } from '../../src/app/mount.js';
import { followTraceScope } from '../../src/app/trace-scope.js';
import { setCurriculum } from '../../src/classroom/curriculum.js';
import { latestTeachingSession } from '../../src/classroom/lesson/actions.js';
import { isLastStep, isPollOpen, resolveClassLesson } from '../../src/classroom/lesson/class-lesson.js';
import { TeachingSession } from '../../src/classroom/lesson/teaching-session.js';
import { curriculum, findLesson } from '../../src/course/curriculum.js';
import { type LanguageCode, setLanguage } from '../../src/ui/text/language.js';
import { listExampleNames } from '../../src/workbench/setup/example-nodes.js';
import { createStores, type Stores } from '../../src/workbench/stores/index.js';
import { requireRoom } from '../../src/workbench/stores/room.js';
import { createSimulatedRoom, type SimulatedRoom } from '../simulated-room/simulated-room.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';
import { SimulatedConnection } from './simulated-connection.js';

/** The tabs of a simulated class whose pages can be displayed. */
export type Viewer = 'teacher' | 'student' | 'projector';

const names = ['Prof', ...listExampleNames(8).slice(1)];
/** Timeout for one lesson step, in virtual ms. It is longer than any timeout in a lesson script. */
const stepTimeoutMs = 300_000;
/**
 * How long to wait, in virtual ms, for a lesson step to reach every tab and for the markers of delivered
 * messages to fade.
 */
const settleMs = 1_500;
/** Number of animation frames without a DOM change after which a page counts as laid out. */
const quietFrameCount = 3;

/**
 * Teaches a lesson in a simulated room, and displays any viewer's page of it. Time passes only in `start`,
 * `next` and `settle`, so a step is played once and looks the same however long it is inspected.
 */
export class SimulatedClass {
  readonly #sim: SimulatedRoom;
  readonly #stores: { readonly [Name in Viewer]: Stores };
  readonly #session: TeachingSession;
  readonly #element: Element;
  #unmount: (() => void) | null = null;

  private constructor(entry: CourseEntry, element: Element, minTabCount: number) {
    // One more tab than the lesson needs, so that every voter is a student's.
    const tabCount = Math.max(minTabCount, entry.lesson.nodeCount + 1);
    const sim = createSimulatedRoom(tabCount, 1, { names, isFast: true });
    this.#sim = sim;
    this.#element = element;
    this.#stores = {
      teacher: createTabStores(sim, sim.host),
      student: createTabStores(sim, sim.tab(1)),
      projector: createTabStores(sim, sim.openWatcher()),
    };
    const { room, cluster } = this.#stores.teacher;
    this.#session = new TeachingSession(requireRoom(room), cluster, entry, {
      advance: (ms) => new Promise((resolve) => void sim.clock.after(ms, resolve)),
      waitFor: (call) => call,
    });
    latestTeachingSession.value = this.#session;
  }

  /** Runs a lesson to its first step, and displays the teacher's page in `element`. */
  static async start(id: string, element: Element, minTabCount: number): Promise<SimulatedClass> {
    setCurriculum(curriculum);
    const entry = findLesson(id);
    if (entry === undefined) throw new Error(`There is no lesson ${id}.`);
    const taught = new SimulatedClass(entry, element, minTabCount);
    await taught.show('teacher', 'en');
    await taught.#waitFor(taught.#session.start());
    return taught;
  }

  /** The name of the current step. */
  get step(): string {
    return this.#lesson.scene?.step ?? '';
  }

  /**
   * Makes the students answer an open poll, and presses the teacher's Next button. At the experiment, it first
   * tries the last value. Returns false if the lesson had already ended.
   */
  async next(): Promise<boolean> {
    const lesson = this.#lesson;
    if (isLastStep(lesson)) {
      if (lesson.view !== undefined) return false;
      const index = (lesson.entry.lesson.experiment?.values.length ?? 1) - 1;
      const trial = { index, serial: 1, isSkipped: true };
      await this.#waitFor(this.#sim.host.quorate.setLessonView({ step: lesson.scenes.length, trial }));
      return true;
    }
    if (lesson.poll !== null && isPollOpen(lesson))
      for (const [i, { quorate }] of this.#sim.tabs.slice(1).entries())
        await this.#sim.waitFor(quorate.polls.answer(i % lesson.poll.choices.length));
    // A script reads its example commands in the current language, and they must not change halfway.
    await setLanguage('en');
    await this.#waitFor(this.#session.next());
    return true;
  }

  /** Lets the latest change reach every tab. */
  settle(): void {
    this.#sim.advance(settleMs);
  }

  /** Displays a viewer's page, and resolves once its layout has stopped changing. */
  async show(viewer: Viewer, language: LanguageCode): Promise<void> {
    const stores = this.#stores[viewer];
    this.#unmount?.();
    await setLanguage(language);
    this.#unmount = mountCluster(stores, this.#element);
    const { scenes = [], view } = this.#sim.host.quorate.room().lesson ?? {};
    const awaited = [
      scenes.length === 0 ? 'main:not(.home)' : '.scene[data-running="false"]',
      ...(view?.trial === undefined ? [] : ['.trial-list']),
    ];
    while (awaited.some((selector) => this.#element.querySelector(selector) === null)) await nextFrame();
    await document.fonts.ready;
    await waitForQuietFrames();
  }

  get #lesson() {
    const lesson = resolveClassLesson(this.#sim.host.quorate.room());
    if (lesson?.status !== 'waiting') throw new Error(`The lesson's status is ${lesson?.status}.`);
    return lesson;
  }

  async #waitFor(request: Promise<void>): Promise<void> {
    await this.#sim.waitFor(request, stepTimeoutMs);
    this.settle();
  }
}

function createTabStores(sim: SimulatedRoom, tab: VirtualTab): Stores {
  const connection = new SimulatedConnection(sim.tabs.length);
  connection.attach(sim, tab);
  const stores = createStores({ cluster: connection.cluster, room: connection.room, connection });
  followTraceScope(stores);
  return stores;
}

/** Waits until the DOM stops changing. A figure renders again after it has measured itself. */
async function waitForQuietFrames(): Promise<void> {
  let quietFrames = 0;
  const observer = new MutationObserver(() => {
    quietFrames = 0;
  });
  observer.observe(document.documentElement, { subtree: true, childList: true, attributes: true });
  for (; quietFrames < quietFrameCount; quietFrames++) await nextFrame();
  observer.disconnect();
  for (const animation of document.getAnimations())
    if (animation.effect?.getComputedTiming().endTime === Number.POSITIVE_INFINITY) animation.cancel();
    else if (animation.playState !== 'paused') animation.finish();
}

function nextFrame(): Promise<number> {
  return new Promise(requestAnimationFrame);
}
