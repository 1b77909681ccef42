import type { MutantList } from '../mutant.js';
import { agreementMutants, pbftClientMutants } from './agreement.js';
import { byzantineMutants } from './byzantine.js';
import { catchUpMutants, checkpointMutants } from './checkpoints.js';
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
