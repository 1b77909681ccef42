import type { PaxosFacts } from '../../../src/course/multi-paxos/agree-with-paxos/facts.js';
import { getPaxosNodeState } from '../../../src/protocols/paxos/ballots.js';
import type { Oracle } from '../oracle.js';
import {
  type Claims,
  defineModels,
  heal,
  type Move,
  nodeIsCutOff,
  nodeIsDown,
  pickOther,
} from '../round-model.js';

type PaxosClaims = Claims<PaxosFacts>;

function listAccepted(oracle: Oracle, value: string) {
  return oracle.list('state').flatMap(({ node, observation }) => {
    const { accepted } = getPaxosNodeState(observation);
    return accepted?.value.text === value ? { node, ballot: accepted.ballot } : [];
  });
}

function checkChosen(oracle: Oracle, value: string) {
  const accepted = listAccepted(oracle, value);
  const countAcceptors = (ballot: number) =>
    new Set(accepted.flatMap((each) => (each.ballot === ballot ? each.node : []))).size;
  return {
    'a majority accepted the value': accepted.some(
      ({ ballot }) => 2 * countAcceptors(ballot) > oracle.servers.length,
    ),
  };
}

function findWanted(oracle: Oracle, node: string) {
  return oracle.list('state', node).at(-1)?.observation.detail['wanted'];
}

function findWrite({ value, index }: PaxosFacts, oracle: Oracle) {
  const writes = oracle
    .listCommitted()
    .filter((entry) => entry.index === index && entry.text === `put /lunch ${value}`);
  return writes.sort((a, b) => a.atMs - b.atMs)[0];
}

const chosen: PaxosClaims = ({ value }, oracle) => checkChosen(oracle, value);

const outbid: PaxosClaims = ({ first, firstBallot, rival, rivalBallot }, oracle) => ({
  'the rival outbid the first proposer':
    rivalBallot > firstBallot &&
    Boolean(oracle.findElection(first, firstBallot) && oracle.findElection(rival, rivalBallot)),
});

const adopted: PaxosClaims = ({ node, ballot, value, pizza }, oracle) => ({
  'the node wanted the value': oracle
    .list('state', node)
    .some(({ observation }) => observation.detail['wanted'] === value),
  'it won phase 1': oracle.findElection(node, ballot) !== undefined,
  'it proposed pizza': listAccepted(oracle, pizza).some((each) => each.ballot === ballot),
});

function sendBothPhases({ first: at }: PaxosFacts, oracle: Oracle): readonly Move[] {
  const proposal = findWanted(oracle, at) === undefined ? [{ submit: 'pizza', at }] : [];
  return [heal, ...proposal, { press: 'sendAccept', at }, { waitMs: 2_000 }, { press: 'sendPrepare', at }];
}

export const agreeWithPaxos = defineModels<PaxosFacts>({
  'Choose a value': {
    goals: { propose: { plan: (_, oracle) => [heal, { submit: 'pizza', at: pickOther(oracle) }] } },
    remarks: { cut: nodeIsCutOff },
    verdicts: { chosen },
  },
  'Run Paxos by hand': { verdicts: { adopted: (_, oracle) => checkChosen(oracle, 'pizza') } },
  'Outbid a proposer': {
    goals: {
      propose: { plan: (_, oracle) => [heal, { submit: 'pizza', at: pickOther(oracle) }] },
      outbid: { plan: ({ first }, oracle) => [heal, { submit: 'tea', at: pickOther(oracle, first) }] },
      retake: { claims: outbid, plan: sendBothPhases },
      choose: {
        plan: (facts, oracle) => [
          ...sendBothPhases(facts, oracle),
          { press: 'sendAccept' },
          { press: 'sendAccept' },
        ],
      },
    },
    remarks: {
      cut: nodeIsCutOff,
      down: nodeIsDown,
      delayed: ({ node }, oracle) => ({
        'the node is in phase 2': oracle.list('state', node).at(-1)?.observation.role === 'proposing',
      }),
      restarted: ({ node }, oracle) => ({
        'the node restarted': oracle.list('started', node).length > 1,
        'it is not proposing': findWanted(oracle, node) === undefined,
      }),
    },
    verdicts: {
      chosenEarly: chosen,
      chosen: (facts, oracle) => ({
        ...chosen(facts, oracle),
        ...outbid(facts, oracle),
        'the first proposer came back': oracle.findElection(facts.first, facts.ballot) !== undefined,
      }),
    },
  },
  'Attack a chosen value': {
    goals: {
      crash: {
        claims: ({ pizza }, oracle) => checkChosen(oracle, pizza),
        plan: ({ first }) => [{ down: [first] }],
      },
      challenge: {
        plan: ({ first }) => [heal, { submit: 'tea', at: first }, { waitMs: 20_000 }, { down: [first] }],
      },
    },
    remarks: {
      cut: nodeIsCutOff,
      adopted,
      sameValue: ({ pizza }, oracle) => ({
        'a node wants pizza': oracle.servers.some((node) => findWanted(oracle, node) === pizza),
      }),
    },
    verdicts: {
      unchanged: adopted,
      learned: chosen,
      misled: (_, oracle) => ({
        'a node was Byzantine': oracle.list('byzantine').some(({ isActive }) => isActive),
      }),
    },
  },
  'Attack a lease': {
    goals: {
      slow: { plan: () => [heal, { press: 'slow' }] },
      isolate: { plan: ({ leader }) => [{ cut: [leader], slowed: leader }] },
      write: {
        plan: ({ leader }, oracle) => [
          { cut: [leader], slowed: leader },
          { submit: 'rice', at: pickOther(oracle, leader) },
        ],
      },
      read: {
        claims: (facts, oracle) => ({ 'the write is chosen': findWrite(facts, oracle) !== undefined }),
        plan: ({ leader }) => [{ cut: [leader], slowed: leader }, { press: 'read' }],
      },
    },
    remarks: {
      cutEarly: nodeIsCutOff,
      unchanged: (_, oracle) => ({
        'a value was written twice': oracle
          .listCommitted()
          .some((a, _, all) => all.some((b) => a.text === b.text && a.index < b.index)),
      }),
    },
    verdicts: {
      stale: (facts, oracle) => ({
        'the read returned an earlier write of another value':
          facts.stale !== facts.value &&
          oracle
            .listCommitted()
            .some(({ index, text }) => index < facts.index && text === `put /lunch ${facts.stale}`),
        'the leader answered a read after the write, and without it': oracle
          .list('note', facts.leader)
          .some(
            ({ code, data, atMs }) =>
              code === 'read-by-lease' &&
              Number(data['index']) < facts.index &&
              atMs > (findWrite(facts, oracle)?.atMs ?? atMs),
          ),
      }),
      crashed: ({ leader, ballot }, oracle) => ({
        'the leader crashed': oracle.hasCrashed(leader, oracle.findElection(leader, ballot)?.atMs),
      }),
      leaseEnded: ({ leader, ballot }, oracle) => {
        const states = [...oracle.list('state', leader), ...oracle.list('keyframe', leader)];
        const sinceMs = states.find(
          ({ observation }) => observation?.epoch === ballot && observation.lease?.heldUntilMs,
        )?.atMs;
        return {
          'the lease ended': states.some(
            ({ observation, atMs, clusterMs }) =>
              atMs > (sinceMs ?? atMs) && (observation?.lease?.heldUntilMs ?? 0) <= clusterMs,
          ),
        };
      },
    },
  },
});
