import { parseArgs } from 'node:util';

type Common = {
  readonly json: boolean;
  /** Sample counts and durations. */
  readonly size: BenchSampleSizes;
};

export type RaftOptions = Common & { readonly what: 'raft'; readonly tabs: number };

/**
 * Options of the benchmark that compares the protocols. `clusters` lists the cluster sizes to measure.
 * `isSecureOnly` measures only in a secure context instead of also on plain HTTP, which halves the running
 * time.
 */
export type ProtocolComparisonOptions = Common & {
  readonly what: 'protocols';
  readonly clusters: readonly number[];
  readonly isSecureOnly: boolean;
};

/** Options of the telemetry benchmark. `spectators` is the number of spectator tabs. */
export type TelemetryOptions = Common & {
  readonly what: 'telemetry';
  readonly tabs: number;
  readonly spectators: number;
};

export type CpuCostOptions = Common & { readonly what: 'cost'; readonly tabs: number };

export type RenderingOptions = Common & { readonly what: 'rendering' };

export type SystemComparisonOptions = Common & { readonly what: 'peers'; readonly tabs: number };

export type BenchOptions =
  | RaftOptions
  | ProtocolComparisonOptions
  | TelemetryOptions
  | CpuCostOptions
  | RenderingOptions
  | SystemComparisonOptions;

export type BenchSampleSizes = {
  readonly name: 'full' | 'quick';
  readonly warmUp: number;
  /**
   * Duration of the load before commits are measured. Each tab's process takes a few seconds to compile the
   * hot paths.
   */
  readonly warmUpMs: number;
  readonly roundTrips: number;
  readonly commits: number;
  readonly throughputMs: number;
  readonly throughputRepeats: number;
  readonly failovers: number;
  readonly meshes: number;
  /** Duration of each CPU cost measurement. */
  readonly costMs: number;
  readonly drawnFrames: number;
};

/** Thrown for invalid command-line arguments. The message describes the expected ones. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}

export const usage = `npm run bench -- raft [--tabs N] [--quick] [--json]

Measures a Raft cluster of N tabs (3 to 9, default 5) in Chromium, with baselines from the same run.
  --quick  take fewer samples
  --json   print the results as JSON

npm run bench -- protocols [--tabs N] [--secure] [--quick] [--json]

Compares Raft, Multi-Paxos, ZAB, PBFT and PBFT with tentative execution on N tabs (4 to 9, default 4 and then 7), on a
secure origin and on plain HTTP. Each protocol is measured against the raw round trip to its quorum.
  --secure  measure only the secure origin

npm run bench -- relay [--json]

Compares commits through the server's relay with commits over direct links.

npm run bench -- telemetry [--tabs N] [--spectators N] [--quick] [--json]

Measures how spectator tabs (default 20) affect a cluster's commit latency.

npm run bench -- cost [--tabs N] [--quick] [--json]

Measures the CPU time per thread of N tabs (3 to 9, default 5), with one or all of them visible, when idle and at
100 commands per second. Linux only.

npm run bench -- rendering [--quick] [--json]

Measures the main-thread time per frame of the cluster view, on a recorded trace of 30 gossip nodes.

npm run bench -- --peers [--tabs N] [--quick] [--json]

Compares Raft with etcd and ZAB with ZooKeeper: N tabs, one of them visible, against N processes (3 to 9, default 5).
Requires the Debian packages etcd-server and zookeeper; their services do not need to be running.

npm run bench -- detector [--help]: the failure detector, in virtual time
npm run bench -- detector-live [--help]: the failure detector, in real browsers
npm run bench -- seek [--help]: seeking within the last ten minutes of a run
npm run bench -- playground [--help]: going back, branching and reloading in the playground
npm run bench -- server-cluster [--help]: 200 rooms of 25 tabs on two servers with Redis, one of which is killed
npm run bench -- gossip [--help]: gossip broadcast with up to 10,000 nodes, in virtual time
npm run bench -- figure-16 [--help]: how long Raft has no leader after a crash, in virtual time`;

export const benchSizes: { readonly [name in BenchSampleSizes['name']]: Omit<BenchSampleSizes, 'name'> } = {
  full: {
    warmUp: 200,
    warmUpMs: 15_000,
    roundTrips: 1_000,
    commits: 1_000,
    throughputMs: 5_000,
    throughputRepeats: 3,
    failovers: 10,
    meshes: 3,
    costMs: 30_000,
    drawnFrames: 240,
  },
  quick: {
    warmUp: 50,
    warmUpMs: 6_000,
    roundTrips: 200,
    commits: 200,
    throughputMs: 2_000,
    throughputRepeats: 1,
    failovers: 3,
    meshes: 1,
    costMs: 10_000,
    drawnFrames: 120,
  },
};

/**
 * Parses the command line. Returns null if help was requested, and throws `UsageError` for invalid arguments.
 */
export function parseOptions(args: readonly string[]): BenchOptions | null {
  const { values, positionals } = parse(args);
  if (values.help) return null;
  const [what, ...others] = values.peers ? ['peers', ...positionals] : positionals;
  const name = values.quick ? 'quick' : 'full';
  const common = { json: values.json, size: { name, ...benchSizes[name] } } as const;
  if (others.length === 0) {
    if (what === 'raft' || what === 'cost' || what === 'peers')
      return { ...common, what, tabs: parseInteger('tabs', values.tabs ?? '5', 3, 9) };
    if (what === 'rendering') return { ...common, what };
    if (what === 'protocols') {
      // PBFT needs four replicas to tolerate a Byzantine one.
      const clusters = values.tabs === undefined ? [4, 7] : [parseInteger('tabs', values.tabs, 4, 9)];
      return { ...common, what, clusters, isSecureOnly: values.secure };
    }
    if (what === 'telemetry') {
      const tabs = parseInteger('tabs', values.tabs ?? '5', 3, 9);
      return { ...common, what, tabs, spectators: parseInteger('spectators', values.spectators, 1, 40) };
    }
  }
  throw new UsageError(
    `Specify a benchmark: raft, protocols, telemetry, cost, rendering, --peers, detector or gossip\n\n${usage}`,
  );
}

function parseInteger(name: string, given: string, min: number, max: number): number {
  const number = Number(given);
  if (!Number.isInteger(number) || number < min || number > max)
    throw new UsageError(`--${name} ${given}: expected ${min} to ${max}`);
  return number;
}

function parse(args: readonly string[]) {
  try {
    return parseArgs({
      args: [...args],
      allowPositionals: true,
      options: {
        json: { type: 'boolean', default: false },
        quick: { type: 'boolean', default: false },
        peers: { type: 'boolean', default: false },
        secure: { type: 'boolean', default: false },
        help: { type: 'boolean', short: 'h', default: false },
        tabs: { type: 'string' },
        spectators: { type: 'string', default: '20' },
      },
    });
  } catch (error) {
    throw new UsageError(`${error instanceof Error ? error.message : error}\n\n${usage}`);
  }
}
