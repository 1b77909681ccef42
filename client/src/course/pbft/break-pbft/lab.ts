import { hasPendingRequest, type NodeId } from '@quorate/protocols/core';
import { defineRound, type Lab, type RoundContext } from '../../../activities/lab/lab.js';
import { defineRoundText } from '../../../activities/lab/prose.js';
import { labSpeed } from '../../../activities/lab/round-parts.js';
import { takeNodes } from '../../../activities/stage/nodes.js';
import type { Stage } from '../../../activities/stage/stage.js';
import { defineProse } from '../../../ui/text/prose.js';
import prose from './en.md';
import type { SecretFacts, ViewChangeFacts } from './facts.js';
import { QuorumComparison, QuorumPicker } from './Quorums.js';
import { roleFacts } from './roles.js';
import { createSecretRound } from './secret-round.js';
import { threePhases } from './three-phases.js';

/** At `labSpeed`, clients retransmit every four seconds and a view change starts after six. */
const options = { viewTimeoutMs: 300, retryMinMs: 200, retryMaxMs: 200 };

/** Starts PBFT on exactly four of the players, because two Byzantine replicas of five cannot violate agreement. */
async function setUp(stage: Stage, players: readonly NodeId[]) {
  const voters = takeNodes(4, players);
  await stage.setSpeed(labSpeed);
  await stage.start({ protocol: 'pbft', voters, options });
  await stage.until(() => voters.every((node) => stage.observe(node)));
  return { oldPrimary: voters[0] };
}

/** Returns the views in which replicas have executed a request. */
function listExecutionViews({ history }: RoundContext<ViewChangeFacts>): readonly number[] {
  return [...history.list('state'), ...history.list('keyframe')]
    .flatMap(({ observation }) => observation?.slots?.shown ?? [])
    .flatMap(({ phase, epoch, isNull }) => (phase === 'executed' && !isNull ? epoch : []));
}

function remarkOnIdleBackups({ stage, facts }: RoundContext<ViewChangeFacts>) {
  const isDown = stage.isKnownToBeDown(facts.oldPrimary);
  const states = stage.status.voters.flatMap((node) => stage.observe(node) ?? []);
  return (
    isDown && states.every((state) => state.epoch === 0 && !hasPendingRequest(state)) && { name: 'idle' }
  );
}

const viewChange = defineRound<ViewChangeFacts>({
  text: defineRoundText(prose, 'viewChange'),
  effort: { taps: 13, waitSeconds: 12 },
  answer: 'request',
  needsQuorum: { without: 'oldPrimary' },
  setUp,
  goals: {
    commit: { check: (context) => listExecutionViews(context).length > 0 && {}, remark: remarkOnIdleBackups },
    replace: {
      check(context) {
        const { voters } = context.stage.status;
        const getPrimary = (view: number) => voters[view % voters.length] ?? '';
        const view = listExecutionViews(context).find(
          (each) => getPrimary(each) !== context.facts.oldPrimary,
        );
        return view !== undefined && { facts: { view, primary: getPrimary(view) } };
      },
      remark: remarkOnIdleBackups,
    },
  },
  verdicts: { replaced: 'solved' },
});

const oneByzantine = defineRound<SecretFacts>({
  ...createSecretRound(1),
  text: defineRoundText(prose, 'oneByzantine'),
  effort: { taps: 53, waitSeconds: 6 },
  answer: 'never',
  verdicts: {
    held: 'solved',
    violated: 'unreachable',
    silent: 'unreachable',
    abandoned: 'unreachable',
    unknown: 'unreachable',
  },
});

const collusion = defineRound<SecretFacts>({
  ...createSecretRound(2),
  text: defineRoundText(prose, 'collusion'),
  effort: { taps: 53, waitSeconds: 6 },
  answer: 'violate',
  verdicts: {
    violated: 'solved',
    held: 'unreachable',
    silent: 'unreachable',
    abandoned: 'unreachable',
    unknown: 'unreachable',
  },
});

const quorums = defineRound({
  text: defineRoundText(prose, 'quorums'),
  effort: { taps: 33, waitSeconds: 1 },
  answer: 'two',
  goals: {
    choose: { View: QuorumPicker, answer: 'smallest' },
    explain: { View: QuorumComparison, answer: 'overlap' },
    generalise: { View: QuorumComparison, answer: 'seven' },
  },
  verdicts: { explained: 'solved' },
  Result: QuorumComparison,
});

/** Four replicas tolerate one Byzantine replica but not two, because any two quorums share two replicas. */
export const breakPbft: Lab = {
  text: defineProse(prose),
  protocol: 'pbft',
  minPlayers: 4,
  simulatedPlayers: 4,
  keptFacts: Object.values(roleFacts),
  rounds: [viewChange, threePhases, oneByzantine, collusion, quorums],
};
