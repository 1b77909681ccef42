import type { MutantList } from '../mutant.js';
import { agreement } from './agreement.js';
import { checkpoints } from './checkpoints.js';
import { clients } from './clients.js';
import { durability } from './durability.js';
import { lies } from './lies.js';
import { views } from './views.js';

/**
 * The mutants of PBFT and of the runtime's defences against Byzantine nodes, each of which breaks one rule.
 */
export const pbft: MutantList = {
  protocol: 'pbft',
  mutants: [...agreement, ...durability, ...views, ...checkpoints, ...clients, ...lies],
};
