import type { AnyProtocol } from './core/index.js';
import type { multiPaxos } from './protocols/multi-paxos/index.js';
import type { pbft } from './protocols/pbft/index.js';
import type { raft } from './protocols/raft/index.js';
import type { zab } from './protocols/zab/index.js';

type Options = { readonly [option: string]: boolean | number };
type OptionsOf<Protocol extends AnyProtocol> = Partial<ReturnType<Protocol['parseOptions']>>;

const log = { oneEntryPerCommand: true };

const textbookOptions = new Map<string, Options>(
  Object.entries({
    raft: {
      ...log,
      preVote: false,
      checkQuorum: false,
      leaderNoOp: false,
      noOpIfUncommitted: true,
    } satisfies OptionsOf<typeof raft>,
    'multi-paxos': log satisfies OptionsOf<typeof multiPaxos>,
    zab: log satisfies OptionsOf<typeof zab>,
    pbft: { ...log, requestsPerBatchMax: 1 } satisfies OptionsOf<typeof pbft>,
  }),
);

/**
 * Returns the options of every run that is started from a screen. With them, one command is one log entry, the
 * first is at index 1, and an idle cluster appends nothing. See "Options for teaching" in `protocols/README.md`.
 */
export function getTextbookOptions(protocol: string): Options {
  return textbookOptions.get(protocol) ?? {};
}

/** A command takes four or five messages of 25 ms in slow motion, so an earlier retry would be needless. */
const shortWaits = { fastElections: true, retryMinMs: 150, retryMaxMs: 300 };

const freeClusterOptions = new Map<string, Options>(
  Object.entries({
    raft: shortWaits satisfies OptionsOf<typeof raft>,
    // No election can start before the lease has expired, which lasts for the minimum election timeout.
    'multi-paxos': {
      ...shortWaits,
      electionTimeoutMinMs: 100,
      // A lease must outlast a heartbeat interval and a round trip.
      clockDriftPercent: 5,
      heartbeatMs: 36,
    } satisfies OptionsOf<typeof multiPaxos>,
    // A tick outlasts a round trip, so that discovery repeats no message.
    zab: { ...shortWaits, tickMs: 60, syncLimit: 4 } satisfies OptionsOf<typeof zab>,
    pbft: { fastViewChanges: true, retryMinMs: 200, viewTimeoutMs: 400 } satisfies OptionsOf<typeof pbft>,
  }),
);

/** Returns the textbook options with short waits, for a run that no lesson or lab directs. */
export function getFreeClusterOptions(protocol: string): Options {
  return { ...getTextbookOptions(protocol), ...freeClusterOptions.get(protocol) };
}
