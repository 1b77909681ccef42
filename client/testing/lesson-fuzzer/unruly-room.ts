import { assert, nextFloat, nextInt, type RandomState, seedRandom } from '@quorate/protocols/core';
import { byzantineStrategies } from '@quorate/runtime/faults';
import { QuorateError } from '../../src/api/error.js';
import { encodeBroadcast, encodeProposal } from '../../src/api/node-client.js';
import type { QuorateApi } from '../../src/api/types.js';
import { requireProtocol } from '../../src/api/validation.js';
import { yieldToEventLoop } from '../../src/browser/event-loop.js';
import { createConsoleApi, type Room } from '../../src/room/index.js';
import { createSimulatedRoom, type SimulatedRoom } from '../simulated-room/simulated-room.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';

/** Within this time a step must complete or offer a way forward, in virtual ms. */
export const deadlineMs = 20_000;
export const turnMs = 250;
/** Time within which a step must complete, whichever offers are taken or ignored. */
export const stepLimitMs = 240_000;
/** A simulated script takes no virtual time, but continues in new tasks. */
export const tasksPerTurn = 30;
/** A room has at most this many accidents, so that a lesson that never ends is a failure. */
const maxAccidents = 4;
/** The share of a class's accidents that are a reload of the teacher's page. */
const teacherShare = 0.25;
const meanAccidentIntervalMs = 12_000;
/** Time after which every page must have noticed that a phone is asleep or has vanished. */
const detectionMs = 8_000;
/** Time for a reopened page to open its disk and join. */
export const loadMs = 500;

/** A simulated room in which students have accidents, and one of them uses the console and may modify their tab. */
export class UnrulyRoom {
  readonly sim: SimulatedRoom;
  readonly students: readonly VirtualTab[];
  readonly prankster: VirtualTab;
  /** Starts whatever a page runs once it has loaded. */
  onPage: (tab: VirtualTab) => void = () => undefined;
  /** If set, the teacher's page reloads too, and this is called once it has loaded. */
  onTeacherPage: (() => void) | null = null;
  /** The time of the latest accident. */
  accidentAtMs = 0;
  readonly #rng: RandomState;
  readonly #prank: Prank | null;
  readonly #prankFromMs: number;
  readonly #log: string[] = [];
  readonly #errors: unknown[] = [];
  readonly #openedAtMs = new WeakMap<Room, number>();
  readonly #loaded = new WeakSet<Room>();
  readonly #lostAtMs = new Map<VirtualTab, number>();
  #accidentsLeft: number;

  constructor(name: string, seed: number, studentCounts: readonly number[]) {
    this.#rng = seedRandom(seed, name);
    this.sim = createSimulatedRoom(this.choose(studentCounts) + 1, seed, { isFast: true, hasSpares: true });
    // Many accidents move a lesson to a simulation, where a prank has no effect.
    this.#accidentsLeft = seed % (maxAccidents + 1);
    this.students = this.sim.tabs.slice(1);
    this.prankster = this.choose(this.students.slice(0, 6));
    this.#prank = this.choose([null, this.choose(Object.keys(pranks) as Prank[])]);
    this.#prankFromMs = this.nowMs + this.choose([0, 6_000, 15_000]);
    this.note(`${this.students.length} students; ${this.prankster.name} plays the prank ${this.#prank}`);
  }

