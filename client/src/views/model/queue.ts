import { type ReadonlySignal, type Signal, signal } from '@preact/signals';
import { queueEntryPrefix } from '@quorate/shared/store';
import type { QuorateApi, TabInfo, WatchEvent } from '../../api/types.js';

/** Somebody's place in a queue. `number` rises with each that joins, also when all before have gone. `owner` is the node id that the store has recorded. */
export type Place = { readonly path: string; readonly number: number; readonly owner: string };

/** A place that is gone, and the run that it was in. */
export type LostPlace = { readonly number: number; readonly run: string | null };

/** How long a closed tab keeps its place before servers miss it, in ms that people wait; the store counts in lab time, and not in less than it can tell apart. */
const awayMs = 5_000;
const sessionMsMin = 250;

/**
 * A queue in the room's store, as ZooKeeper's recipes have it: an ephemeral, sequential entry for each who joins, which goes when its tab
 * does. Who joins or follows is told of each change from then on.
 */
export class Queue {
  /** Everybody's places as this tab last heard, the first first; null before it has joined or follows. */
  readonly places: ReadonlySignal<readonly Place[] | null>;
  /** This tab's own place, as it believes: who slept long believes so until it hears. */
  readonly own: ReadonlySignal<Place | null>;
  /** What this tab has lost since it was away; null once it has joined again. */
  readonly lost: ReadonlySignal<LostPlace | null>;
  readonly #places: Signal<readonly Place[] | null> = signal(null);
  readonly #own: Signal<Place | null> = signal(null);
  readonly #lost: Signal<LostPlace | null> = signal(null);
  readonly #quorate: Pick<QuorateApi, 'submit' | 'watch' | 'status'>;
  readonly #parent: string;
  /** The owner of each entry, by path. */
  readonly #owners = new Map<string, string>();
  /** In which it has joined. */
  #run: string | null = null;
  #isJoining = false;
  /** Path of the last place that this tab gave up deliberately. */
  #released: string | null = null;
  /** A watch is set and has not fired, or is being set. */
  #isFollowing = false;
  /** Watches of before are heeded no more. */
  #watch = 0;

  constructor(quorate: Pick<QuorateApi, 'submit' | 'watch' | 'status'>, parent: string) {
    this.#quorate = quorate;
    this.#parent = parent;
    this.places = this.#places;
    this.own = this.#own;
    this.lost = this.#lost;
  }

  /** Once at a time: in slow motion it takes a while. */
  async join(self: Pick<TabInfo, 'id' | 'name'>): Promise<void> {
    if (this.#isJoining || this.#own.value !== null) return;
    this.#isJoining = true;
    this.#run = this.#quorate.status().run;
    try {
      const given = { value: self.name, sequential: true, ephemeral: true, sessionMs: this.#sessionMs() };
      const joined = await this.#quorate.submit({
        op: 'create',
        path: queueEntryPrefix(this.#parent),
        ...given,
      });
      if (!joined.ok) return;
      this.#owners.set(joined.path, self.id);
      this.#lost.value = null;
      this.#own.value = { path: joined.path, number: numberOf(joined.path), owner: self.id };
    } finally {
      this.#isJoining = false;
    }
    await this.follow();
  }

  /** Hears of all places, with one of its own or without. Each who does costs the log an entry at every change. */
  async follow(): Promise<void> {
    if (this.#isFollowing) return;
    try {
      await this.#read();
    } catch (error) {
      // Who asks again shall be heard.
      this.#isFollowing = false;
      throw error;
    }
  }

  async leave(): Promise<void> {
    const own = this.#own.value;
    if (own === null) return;
    this.#released = own.path;
    await this.#quorate.submit({ op: 'delete', path: own.path });
  }

  /** At another pace the same lab time is another time for people: the store is told the new one. */
  async changePace(): Promise<void> {
    if (this.#isFollowing) await this.#read();
  }

  /** Each watch fires once: what is there is read by the next one. */
  async #read(): Promise<void> {
    this.#isFollowing = true;
    this.#watch += 1;
    const watch = this.#watch;
    const told = ({ index }: WatchEvent): void => {
      // Away for too long: all places of this tab are gone, and whoever comes next has a higher number.
      if (index === null) this.#forget();
      else if (watch === this.#watch) this.#read().catch(() => this.#forget());
    };
    // Nobody waits for who has no place: the store's own time will do, and the log has fewer renewals.
    const session = this.#own.value === null ? {} : { sessionMs: this.#sessionMs() };
    const found = await this.#quorate.watch(this.#parent, told, { of: 'children', ...session });
    if (!found.ok || !('paths' in found)) return;
    const { paths } = found;
    for (const path of paths) if (!this.#owners.has(path)) this.#owners.set(path, await this.#ownerOf(path));
    // Another one has been told more meanwhile.
    if (watch !== this.#watch) return;
    for (const path of this.#owners.keys()) if (!paths.includes(path)) this.#owners.delete(path);
    this.#places.value = paths.map((path) => ({
      path,
      number: numberOf(path),
      owner: this.#owners.get(path) ?? '',
    }));
    const own = this.#own.value;
    // What was read before it joined says nothing of its place.
    const isNewer = own !== null && 'index' in found && found.index > own.number;
    if (!isNewer || paths.includes(own.path)) return;
    // This read can show that the place has expired before the notice of the session's expiry arrives.
    if (own.path !== this.#released) this.#lost.value = { number: own.number, run: this.#run };
    this.#own.value = null;
  }

  #sessionMs(): number {
    return Math.max(sessionMsMin, Math.round(awayMs * this.#quorate.status().pace));
  }

  async #ownerOf(path: string): Promise<string> {
    const found = await this.#quorate.submit({ op: 'get', path });
    return found.ok && found.op === 'get' ? (found.owner?.client ?? '') : '';
  }

  #forget(): void {
    this.#isFollowing = false;
    this.#watch += 1;
    const own = this.#own.value;
    if (own !== null) this.#lost.value = { number: own.number, run: this.#run };
    this.#own.value = null;
    this.#places.value = null;
    this.#owners.clear();
  }
}

function numberOf(path: string): number {
  return Number(path.slice(path.lastIndexOf('-') + 1));
}
