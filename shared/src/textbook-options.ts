import type { AnyProtocol } from './core/index.js';
import type { multiPaxos } from './protocols/multi-paxos/index.js';
import type { pbft } from './protocols/pbft/index.js';
import type { raft } from './protocols/raft/index.js';
import type { zab } from './protocols/zab/index.js';

type Options = { readonly [option: string]: boolean | number };
type OptionsOf<Protocol extends AnyProtocol> = Partial<ReturnType<Protocol['parseOptions']>>;

const log = { implicitSessions: true, oneEntryPerCommand: true };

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
