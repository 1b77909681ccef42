import type { MutantList } from '../mutant.js';
import { agreementMutants } from './agreement.js';
import { byzantineMutants } from './byzantine.js';
import { catchUpMutants } from './catch-up.js';
import { checkpointMutants } from './checkpoints.js';
import { pbftClientMutants } from './clients.js';
import { durabilityMutants } from './durability.js';
import { viewChangeMutants } from './views.js';

/**
 * The mutants of PBFT and of the runtime's defences against Byzantine nodes, each of which breaks one rule.
 */
export const pbftMutants: MutantList = {
  protocol: 'pbft',
  mutants: [
    ...agreementMutants,
    ...durabilityMutants,
    ...viewChangeMutants,
    ...catchUpMutants,
    ...checkpointMutants,
    ...pbftClientMutants,
    ...byzantineMutants,
  ],
};
