import { forgetOldest } from '@quorate/shared/core';

/** Maximum number of destinations in the routing table. */
const TARGETS_MAX = 256;
/** Maximum number of routes to one destination, each through a different neighbour. */
const WAYS_MAX = 4;
/** A route expires after being unused for this long. */
const FRESH_MS = 30_000;

type Ways = { neighbours: string[]; usedAtMs: number };

/**
 * A bounded routing table. For each unlinked peer it lists the neighbours through which that peer can be
 * reached, best first.
 */
export class Routes {
  readonly #ways = new Map<string, Ways>();

  /**
   * Returns the best currently linked neighbour for reaching `target`, or null if there is no valid route.
   */
  next(target: string, nowMs: number, isLinked: (neighbour: string) => boolean): string | null {
    const ways = this.#ways.get(target);
    if (ways === undefined) return null;
    ways.neighbours = ways.neighbours.filter(isLinked);
    const [first] = ways.neighbours;
    if (first !== undefined && nowMs - ways.usedAtMs < FRESH_MS) {
      ways.usedAtMs = nowMs;
      return first;
    }
    this.#ways.delete(target);
    return null;
  }

  /** Adds a route. It becomes the best route if it is the only one, and a fallback otherwise. */
  add(target: string, neighbour: string, nowMs: number): void {
    const ways = this.#fresh(target, nowMs);
    if (!ways.neighbours.includes(neighbour)) ways.neighbours.push(neighbour);
    if (ways.neighbours.length > WAYS_MAX) ways.neighbours.splice(1, 1);
  }

  /** Makes `neighbour` the best route, because a message from the target has just arrived through it. */
  prefer(target: string, neighbour: string, nowMs: number): void {
    const ways = this.#fresh(target, nowMs);
    ways.neighbours = [neighbour, ...ways.neighbours.filter((other) => other !== neighbour)].slice(
      0,
      WAYS_MAX,
    );
  }

  /**
   * Removes the best route after a signal sent along it went unanswered, so that later signals use a
   * fallback.
   */
  turn(target: string): void {
    const [first] = this.#ways.get(target)?.neighbours ?? [];
    if (first !== undefined) this.drop(target, first);
  }

  /** Removes the route to `target` through `neighbour`. */
  drop(target: string, neighbour: string): void {
    const ways = this.#ways.get(target);
    if (ways === undefined) return;
    ways.neighbours = ways.neighbours.filter((other) => other !== neighbour);
    if (ways.neighbours.length === 0) this.#ways.delete(target);
  }

  #fresh(target: string, nowMs: number): Ways {
    let ways = this.#ways.get(target);
    if (ways === undefined || nowMs - ways.usedAtMs >= FRESH_MS) ways = { neighbours: [], usedAtMs: nowMs };
    ways.usedAtMs = nowMs;
    this.#ways.delete(target);
    this.#ways.set(target, ways);
    forgetOldest(this.#ways, TARGETS_MAX);
    return ways;
  }
}