  readonly choose: Choose = <Item>(items: readonly Item[]) =>
    items[nextInt(this.#rng, 0, items.length - 1)] as Item;

  get nowMs(): number {
    return this.sim.clock.now();
  }

  /** The students whose pages have loaded and are awake. */
  get awake(): readonly VirtualTab[] {
    return this.students.filter((tab) => tab.isOpen && !tab.isFrozen && this.#loaded.has(tab.room));
  }

  /** Adds a line to the history that a failure prints, unless it repeats the last. */
  note(text: string): void {
    const named = this.sim.tabs.reduce((line, { id, name }) => line.replaceAll(id, name), text);
    if (!this.#log.at(-1)?.endsWith(named)) this.#log.push(`${(this.nowMs / 1_000).toFixed(1)} s: ${named}`);
  }

  check(condition: boolean, message: string): void {
    if (!condition)
      assert(false, `${message}, at ${this.nowMs / 1_000} s\n${this.#log.slice(-50).join('\n')}`);
  }

  /** Checks that a new offer names a node if an accident has put one of the `needed` nodes out of reach. */
  checkNames(named: readonly string[], needed: readonly string[]): void {
    const isAnyLost = [...this.#lostAtMs].some(
      ([tab, atMs]) =>
        needed.includes(tab.id) && (!tab.isOpen || tab.isFrozen) && this.nowMs - atMs >= detectionMs,
    );
    this.check(!isAnyLost || named.length > 0, 'the offer does not name the awaited node');
  }

  /** Runs a user's action in the background. It may be refused, but any other error fails the next turn. */
  act(action: () => unknown): void {
    (async () => action())().catch((error: unknown) => {
      if (!(error instanceof QuorateError)) this.#errors.push(error);
    });
  }

  /** Lets `turnMs` pass, with whatever happens in that time. */
  async turn(): Promise<void> {
    if (this.#accidentsLeft > 0 && nextFloat(this.#rng) < turnMs / meanAccidentIntervalMs)
      this.#haveAccident();
    if (this.awake.includes(this.prankster)) this.#playPranks();
    await this.sim.waitFor(new Promise<void>((resolve) => void this.sim.clock.after(turnMs, resolve)));
    await yieldToEventLoop();
    for (const tab of this.students.filter(({ isOpen }) => isOpen)) {
      const openedAtMs = this.#openedAtMs.get(tab.room) ?? this.nowMs;
      this.#openedAtMs.set(tab.room, openedAtMs);
      if (this.#loaded.has(tab.room) || this.nowMs < openedAtMs + loadMs) continue;
      this.#loaded.add(tab.room);
      this.onPage(tab);
    }
    if (this.#errors.length > 0) throw this.#errors[0];
  }

  #playPranks(): void {
    const api = createConsoleApi(this.prankster.quorate);
    const { name, call } = this.choose(listMethods(api));
    const args = sampleArguments(api, name, this.choose);
    this.act(() => call(...args));
    if (this.#prank !== null && this.nowMs >= this.#prankFromMs) pranks[this.#prank](this.prankster);
  }

  #haveAccident(): void {
    if (this.awake.length < 2) return;
    if (this.onTeacherPage !== null && nextFloat(this.#rng) < teacherShare) return this.#reloadTeacher();
    const tab = this.choose(this.awake.slice(0, 7));
    const kind = this.choose(['reloads', 'sleeps', 'vanishes', 'loses messages'] as const);
    const ms = this.choose(
      kind === 'reloads' || kind === 'loses messages' ? [100, 1_000, 4_000] : [3_000, 15_000, 90_000],
    );
    this.#accidentsLeft -= 1;
    this.accidentAtMs = this.nowMs;
    this.note(`${tab.name} ${kind} for ${ms} ms`);
    if (kind === 'loses messages') return loseMessages(tab, ms);
    tab[({ reloads: 'close', sleeps: 'freeze', vanishes: 'kill' } as const)[kind]]();
    this.#lostAtMs.set(tab, this.nowMs);
    this.sim.clock.after(ms, () => {
      this.#lostAtMs.delete(tab);
      tab[kind === 'sleeps' ? 'thaw' : 'open']();
    });
  }

  #reloadTeacher(): void {
    this.#accidentsLeft -= 1;
    this.note('the teacher reloads');
    this.sim.host.close();
    this.sim.host.open();
    this.sim.advance(loadMs);
    this.accidentAtMs = this.nowMs;
    this.onTeacherPage?.();
  }
}

/** What a modified tab can do to its own node, whatever the rules. Call one repeatedly to affect every run. */
export const pranks = {
  silence: ({ room: { run, nodeHandle, self } }) => {
    if (run?.servers.includes(self))
      nodeHandle?.settings.setByzantine(run.id, { strategies: ['silent'], plan: 0, colluders: [] });
  },
  crash: ({ room }) => room.nodeHandle?.crash('crashed by button'),
  pause: ({ room }) => room.nodeHandle?.settings.setSpeed(1, true),
  disobey: ({ room: { nodeHandle } }) => {
    if (nodeHandle !== null) Object.assign(nodeHandle, { sync: () => undefined, crash: () => undefined });
  },
  submit: ({ room: { run, nodeHandle, self } }) => {
    if (run === null) return;
    const { kind } = requireProtocol(run.protocol);
    const request =
      kind === 'decision' ? encodeProposal(kind, 'durian') : encodeBroadcast(kind, self, 'durian');
    nodeHandle?.request(run.id, request.kind, request.operation, () => undefined);
  },
} satisfies Record<string, (tab: VirtualTab) => void>;

type Prank = keyof typeof pranks;

/** Discards the protocol messages that reach a tab in the next `ms`, without closing any link. */
export function loseMessages({ room: { nodeHandle, page } }: VirtualTab, ms: number): void {
  if (nodeHandle === null) return;
  nodeHandle.receive = () => undefined;
  page.scheduler.after(ms, () => Reflect.deleteProperty(nodeHandle, 'receive'));
}

type Choose = <Item>(items: readonly Item[]) => Item;
type Method = { readonly name: string; call(...args: readonly unknown[]): unknown };

const garbage = [
  undefined,
  null,
  -1,
  0.5,
  Number.NaN,
  2 ** 53,
  true,
  '',
  'length',
  '__proto__',
  'x'.repeat(70_000),
  [],
  [[]],
  {},
  { length: 3 },
  () => undefined,
];

/** Returns every method of `window.quorate`, including those of its parts. */
export function listMethods(api: object, prefix = ''): readonly Method[] {
  return Object.entries(api).flatMap(([key, member]) =>
    typeof member === 'function'
      ? { name: prefix + key, call: member }
      : listMethods(member, `${prefix}${key}.`),
  );
}

/** Returns arguments for a method: plausible ones, garbage, or a mixture. An unlisted method gets another's. */
function sampleArguments(api: QuorateApi, method: string, choose: Choose): readonly unknown[] {
  const { tabs, lesson, group } = api.room();
  const node = choose([api.nodeId(), choose(tabs).id]);
  const command = { op: 'put', path: '/prank', value: 'durian' };
  const fault = { kind: choose(['cut', 'drop', 'delay']), from: node, to: '*' };
  const plausible: { readonly [method: string]: readonly unknown[] } = {
    start: [{ protocol: choose(['raft', 'gossip']) }],
    stop: [],
    pause: [],
    resume: [],
    clearFaults: [],
    crash: [node],
    restart: [node],
    submit: [command],
    submitAt: [node, command],
    broadcast: ['durian'],
    propose: ['durian'],
    reconfigure: [[node]],
    transferLeadership: [node],
    step: [{ node, fire: 'election' }],
    setLessonView: [{ step: 1 }],
    setLesson: [choose([null, lesson])],
    'speed.set': [choose([1, 0.001])],
    'byzantine.add': [node, choose(byzantineStrategies)],
    'faults.add': [fault],
    'faults.replace': [[], [fault]],
    'faults.set': [[fault]],
    'breakpoints.add': [{ action: 'hold', on: { event: 'send' } }],
    'breakpoints.clear': [],
    'polls.answer': [choose([0, 1])],
    'polls.open': [{ topic: 'own', about: ['Lunch?'], choices: ['pizza', 'tea'] }],
    'groups.setLab': [{ ...group?.lab, revision: (group?.lab?.revision ?? 0) + 1, phase: 'finished' }],
  };
  const args = plausible[method] ?? choose(Object.values(plausible));
  return choose([args, args, [...args, undefined].map((each) => choose([each, choose(garbage)]))]);
}
