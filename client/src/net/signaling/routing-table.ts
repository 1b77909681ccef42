import { evictOldest } from '@quorate/protocols/core';

/** Maximum number of destinations in the routing table. */
const MAX_TARGETS = 256;
/** Maximum number of routes to one destination, each through a different neighbour. */
const MAX_ROUTES_PER_TARGET = 4;
/** A route expires after being unused for this long. */
const ROUTE_TTL_MS = 30_000;

type RouteEntry = { neighbours: string[]; usedAtMs: number };

/**
 * A bounded routing table. For each unlinked peer it lists the neighbours through which that peer can be
 * reached, best first.
 */
export class RoutingTable {
  readonly #entries = new Map<string, RouteEntry>();

  /**
   * Returns the best currently linked neighbour for reaching `target`, or null if there is no valid route.
   */
  nextHop(target: string, nowMs: number, isLinked: (neighbour: string) => boolean): string | null {
    const entry = this.#entries.get(target);
    if (entry === undefined) return null;
    entry.neighbours = entry.neighbours.filter(isLinked);
    const [first] = entry.neighbours;
    if (first !== undefined && nowMs - entry.usedAtMs < ROUTE_TTL_MS) {
      entry.usedAtMs = nowMs;
      return first;
    }
    this.#entries.delete(target);
    return null;
  }

  /** Adds a route. It becomes the best route if it is the only one, and a fallback otherwise. */
  add(target: string, neighbour: string, nowMs: number): void {
    const entry = this.#touch(target, nowMs);
    if (!entry.neighbours.includes(neighbour)) entry.neighbours.push(neighbour);
    if (entry.neighbours.length > MAX_ROUTES_PER_TARGET) entry.neighbours.splice(1, 1);
  }

  /** Makes `neighbour` the best route, because a message from the target has just arrived through it. */
  prefer(target: string, neighbour: string, nowMs: number): void {
    const entry = this.#touch(target, nowMs);
    entry.neighbours = [neighbour, ...entry.neighbours.filter((other) => other !== neighbour)].slice(
      0,
      MAX_ROUTES_PER_TARGET,
    );
  }

  /**
   * Removes the best route after a signal sent along it went unanswered, so that later signals use a
   * fallback.
   */
  dropBest(target: string): void {
    const [first] = this.#entries.get(target)?.neighbours ?? [];
    if (first !== undefined) this.drop(target, first);
  }

  /** Removes the route to `target` through `neighbour`. */
  drop(target: string, neighbour: string): void {
    const entry = this.#entries.get(target);
    if (entry === undefined) return;
    entry.neighbours = entry.neighbours.filter((other) => other !== neighbour);
    if (entry.neighbours.length === 0) this.#entries.delete(target);
  }

  #touch(target: string, nowMs: number): RouteEntry {
    let entry = this.#entries.get(target);
    if (entry === undefined || nowMs - entry.usedAtMs >= ROUTE_TTL_MS)
      entry = { neighbours: [], usedAtMs: nowMs };
    entry.usedAtMs = nowMs;
    this.#entries.delete(target);
    this.#entries.set(target, entry);
    evictOldest(this.#entries, MAX_TARGETS);
    return entry;
  }
}
