import type { NodeId } from '@quorate/shared/core';
import {
  findSummary,
  haveAllDecided,
  labSpeed,
  listUp,
  takeSnapshot,
} from '../../../activities/lab/common/cluster.js';
import { createSubmitMove } from '../../../activities/lab/common/moves.js';
import { defineRound, type Lab } from '../../../activities/lab/lab.js';
import { takeNodes } from '../../../activities/stage/nodes.js';
import type { Stage } from '../../../activities/stage/stage.js';
import { readSlotHistory } from '../../../features/byzantine/manual/slot-messages.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import { encodeHistory, type SecretFacts } from './facts.js';
import { Logs } from './Logs.js';
import { QuorumComparison, QuorumPicker } from './Quorums.js';
import { roleFacts } from './roles.js';
import { Messages } from './SecretViews.js';
import { createSecretRound } from './secret-round.js';
import { type CommitFacts, text, type ViewChangeFacts } from './text.js';

/** At `labSpeed`, clients retransmit every three seconds and a view change starts after six. */
const options = { viewTimeoutMs: 600, retryMaxMs: 300 };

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
  steps: {
    submit: {
      moves: ({ stage, facts }, player) => [createSubmitMove(stage, player, facts.pizza)],
      // The last COMMITs arrive after a quorum has executed the command.
      settleMs: 1_500,
      check: ({ stage, facts }) => {
        const events = haveAllDecided(stage, facts.pizza) ? stage.events() : [];
        const proposal = events.find((event) => event.type === 'proposed');
        if (proposal?.type !== 'proposed') return false;
        const { epoch, sequence, digest } = proposal;
        const { voters } = stage.status;
        const replicas = [...voters.slice(epoch % 4), ...voters.slice(0, epoch % 4)];
        return {
          facts: encodeHistory(
            readSlotHistory(events, replicas, { epoch, sequence, digests: [digest, ''] }),
            [],
          ),
        };
      },
    },
  },
  verdicts: { committed: 'solved' },
  Result: Messages,
});

const viewChange = defineRound<ViewChangeFacts>({
  text: () => text.value.viewChange,
  answer: 'request',
  setUp,
  steps: {
    close: {
      mayClose: ({ facts }, player) => player === facts.oldPrimary,
      settleMs: 1_000,
      check: ({ stage, facts }) => !stage.isUp(facts.oldPrimary) && {},
    },
    submit: {
      moves: ({ stage, facts }, player) => [createSubmitMove(stage, player, facts.pizza)],
      check: ({ stage, facts }) => {
        const { epoch: view = 0, leader: primary = null } =
          findSummary(stage, listUp(stage).at(-1) ?? '')?.observation ?? {};
        if (primary === null || !haveAllDecided(stage, facts.pizza)) return false;
        return {
          verdict: view > 0 ? 'replaced' : 'returned',
          facts: { ...takeSnapshot(stage), primary, view },
        };
      },
    },
  },
  verdicts: { replaced: 'solved', returned: 'lost' },
  Result: Logs,
});

const oneByzantine = defineRound<SecretFacts>({
  ...createSecretRound(1),
  text: () => text.value.oneByzantine,
  answer: 'never',
  verdicts: { held: 'solved', violated: 'lost', silent: 'lost', abandoned: 'lost' },
});

const collusion = defineRound<SecretFacts>({
  ...createSecretRound(2),
  text: () => text.value.collusion,
  answer: 'violate',
  verdicts: { violated: 'solved', held: 'lost', silent: 'lost', abandoned: 'lost' },
});

const quorums = defineRound({
  text: () => text.value.quorums,
  answer: 'two',
  steps: {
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
