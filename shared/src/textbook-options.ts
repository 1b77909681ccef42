import type { MultiPaxosOptions } from './protocols/multi-paxos/options.js';
import type { PbftOptions } from './protocols/pbft/options.js';
import type { RaftOptions } from './protocols/raft/options.js';
import type { ZabOptions } from './protocols/zab/options.js';

type Options = { readonly [option: string]: boolean | number };

const log = { implicitSessions: true, oneEntryPerCommand: true };

const textbookOptions = new Map<string, Options>(
  Object.entries({
    raft: {
      ...log,
      preVote: false,
      checkQuorum: false,
      leaderNoOp: false,
      noOpIfUncommitted: true,
    } satisfies Partial<RaftOptions>,
    'multi-paxos': log satisfies Partial<MultiPaxosOptions>,
    zab: log satisfies Partial<ZabOptions>,
    pbft: { ...log, requestsPerBatchMax: 1 } satisfies Partial<PbftOptions>,
  }),
);

/**
 * Returns the options of every run that is started from a screen. With them, one command is one log entry, the
 * first is at index 1, and an idle cluster appends nothing. See "Options for teaching" in `protocols/README.md`.
 */
export function getTextbookOptions(protocol: string): Options {
  return textbookOptions.get(protocol) ?? {};
}
