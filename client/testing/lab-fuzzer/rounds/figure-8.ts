import type { Figure8Facts } from '../../../src/course/raft/crash-raft/facts.js';
import { type Claims, defineModels, heal, nodeIsCutOff, nodeIsDown } from '../round-model.js';

const replicated: Claims<Figure8Facts> = ({ voter, oldTerm }, oracle) => ({
  'a majority stored pizza': oracle.hasStored(voter, 1, oldTerm),
});

const rivalSpread: Claims<Figure8Facts> = ({ node, rival, rivalTerm }, oracle) => ({
  'the rival was elected again': oracle
    .list('role', rival)
    .some(({ leader, epoch }) => leader === rival && epoch > rivalTerm),
  'tea reached the node': oracle.hasStored(node, 1, rivalTerm),
});

export const figure8 = defineModels<Figure8Facts>({
  'Play Figure 8': {
    goals: {
      replicate: { plan: ({ first }) => [heal, { press: 'timeOut', at: first }] },
      challenge: { claims: replicated, plan: ({ rival }) => [heal, { press: 'timeOut', at: rival }] },
    },
    remarks: { down: nodeIsDown, cut: nodeIsCutOff },
    verdicts: {
      overwritten: (facts, oracle) => ({ ...replicated(facts, oracle), ...rivalSpread(facts, oracle) }),
      rivalFirst: rivalSpread,
      rivalRepaired: ({ rival, oldTerm }, oracle) => ({
        'the rival stored pizza': oracle.hasStored(rival, 1, oldTerm),
      }),
      protected: ({ first, rivalTerm }, oracle) => ({
        'a follower stored a newer entry': oracle
          .list('state')
          .some(
            ({ node, observation }) =>
              node !== first && observation.logEpochs.some(([, epoch]) => epoch > rivalTerm),
          ),
      }),
    },
  },
});
