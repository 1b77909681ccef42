import { expect, test } from 'vitest';
import {
  expectAttackToFail,
  listCombinations,
  playByHand,
} from '../../../../../testing/lessons/manual-play.js';
import { listViolatedInvariants } from '../../queries.js';
import { predictHistory } from '../correct-replica.js';
import { findRequest, readSlotHistory, violatesAgreement } from './slot-messages.js';

/* In a combination, 0 is pizza, 1 is tea and 2 is nothing. */

test.each([0, 2])(
  'replica %i cannot violate agreement alone with a sample of its choices',
  async (position) => {
    const combinations = listCombinations(position);
    expect(combinations).toHaveLength(3 ** 6);
    for (const combination of combinations.filter((_, i) => i % 140 === 28))
      await expectAttackToFail(position, combination);
  },
);

test('two players violate agreement by sending pizza to one replica and tea to the other in every phase', async () => {
  const { cluster, history, players } = await playByHand([0, 1], '01010101');
  expect(history.executed.slice(2)).toEqual([0, 1]);
  expect(violatesAgreement(history, players)).toBe(true);
  expect(violatesAgreement(predictHistory(history, players), players)).toBe(true);
  expect(listViolatedInvariants(cluster.safety())).toContain('agreement');
});

test('two players fail if they omit one COMMIT', async () => {
  const { history, players } = await playByHand([0, 1], '01010102');
  expect(predictHistory(history, players).executed.slice(2)).toEqual([0, null]);
  expect(history.executed.slice(2)).toEqual([0, null]);
});

test('a player retransmits its choice to a replica that restarts', async () => {
  const { cluster, stage, replicas, slot } = await playByHand([0], '001221');
  const [primary, , , victim] = replicas;
  await stage.crash(victim);
  cluster.advance(500);
  const since = stage.status.traceCursor;
  await stage.restart(victim);
  cluster.advance(1_000);
  const history = readSlotHistory(stage.events(since), replicas, slot);
  expect(replicas.slice(1).map((to) => findRequest(history, 'Commit', primary, to))).toEqual([null, null, 1]);
});
