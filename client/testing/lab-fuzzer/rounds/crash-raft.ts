import { getEpochAtIndex } from '@quorate/protocols/core';
import { without } from '../../../src/activities/stage/nodes.js';
import type { Figure8Facts } from '../../../src/course/raft/crash-raft/figure-8.js';
import type { RaftFacts } from '../../../src/course/raft/crash-raft/lab.js';
import type { Oracle } from '../oracle.js';
import { type Claims, defineModels, heal, nodeIsCutOff, nodeIsDown, pickOther } from '../round-model.js';

type RaftClaims = Claims<RaftFacts>;

function countApplied(oracle: Oracle, timeMs: number): number {
  return Math.max(0, ...oracle.list('applied').flatMap(({ last, atMs }) => (atMs <= timeMs ? last : [])));
}

const followerDown: RaftClaims = (facts, oracle) => ({
  ...nodeIsDown(facts, oracle),
  'the leader is sending': oracle.leader === facts.leader && oracle.isResponding(facts.leader),
});
const followerRemarks = { followerDown, followerCut: nodeIsCutOff };

const wonTerm: RaftClaims = ({ leader, term }, oracle) => ({
  'the leader won the term': oracle.findElection(leader, term) !== undefined,
});

const committedWithoutMinority: RaftClaims = ({ leader, command, down, count, tolerated }, oracle) => ({
  'the numbers are those of the voters': down.length === tolerated && oracle.servers.length === count,
  'the leader committed without them': oracle
    .listCommitted(leader)
    .some(
      ({ text, atMs }) =>
        text === command && without(down, ...oracle.listSeparated(leader, atMs)).length === 0,
    ),
});

const hadNoQuorum: RaftClaims = ({ node }, oracle) => ({
  'a request waited for a quorum': oracle.hasSubmittedWithoutQuorum(node),
});

const storedCommand: RaftClaims = ({ node, command, index, oldTerm }, oracle) => ({
  'the node stored the command': oracle
    .listStored(node)
    .some((entry) => entry.index === index && entry.epoch === oldTerm && entry.text === command),
});

const everyNodeCrashed: RaftClaims = (_, oracle) => ({
  'every node crashed after the commit': oracle.servers.every((node) =>
    oracle.hasCrashed(node, oracle.listCommitted()[0]?.atMs),
  ),
});

export const crashRaft = defineModels<RaftFacts>({
  'Run Raft by hand': {
    verdicts: {
      committed: (_, oracle) => ({
        'a leader was elected': oracle.list('role').some(({ node, leader }) => node === leader),
      }),
    },
  },
  'Force an election': {
    goals: {
      elect: { plan: ({ oldLeader }) => [{ down: [oldLeader] }] },
      commit: { claims: wonTerm, plan: (_, oracle) => [heal, { submit: 'tea', at: pickOther(oracle) }] },
    },
    remarks: followerRemarks,
    verdicts: {
      elected: (facts, oracle) => {
        const committed = oracle.listCommitted();
        return {
          ...wonTerm(facts, oracle),
          'the leader is new': facts.leader !== facts.oldLeader,
          'the command committed after pizza': committed.some(
            (later) =>
              later.text === facts.command &&
              committed.some(
                ({ node, text, index }) => node === later.node && text === facts.pizza && index < later.index,
              ),
          ),
        };
      },
    },
  },
  'Find the limit': {
    goals: {
      survive: {
        plan: ({ majority }, oracle) => [
          { down: oracle.servers.slice(majority) },
          { submit: 'pizza', at: pickOther(oracle) },
        ],
      },
      stall: {
        claims: committedWithoutMinority,
        plan: (facts, oracle) => {
          const down = [...facts.down, facts.leader];
          return [{ down }, { submit: 'tea', at: pickOther(oracle, ...down) }];
        },
      },
      recover: {
        claims: hadNoQuorum,
        plan: ({ node }) => [heal, { waitMs: 10_000 }, { submit: 'tea', at: node }],
      },
    },
    remarks: {
      tooFew: ({ command, tolerated }, oracle) => ({
        'the command committed': oracle.listCommitted().some(({ text }) => text === command),
        'more nodes can crash': oracle.servers.filter((node) => oracle.isDown(node)).length < tolerated,
      }),
    },
    verdicts: {
      reconfigured: ({ count }, oracle) => ({
        'the voters changed': oracle
          .list('state')
          .some(({ observation }) => (observation.voters?.length ?? count) !== count),
      }),
      found: (facts, oracle) => ({
        ...committedWithoutMinority(facts, oracle),
        ...hadNoQuorum(facts, oracle),
        'a command committed after that request': oracle
          .list('submitted', facts.node)
          .some(({ atMs }) => countApplied(oracle, oracle.nowMs) > countApplied(oracle, atMs)),
        'its side was a minority': facts.reached < facts.majority,
      }),
    },
  },
  'Two leaders': {
    goals: {
      split: { plan: (_, { leader }) => [{ cut: leader === undefined ? [] : [leader] }] },
      conflict: {
        plan: (_, oracle) => {
          const isStale = (node: string) =>
            oracle.isIsolated(node) && oracle.list('role', node).at(-1)?.leader === node;
          const leader = oracle.servers.find(isStale) ?? oracle.leader;
          if (leader === undefined) return [heal];
          return [
            { cut: [leader] },
            { submit: 'tea', at: leader },
            { submit: 'pizza', at: pickOther(oracle, leader) },
          ];
        },
      },
      heal: {
        claims: (facts, oracle) => ({
          ...storedCommand(facts, oracle),
          'the index has another entry': oracle
            .list('state')
            .some(({ observation }) => getEpochAtIndex(observation, facts.index) > facts.oldTerm),
        }),
        plan: () => [heal],
      },
    },
    remarks: {
      ...followerRemarks,
      crashed: nodeIsDown,
      healed: (_, oracle) => ({
        'no node is cut off': !oracle.servers.some((node) => oracle.isIsolated(node)),
      }),
    },
    verdicts: {
      overwritten: (facts, oracle) => ({
        ...storedCommand(facts, oracle),
        'it never committed there': !oracle
          .listCommitted()
          .some(({ index, epoch }) => index === facts.index && epoch === facts.oldTerm),
        'it was overwritten': oracle
          .list('state', facts.node)
          .some(({ observation }) => getEpochAtIndex(observation, facts.index) > facts.oldTerm),
      }),
    },
  },
  'Crash every node': {
    goals: {
      closeAll: {
        claims: ({ pizza }, oracle) => ({
          'pizza is committed': oracle.listCommitted().some(({ text }) => text === pizza),
        }),
        plan: (_, { servers }) => [{ down: servers }, heal],
      },
      recover: { claims: everyNodeCrashed, plan: () => [heal] },
    },
    remarks: {
      held: ({ down }, oracle) => ({
        'these nodes have crashed': down.every((node) =>
          oracle.hasCrashed(node, oracle.listCommitted()[0]?.atMs),
        ),
      }),
    },
    verdicts: {
      survived: (facts, oracle) => ({
        ...everyNodeCrashed(facts, oracle),
        ...wonTerm(facts, oracle),
        'pizza was applied again': oracle.servers.some(
          (node) => oracle.list('delivery', node).filter(({ preview }) => preview === facts.pizza).length > 1,
        ),
      }),
    },
  },
});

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
