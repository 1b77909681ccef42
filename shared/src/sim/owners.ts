import { type NodeId, type Notice, nextInt, pick, type RandomState } from '../core/index.js';
import {
  type Command,
  CommandError,
  type CommandResult,
  decodeResult,
  encodeOperation,
} from '../store/index.js';
import { WireError } from '../wire/index.js';
import { around } from './draw.js';
import type { VirtualNode } from './node.js';
import { simulatedRun, type World } from './world.js';

/** Maximum number of these users in a run, and (below) their mean think time between commands. */
const usersMax = 3;
const thinkMs = 60;
/** Maximum session timeout that the users request. */
const sessionMsMax = 1_500;
/**
 * Session timeout after the faults have ended. Long, because a client may still try several wrong servers and
 * time out on each.
 */
const calmSessionMs = 6_000;
/**
 * Number of paths that the users change and watch. The paths are never deleted, so their versions only
 * increase.
 */
const watchedMax = 3;
/** Maximum number of ephemeral entries per incarnation. */
const ownedMax = 4;

type Watch = { readonly path: string; readonly version: number };

/** The results and notifications that the users of one incarnation have received. */
type Life = {
  /** The path prefix of its ephemeral entries. */
  readonly name: string;
  /** The watches that have not fired yet, by the index of the entry that set them. */
  readonly watches: Map<number, Watch>;
  readonly told: Set<number>;
  /** The log index of the last watch event. */
  lastFired: number;
  readonly owned: Set<string>;
  /** Whether the session owns an entry created after the faults ended, and so must not expire. */
  keepsAll: boolean;
};

/**
 * Simulates users of watches and ephemeral entries, and checks their guarantees. Each watch fires once, in
 * order, and before any result that shows the change. An ephemeral entry exists until its owner is notified
 * that the session expired, and is deleted soon afterwards.
 */
export class Owners {
  readonly #world: World;
  readonly #random: RandomState;
  readonly #lives = new Map<string, Life>();
  readonly #areMissed: boolean;
  #active = true;
  #isCalm = false;

  /**
   * `expectsExpiry` is true if leaders stay in office long enough for the sessions of crashed nodes to
   * expire.
   */
  constructor(world: World, random: RandomState, areMissed: boolean) {
    this.#world = world;
    this.#areMissed = areMissed;
    this.#random = random;
    world.onNotice = (node, notice) => this.#hear(node, notice);
    const users = nextInt(random, 1, usersMax);
    for (let user = 0; user < users; user += 1) this.#later();
  }

  stop(): void {
    this.#active = false;
  }

