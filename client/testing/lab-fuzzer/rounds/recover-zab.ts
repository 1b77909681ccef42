import type { ZabFacts } from '../../../src/course/zab/recover-zab/lab.js';
import type { Oracle } from '../oracle.js';
import { type Claims, defineModels, heal, nodeIsCutOff, nodeIsDown, pickOther } from '../round-model.js';

type ZabClaims = Claims<ZabFacts>;

function listCommits({ index, oldEpoch }: ZabFacts, oracle: Oracle) {
  return oracle.listCommitted().filter((entry) => entry.index === index && entry.epoch === oldEpoch);
}

function listWrites(oracle: Oracle, node: string, path: string, value: string) {
  return oracle
    .listCommitted()
    .filter(({ author, text }) => author === node && text === `put ${path} ${value}`);
}

const startedEpoch: ZabClaims = ({ leader, epoch, oldEpoch }, oracle) => ({
  'the leader started a new epoch': epoch > oldEpoch && oracle.findElection(leader, epoch) !== undefined,
});

const discarded: ZabClaims = (facts, oracle) => ({
  ...startedEpoch(facts, oracle),
  'the proposal was never committed': listCommits(facts, oracle).length === 0,
});

const oldLeaderIsCutOff: ZabClaims = ({ oldLeader }, oracle) => nodeIsCutOff({ node: oldLeader }, oracle);
const remarks = { leaderCut: oldLeaderIsCutOff, stillCut: oldLeaderIsCutOff, followerDown: nodeIsDown };
const crash = { plan: ({ oldLeader }: ZabFacts) => [{ down: [oldLeader] }] };

const verdicts: { readonly [verdict: string]: ZabClaims } = {
  discarded,
  survived: (facts, oracle) => ({
    ...startedEpoch(facts, oracle),
    'it committed the proposal': listCommits(facts, oracle).some(({ node }) => node === facts.leader),
  }),
  committedEarly: ({ oldLeader, oldEpoch, index }, oracle) => ({
    'the old leader committed it': oracle
      .list('state', oldLeader)
      .some(({ observation }) => observation.epoch === oldEpoch && observation.commitIndex >= index),
  }),
  truncated: (facts, oracle) => ({
    ...discarded(facts, oracle),
    'the old leader received TRUNC': oracle
      .list('delivered', facts.oldLeader)
      .some(({ info }) => /trunc/i.test(JSON.stringify(info))),
  }),
};

export const recoverZab = defineModels<ZabFacts>({
  'Order two writes': {
    goals: {
      write: { plan: (_, oracle) => [heal, { submit: 'pizza', at: pickOther(oracle) }] },
      overwrite: { plan: ({ first }, oracle) => [heal, { submit: 'soup', at: pickOther(oracle, first) }] },
    },
    remarks: {
      sameNode: ({ first, index }, oracle) => ({
        'the node wrote again': oracle
          .listCommitted()
          .some((entry) => entry.author === first && entry.index > index),
      }),
    },
    verdicts: {
      ordered: ({ first, firstValue, node, value, path }, oracle) => ({
        'the writes committed in that order': listWrites(oracle, first, path, firstValue).some((earlier) =>
          listWrites(oracle, node, path, value).some(({ index }) => index > earlier.index),
        ),
      }),
    },
  },
  'Interrupt a write': {
    goals: { copy: { plan: () => [heal, { press: 'receive' }] }, crash, recover: crash },
    remarks: { ...remarks, unacknowledged: () => ({}) },
    verdicts,
  },
  'Bring back the old leader': {
    goals: { crash, recover: crash, rejoin: { claims: discarded, plan: () => [heal] } },
    remarks,
    verdicts,
  },
  'Run discovery by hand': {
    verdicts: {
      discovered: (_, oracle) => ({
        'a history included tea': oracle.listStored().some(({ text }) => text.includes('tea')),
      }),
    },
  },
});
