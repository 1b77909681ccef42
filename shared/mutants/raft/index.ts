import type { MutantList } from '../mutant.js';
import { belongings } from './belongings.js';
import { clients } from './clients.js';
import { commitment } from './commitment.js';
import { elections } from './elections.js';
import { host } from './host.js';
import { membership } from './membership.js';
import { replication } from './replication.js';
import { snapshots } from './snapshots.js';

/** The mutants of Raft and of the runtime under Raft, each of which breaks one rule. */
export const raft: MutantList = {
  protocol: 'raft',
  mutants: [
    ...elections,
    ...replication,
    ...commitment,
    ...snapshots,
    ...clients,
    ...belongings,
    ...membership,
    ...host,
  ],
};
