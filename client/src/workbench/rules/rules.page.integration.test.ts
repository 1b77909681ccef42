import { judgeQuorums, noRuleChanges, type QuorumSizes } from '@quorate/protocols/core';
import { describe, expect, test } from 'vitest';
import { openPlayground, usePlaygroundBrowser } from '../../../testing/live/playground-page.js';
import { requireProtocol } from '../../api/validation.js';
import { RecordedCluster } from '../../cluster/recorded-cluster.js';
import { parseRecording, serialiseRecording } from '../../cluster/recordings/json-lines.js';
import { switchProtocol } from '../frame/ProtocolMenu.js';
import { chooseHeadline } from '../headline/choose-headline.js';
import { buildRecording } from '../recordings/build-recording.js';
import { findRunRules } from '../run-protocol.js';
import { changeRules, findSituationObstacle } from './change-rules.js';
import { describeRules, explainQuorum } from './describe-rules.js';

usePlaygroundBrowser();

async function openRaft() {
  const { now, pass } = await openPlayground(4);
  await now().quorate.start({ protocol: 'raft' });
  await pass(500);
  const readNoticeAfter = async (action: unknown): Promise<string | undefined> => {
    await action;
    await pass(500);
    const rules = findRunRules(now().stores.cluster);
    return rules && describeRules(rules).text;
  };
  return { now, pass, readNoticeAfter };
}

test('Start over, a link and a recording keep the changed rules, and another protocol resets them', async () => {
  const { now, pass, readNoticeAfter } = await openRaft();
  const start = (protocol: string) => switchProtocol(protocol).perform(now().stores, null);
  const change = () =>
    changeRules(now().stores, { disabledRules: ['save-vote'], quorumSizes: { quorumSize: 4 } });
  const notice = expect.stringMatching(/^Unsafe: “.+” is off\. Changed quorum: 4 of 4 \(safe\)\.$/);
  expect(await readNoticeAfter(change())).toEqual(notice);
  expect(await readNoticeAfter(start('raft'))).toEqual(notice);
  const recording = parseRecording(serialiseRecording(buildRecording(now().stores)).join('\n'));
  expect(findRunRules(new RecordedCluster(recording.recorded))).toEqual(findRunRules(now().cluster));
  await pass(3_000);
  expect(findRunRules((await openPlayground(4)).now().stores.cluster)).toEqual(findRunRules(now().cluster));
  expect(await readNoticeAfter(start('paxos'))).toBeUndefined();
  expect(await readNoticeAfter(start('raft'))).toBeUndefined();
  await readNoticeAfter(change());
  expect(await readNoticeAfter(changeRules(now().stores, noRuleChanges))).toBeUndefined();
});

test('a change keeps a situation’s state, and the headline of a violation names it', async () => {
  const { now, pass, readNoticeAfter } = await openRaft();
  await readNoticeAfter(now().quorate.start({ situation: 'partition: A, B | C, D\nA: 1\nB: 1\nC: 1\nD: 1' }));
  const { nodes } = now().cluster.situation.value?.situation ?? expect.fail();
  const change = changeRules(now().stores, { disabledRules: [], quorumSizes: { quorumSize: 2 } });
  expect(await readNoticeAfter(change)).toBe('Unsafe quorum: 2 of 4.');
  expect(now().cluster.situation.value?.situation.nodes).toEqual(nodes);
  await now().quorate.speed.set(1);
  await now().quorate.resume();
  await pass(3_000);
  expect(chooseHeadline(now().stores)).toMatchObject({
    isViolation: true,
    why: expect.stringContaining('A quorum is only 2 of 4.'),
  });
});

test('a rule cannot be switched on in a situation that only its absence explains', async () => {
  const { now, readNoticeAfter } = await openRaft();
  await readNoticeAfter(
    now().quorate.start({ situation: 'rules off: log-consistency-check\nA: 1 3\nB: 2 3\nC:' }),
  );
  const situation = now().cluster.situation.value?.situation ?? expect.fail();
  expect(findSituationObstacle(situation, noRuleChanges)).toMatch(/cannot arise/);
  expect(
    findSituationObstacle(situation, { ...noRuleChanges, disabledRules: situation.disabledRules }),
  ).toBeNull();
});

describe('a quorum', () => {
  test.each<[string, (q1: number, q2: number, n: number) => boolean]>([
    ['raft', (q, _, n) => 2 * q > n],
    ['paxos', (q1, q2, n) => q1 + q2 > n],
    ['pbft', (q, _, n) => 2 * q - n > Math.floor((n - 1) / 3)],
  ])('of %s is called unsafe exactly if it breaks the condition', (protocol, isSafe) => {
    for (let nodes = 1; nodes <= 7; nodes++)
      for (let q1 = 1; q1 <= nodes; q1++)
        for (let q2 = 1; q2 <= nodes; q2++) {
          const quorumSizes =
            protocol === 'paxos' ? { phase1QuorumSize: q1, phase2QuorumSize: q2 } : { quorumSize: q1 };
          const { text, isUnsafe } = describeRules({ protocol, nodes, disabledRules: [], quorumSizes });
          expect([isUnsafe, /unsafe/i.test(text)]).toEqual(Array(2).fill(!isSafe(q1, q2, nodes)));
        }
  });

  test.each<[string, QuorumSizes, string]>([
    [
      'raft',
      { quorumSize: 2 },
      'Two quorums may have no node in common. Safety needs 2q > n. Here, 2 × 2 ≤ 4.',
    ],
    [
      'paxos',
      { phase1QuorumSize: 4, phase2QuorumSize: 1 },
      'The cluster survives no crash, instead of 1. Safety needs q1 + q2 > n. Here, 4 + 1 > 4.',
    ],
    [
      'pbft',
      {},
      'The cluster survives 1 crash. With 4 nodes, up to f = 1 may be Byzantine. Safety needs 2q − n > f. Here, 2 × 3 − 4 > 1.',
    ],
  ])('of %s is explained with its numbers', (protocol, sizes, expected) => {
    const judge = (given: QuorumSizes) => judgeQuorums(requireProtocol(protocol), 4, given);
    expect(explainQuorum(judge(sizes), judge({}), 4).join(' ').replaceAll('\u00a0', ' ')).toBe(expected);
  });
});
