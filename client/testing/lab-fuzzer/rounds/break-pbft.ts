import { without } from '../../../src/activities/stage/nodes.js';
import type { ViewChangeFacts } from '../../../src/course/pbft/break-pbft/facts.js';
import { decodeHistory, type SecretFacts } from '../../../src/course/pbft/break-pbft/facts.js';
import type { Oracle } from '../oracle.js';
import { type Claims, defineModels, heal, pickOther, type RoundModel } from '../round-model.js';

function listSlots(oracle: Oracle, node?: string) {
  return oracle.list('state', node).flatMap(({ observation }) => observation.slots?.shown ?? []);
}

/** Returns whether two correct replicas had different stores after sequence number 1. */
function isViolated({ replicas, byzantine }: SecretFacts, oracle: Oracle): boolean {
  const applied = without(replicas, ...byzantine).flatMap((node) => oracle.list('applied', node));
  return new Set(applied.flatMap(({ last, digest }) => (last === 1 ? digest : []))).size > 1;
}

const picture: Claims<SecretFacts> = (facts, oracle) => {
  const { replicas, messages, executed } = decodeHistory(facts);
  const isRequest = (request: 0 | 1, digest: unknown) => facts.digests[request].startsWith(String(digest));
  return {
    'exactly these replicas were Byzantine': replicas.every(
      (node) =>
        facts.byzantine.includes(node) === oracle.list('byzantine', node).some(({ isActive }) => isActive),
    ),
    'the drawn votes were sent': messages.every(
      ({ phase, from, to, request }) =>
        from === to ||
        phase === 'PrePrepare' ||
        oracle
          .list('sent', from)
          .some(
            ({ info, ...sent }) =>
              sent.to === to && info.kind === phase && isRequest(request, info.summary['digest']),
          ),
    ),
    'the correct replicas executed what is drawn': executed.every((request, i) => {
      const slot = listSlots(oracle, replicas[i]).find(
        ({ sequence, phase }) => sequence === 1 && phase === 'executed',
      );
      return (
        facts.byzantine.includes(replicas[i] ?? '') ||
        (facts.unknown.includes(replicas[i] ?? '') && oracle.list('started', replicas[i]).length > 1) ||
        (request === null ? slot === undefined : isRequest(request, slot?.digest))
      );
    }),
  };
};

const secretRound: RoundModel<SecretFacts> = {
  goals: { reveal: { plan: () => [{ waitMs: 30_000 }, { verdict: 'unknown' }] } },
  verdicts: {
    held: (facts, oracle) => ({ ...picture(facts, oracle), 'agreement held': !isViolated(facts, oracle) }),
    violated: (facts, oracle) => ({
      ...picture(facts, oracle),
      'two replicas violated agreement': facts.byzantine.length === 2 && isViolated(facts, oracle),
    }),
    silent: (facts, oracle) => ({
      ...picture(facts, oracle),
      'none of their votes for sequence number 1 arrived': !oracle
        .list('delivered')
        .some(
          ({ node, from, info }) =>
            facts.byzantine.includes(from) &&
            !facts.byzantine.includes(node) &&
            info.summary['sequence'] === 1 &&
            /^(Pre|Commit)/.test(info.kind),
        ),
    }),
    // The fuzzer's students never use the console.
    abandoned: () => ({ 'someone revealed the roles': false }),
    unknown: ({ replicas }, oracle) => ({
      'a replica had an accident': replicas.some((node) =>
        oracle.wasAway(node, oracle.nowMs, oracle.startedAtMs),
      ),
    }),
  },
};

export const breakPbft = defineModels<SecretFacts & ViewChangeFacts>({
  'Run PBFT by hand': {
    verdicts: {
      committed: (_, oracle) => ({
        'only one replica was prepared for pizza':
          oracle.servers.filter((node) =>
            listSlots(oracle, node).some(({ epoch, phase }) => epoch === 0 && phase === 'prepared'),
          ).length === 1,
        'a NEW-VIEW had three VIEW-CHANGEs and proposed nothing': oracle
          .list('delivered')
          .some(
            ({ info }) => info.kind === 'NewView' && info.summary['viewChanges'] === 3 && info.entries === 0,
          ),
        'tea has number 1': oracle
          .listStored()
          .some(({ index, text }) => index === 1 && text.includes('tea')),
      }),
    },
  },
  'Replace the primary': {
    goals: {
      commit: { plan: (_, oracle) => [heal, { submit: 'tea', at: pickOther(oracle) }] },
      replace: {
        plan: ({ oldPrimary }, oracle) => [
          { down: [oldPrimary] },
          { submit: 'pizza', at: pickOther(oracle, oldPrimary) },
        ],
      },
    },
    remarks: { idle: ({ oldPrimary }, oracle) => ({ 'the primary is down': oracle.isDown(oldPrimary) }) },
    verdicts: {
      replaced: ({ primary, oldPrimary, view }, oracle) => ({
        'another replica was the primary of the view':
          primary !== oldPrimary && oracle.findElection(primary, view) !== undefined,
      }),
    },
  },
  'One Byzantine replica': secretRound,
  'Two replicas collude': secretRound,
  // This round has no run.
  'Count the quorums': { verdicts: { explained: () => ({}) } },
});
