import { setMaxListeners } from 'node:events';
import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import { nextInt, seedRandom } from '@quorate/protocols/core';
import { httpAttacks } from './http-attacks.js';
import { socketAttacks } from './socket-attacks.js';
import { stunAttack } from './stun-attack.js';
import type { FuzzTargetServer } from './target.js';
import { fetchText } from './transports.js';

const attacks = Object.entries({ ...httpAttacks, ...socketAttacks, STUN: stunAttack });

/** Number of attacks that run at the same time. */
const concurrency = 8;

/**
 * Time after which an attack closes its connections. It is needed because the server correctly ignores many
 * inputs without responding.
 */
const attackTimeoutMs = 1000;

const healthTimeoutMs = 60_000;

/**
 * After each attack, the fuzzer rests for this multiple of the server's latency, which leaves CPU time for
 * the tabs.
 */
const restFactor = 4;
const maxRestMs = 2000;

/**
 * Fuzzes a server over HTTP, WebSocket, long polling and STUN. Each round runs every kind of attack once.
 * The seed determines the inputs, but not how concurrent attacks interleave.
 */
export class ServerFuzzer {
  /** Attacks run, inputs sent and responses received, by kind. */
  readonly counts = new Map<string, number>();
  #next = 0;

  constructor(
    private readonly target: FuzzTargetServer,
    private readonly seed: number,
  ) {}

  get rounds(): number {
    return Math.floor(this.#next / attacks.length);
  }

  /** Attacks until `isDone` returns true or the server exits. */
  async run(isDone: () => boolean): Promise<void> {
    const work = async () => {
      while (this.target.isRunning && !isDone()) await this.#attack(this.#next++);
    };
    await Promise.all(Array.from({ length: concurrency }, work));
  }

  report(): string {
    const lines = [...this.counts]
      .sort(([a], [b]) => a.localeCompare(b))
      .map(([kind, count]) => `${String(count).padStart(9)}  ${kind}`);
    return [`Seed ${this.seed}, ${this.#next} attacks on ${this.target.url}:`, ...lines].join('\n');
  }

  async #attack(number: number): Promise<void> {
    const [name, attack] = attacks[number % attacks.length] ?? [];
    const { port, isSecure, stunPort, staticDir } = this.target;
    const random = seedRandom(this.seed, `attack ${number}`);
    const address = `${nextInt(random, 0, 255)}.${nextInt(random, 0, 255)}.${nextInt(random, 2, 254)}`;
    // Only Linux routes all of 127.0.0.0/8 to the loopback interface.
    const localAddress = process.platform === 'linux' ? `127.0.0.${nextInt(random, 2, 17)}` : '127.0.0.1';
    const controller = new AbortController();
    setMaxListeners(100, controller.signal);
    const route = { port, isSecure, localAddress, forwardedFor: `10.${address}`, signal: controller.signal };
    const count = (kind: string) => void this.counts.set(kind, (this.counts.get(kind) ?? 0) + 1);
    const timer = setTimeout(() => controller.abort(), attackTimeoutMs);
    try {
      count(`attack: ${name}`);
      await attack?.({ random, route, stunPort, staticDir, count });
    } finally {
      clearTimeout(timer);
      controller.abort();
    }
    // Waiting for the server to catch up keeps a slow machine from turning the run into a plain overload test.
    const startedAtMs = performance.now();
    const health = await fetchText({ ...route, signal: AbortSignal.timeout(healthTimeoutMs) }, '/healthz');
    if (health === undefined) count('failed health checks');
    const latencyMs = performance.now() - startedAtMs;
    count(`health checks ${latencyMs < 1000 ? 'within' : 'slower than'} 1 s`);
    await sleep(Math.min(restFactor * latencyMs, maxRestMs));
  }
}
