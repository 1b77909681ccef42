import { type Command, InvalidArgumentError, Option } from 'commander';

/** The options that every benchmark has. `size` holds the sample counts and durations. */
type Options<Name> = { readonly what: Name; readonly json: boolean; readonly size: BenchSampleSizes };
type ClusterOptions<Name> = Options<Name> & { readonly tabs: number };

export type RaftOptions = ClusterOptions<'raft'>;
export type CpuCostOptions = ClusterOptions<'cost'>;
export type SystemComparisonOptions = ClusterOptions<'peers'>;
export type TelemetryOptions = ClusterOptions<'telemetry'> & { readonly spectators: number };
export type RenderingOptions = Options<'rendering'>;
export type PlaygroundOptions = Options<'playground'> & {
  readonly minutes: number;
  readonly samples: number;
};

/** `tabs` lists the cluster sizes to measure. `secure` skips plain HTTP, which halves the running time. */
export type ProtocolComparisonOptions = Options<'protocols'> & {
  readonly tabs: readonly number[];
  readonly secure: boolean;
};

const targetGroups = ['peers', 'pbft', 'idle', 'submit', 'phone', 'projector', 'lesson'] as const;
export type TargetGroup = (typeof targetGroups)[number];
export type TargetOptions = ClusterOptions<'targets'> & {
  readonly only: readonly TargetGroup[];
  readonly runs: number;
  readonly save: boolean;
};

export type BenchOptions =
  | TargetOptions
  | RaftOptions
  | CpuCostOptions
  | SystemComparisonOptions
  | TelemetryOptions
  | RenderingOptions
  | PlaygroundOptions
  | ProtocolComparisonOptions
  | (ClusterOptions<'server-cluster'> & { readonly rooms: number; readonly minutes: number })
  | (Options<'soak'> & { readonly minutes: number })
  | Options<'home' | 'relay' | 'seek' | 'detector-live'>;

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

/** Adds one subcommand per benchmark to `program`. Each passes its parsed options to `run`. */
export function addBenchCommands(program: Command, run: (options: BenchOptions) => Promise<void>): Command {
  const add = (what: BenchOptions['what'], description: string): Command =>
    program
      .command(what)
      .description(description)
      .option('--json', 'print the results as JSON', false)
      .action(({ quick, ...options }) => {
        const name = quick === true ? 'quick' : 'full';
        return run({ ...options, what, size: { name, ...benchSizes[name] } });
      });
  const addSampled = (what: BenchOptions['what'], description: string): Command =>
    add(what, description).option('--quick', 'take fewer samples');
  const addClustered = (what: BenchOptions['what'], description: string): Command =>
    addSampled(what, description).option('--tabs <n>', 'number of nodes', integerFrom(3, 9), 5);

  addSampled('targets', 'Prints the table of performance targets. The group peers needs etcd and ZooKeeper.')
    .addOption(
      new Option('--only <groups...>', 'the rows to measure').choices(targetGroups).default(targetGroups),
    )
    .option('--tabs <n>', 'number of tabs in the group lesson', integerFrom(6, 256), 60)
    .option('--save', 'save the results in docs/results.json', false)
    .option('--runs <n>', 'number of alternating runs', integerFrom(1, 100), 5);
  addClustered('raft', 'Measures the commit latency, throughput and failover time of Raft.');
  addSampled(
    'protocols',
    'Compares Raft, Multi-Paxos, ZAB and PBFT with the raw round trip to their quorums.',
  )
    // PBFT needs four replicas to tolerate a Byzantine one.
    .option('--tabs <n>', 'number of nodes', (text) => [integerFrom(4, 9)(text)], [4, 7])
    .option('--secure', 'measure only a secure origin, and not plain HTTP', false);
  addClustered(
    'peers',
    'Compares Raft with etcd, and ZAB with ZooKeeper. Needs the Debian packages etcd-server and zookeeper.',
  );
  addClustered('telemetry', "Measures how spectator tabs affect a cluster's commit latency.").option(
    '--spectators <n>',
    'number of spectator tabs',
    integerFrom(1, 40),
    20,
  );
  addClustered('cost', 'Measures CPU time per thread, when idle and at 100 commands per second. Linux only.');
  addSampled(
    'rendering',
    'Measures the main-thread time per frame of the cluster view, for 30 gossip nodes.',
  );
  addSampled(
    'detector-live',
    'Measures how fast and how accurately five tabs detect a closed, killed or frozen tab.',
  );
  add('relay', "Compares commits through the server's relay with commits over direct links.");
  add('home', "Measures how soon the home page's cluster moves, on a connection of 10 Mbit/s.");
  add('seek', 'Measures seeking to earlier times in a run of ten minutes.');
  add('soak', 'Samples the memory and disk use of five tabs under a steady load.').option(
    '--minutes <n>',
    'duration of the run',
    integerFrom(1, 600),
    20,
  );
  add('playground', 'Measures going back, branching and reloading in the playground.')
    .option('--minutes <n>', 'duration of the run, in virtual time', integerFrom(1, 600), 10)
    .option('--samples <n>', 'number of earlier times', integerFrom(1, 1_000), 10);
  add(
    'server-cluster',
    'Load-tests two servers and kills one of them. Needs the Debian packages redis-server and haproxy.',
  )
    .option('--rooms <n>', 'number of rooms', integerFrom(1, 1_000), 200)
    .option('--tabs <n>', 'tabs per room', integerFrom(2, 100), 25)
    .option('--minutes <n>', 'duration of the test', integerFrom(1, 600), 10);
  return program;
}

function integerFrom(min: number, max: number): (text: string) => number {
  return (text) => {
    if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
    throw new InvalidArgumentError(`Expected an integer from ${min} to ${max}.`);
  };
}
