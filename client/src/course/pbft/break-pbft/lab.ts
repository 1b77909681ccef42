import type { NodeId } from '@quorate/shared/core';
import { findSummary, haveAllDecided, labSpeed, listUp } from '../../../activities/lab/common/cluster.js';
import { defineRound, type Lab } from '../../../activities/lab/lab.js';
import { takeNodes } from '../../../activities/stage/nodes.js';
import type { Stage } from '../../../activities/stage/stage.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import type { SecretFacts } from './facts.js';
import { QuorumComparison, QuorumPicker } from './Quorums.js';
import { roleFacts } from './roles.js';
import { createSecretRound } from './secret-round.js';
import { type CommitFacts, text, type ViewChangeFacts } from './text.js';

/** At `labSpeed`, clients retransmit every four seconds and a view change starts after six. */
const options = { viewTimeoutMs: 300, retryMinMs: 200, retryMaxMs: 200 };

/** Starts PBFT on exactly four of the players, because two Byzantine replicas of five cannot violate agreement. */
async function setUp(stage: Stage, players: readonly NodeId[]) {
  const voters = takeNodes(4, players);
  await stage.setSpeed(labSpeed);
  await stage.start({ protocol: 'pbft', voters, options });
  await stage.until(() => voters.every((node) => findSummary(stage, node)));
  return { primary: voters[0], oldPrimary: voters[0], pizza: exampleValues.value.pizza };
}

const commit = defineRound<CommitFacts>({
  text: () => text.value.commit,
  answer: 'three',
  setUp,
  goals: {
    submit: {
      check: ({ stage, facts }) => haveAllDecided(stage, facts.pizza) && {},
    },
  },
  verdicts: { committed: 'solved' },
});

const viewChange = defineRound<ViewChangeFacts>({
  text: () => text.value.viewChange,
  answer: 'request',
  setUp,
  goals: {
    close: {
      check: ({ stage, facts }) => !stage.isUp(facts.oldPrimary) && {},
    },
    submit: {
      check: ({ stage, facts }) => {
        const { epoch: view = 0, leader: primary = null } =
          findSummary(stage, listUp(stage).at(-1) ?? '')?.observation ?? {};
        if (primary === null || !haveAllDecided(stage, facts.pizza)) return false;
        return {
          verdict: view > 0 ? 'replaced' : 'returned',
          facts: { primary, view },
        };
      },
    },
  },
  verdicts: { replaced: 'solved', returned: 'unreachable' },
});

const oneByzantine = defineRound<SecretFacts>({
  ...createSecretRound(1),
  text: () => text.value.oneByzantine,
  answer: 'never',
  verdicts: { held: 'solved', violated: 'unreachable', silent: 'unreachable', abandoned: 'unreachable' },
});

const collusion = defineRound<SecretFacts>({
  ...createSecretRound(2),
  text: () => text.value.collusion,
  answer: 'violate',
  verdicts: { violated: 'solved', held: 'unreachable', silent: 'unreachable', abandoned: 'unreachable' },
});

const quorums = defineRound({
  text: () => text.value.quorums,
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
  text,
  minPlayers: 4,
  simulatedPlayers: 4,
  keptFacts: Object.values(roleFacts),
  rounds: [commit, viewChange, oneByzantine, collusion, quorums],
};