  /**
   * Runs the healed cluster for longer than a session timeout and checks that newly created entries survive.
   */
  watchCalm(): void {
    this.#isCalm = true;
    for (const node of this.#world.remaining)
      if (node.life !== null)
        this.#ask(node, entryOf(this.#lifeOf(node.life).name, calmSessionMs), () => undefined);
    this.#world.run(this.#world.scheduler.nowMs + 1.25 * calmSessionMs, Number.POSITIVE_INFINITY);
  }

  /**
   * Returns whether all listed ephemeral entries belong to running incarnations, meaning that the other
   * sessions have expired.
   */
  isSettled(paths: readonly string[]): boolean {
    if (!this.#areMissed) return true;
    const running = this.#world.nodes.flatMap(({ life }) => (life === null ? [] : [this.#lifeOf(life).name]));
    return paths.every((path) => running.some((name) => path.startsWith(name)));
  }

  #later(): void {
    this.#world.scheduler.schedule(around(this.#random, thinkMs), () => {
      if (!this.#active) return;
      const up = this.#world.nodes.filter((node) => node.up);
      if (up.length === 0) return this.#later();
      const node = pick(this.#random, up);
      this.#ask(node, this.#draw(node), () => this.#later());
    });
  }

  #draw(node: VirtualNode): Command {
    const path = `/watched/${nextInt(this.#random, 1, watchedMax)}`;
    const life = node.life === null ? null : this.#lifeOf(node.life);
    const sessionMs = nextInt(this.#random, 1_000, sessionMsMax);
    const own = life === null || life.owned.size === 0 ? null : pick(this.#random, [...life.owned]);
    switch (nextInt(this.#random, 0, 9)) {
      case 0:
      case 1:
      case 2:
        return { op: 'put', path, value: nextInt(this.#random, 0, 99) };
      case 3:
      case 4:
        return { op: 'watch', of: 'value', path, sessionMs };
      case 5:
        if (life === null || life.owned.size >= ownedMax) return { op: 'get', path };
        return entryOf(life.name, sessionMs);
      case 6:
      case 7:
        return { op: 'get', path: own ?? path };
      default:
        return { op: 'get', path };
    }
  }

  #ask(node: VirtualNode, command: Command, done: () => void): void {
    const asking = node.life;
    const wasCalm = this.#isCalm;
    // Read own entries through the log, because a deposed leader may not have them yet.
    const isOwn = command.path.startsWith('/owned/');
    const kind = command.op === 'get' && !isOwn ? 'read' : 'propose';
    node.request(kind, encodeOperation(command), simulatedRun, (answer) => {
      const result = answer.ok ? resultIn(answer.result) : null;
      if (asking !== null && node.life === asking && result?.ok)
        this.#take(node.id, this.#lifeOf(asking), result, wasCalm);
      done();
    });
  }

  #take(node: NodeId, life: Life, result: CommandResult & { readonly ok: true }, wasCalm: boolean): void {
    const { path } = result;
    if (result.op === 'create') {
      life.owned.add(path);
      life.keepsAll = wasCalm;
    } else if (result.op === 'watch' && result.of === 'value') {
      const { index, version } = result;
      // Every command sets the session timeout, so one issued during the faults may commit later and shorten
      // it.
      life.keepsAll &&= wasCalm;
      if (!life.told.has(index)) life.watches.set(index, { path, version });
    } else if (result.op === 'get' || result.op === 'put') {
      const { version } = result;
      const late = [...life.watches.values()].find((watch) => watch.path === path && watch.version < version);
      if (late !== undefined)
        this.#fell('event-first', node, `it received version ${version} of ${path} before its watch fired`);
      if (version === 0 && life.owned.has(path))
        this.#fell('owned-stays', node, `its entry ${path} was deleted without a notification`);
    }
  }

  #hear(node: VirtualNode, notice: Notice): void {
    if (node.life === null) return;
    const life = this.#lifeOf(node.life);
    if (notice.kind === 'session-expired') {
      if (life.keepsAll)
        this.#fell('session-lives', node.id, 'its session expired although there were no faults');
      life.watches.clear();
      life.owned.clear();
      return;
    }
    const { watch, index } = notice;
    if (life.told.has(watch)) this.#fell('event-once', node.id, `watch ${watch} fired twice`);
    if (index < life.lastFired || index <= watch)
      this.#fell('event-once', node.id, `watch ${watch} fired for entry ${index} after ${life.lastFired}`);
    life.told.add(watch);
    life.watches.delete(watch);
    life.lastFired = index;
  }

  #lifeOf(name: string): Life {
    const known = this.#lives.get(name);
    if (known !== undefined) return known;
    const life = {
      name: `/owned/${name}.`,
      watches: new Map(),
      told: new Set<number>(),
      lastFired: 0,
      owned: new Set<string>(),
      keepsAll: false,
    };
    this.#lives.set(name, life);
    return life;
  }

  #fell(rule: string, node: NodeId, why: string): void {
    this.#world.fell({ rule, node, why });
  }
}

function entryOf(name: string, sessionMs: number): Command {
  return { op: 'create', path: `${name}n`, value: 0, ephemeral: true, sequential: true, sessionMs };
}

/** Decodes a result, or returns null for invalid bytes, which only a Byzantine node sends. */
function resultIn(bytes: Uint8Array): CommandResult | null {
  try {
    return decodeResult(bytes);
  } catch (error) {
    if (error instanceof WireError || error instanceof CommandError) return null;
    throw error;
  }
}
