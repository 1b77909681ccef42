import { describe, expect, it } from 'vitest';
import { findRoles, type RoundScript } from '../../../../testing/labs/players.js';
import { playSoloRound } from '../../../../testing/labs/solo-lab.js';
import type { VirtualPlayers } from '../../../../testing/labs/virtual-players.js';
import type { Round } from '../../../activities/lab/lab.js';
import { clearBreakpoints } from '../../../activities/lab/round-parts.js';
import { applyEventsToViewState } from '../../../cluster/state/view-state/reduce.js';
import { emptyViewState } from '../../../cluster/state/view-state/state.js';
import { getProtocolView } from '../../../protocols/registry.js';
import { changeChosenValue, chooseValue, duel } from './ballots.js';
import { agreeWithPaxos } from './lab.js';
import { staleRead } from './stale-read.js';

const getNumber = (round: Round) => agreeWithPaxos.rounds.indexOf(round) + 1;

/** Plays a round alone, checks its verdict, and returns its facts. */
async function play(round: Round, verdict: string, script: RoundScript<VirtualPlayers>) {
  const result = await playSoloRound(agreeWithPaxos, { round: getNumber(round) }, script);
  expect(result).toMatchObject({ verdict, attempt: 1 });
  expect(result.explanation).not.toMatch(/undefined|NaN|\{/);
  return result.facts;
}

it('gives the first proposal to one player', () =>
  play(chooseValue, 'chosen', async (group) => {
    const { facts, players } = await group.untilGoal('propose');
    expect(facts['first']).toBe(players[0]);
    expect(chooseValue.text().goals['propose']?.(facts).turns).toHaveProperty('first');
    await group.submit(String(players[0]), 'pizza');
  }));

describe('duelling proposers', () => {
  async function outbid(group: VirtualPlayers, rivalValue = 'tea') {
    const [first] = await findRoles(group, 'propose', 'first');
    await group.submit(first, 'pizza');
    const [rival] = await findRoles(group, 'outbid', 'rival');
    await group.submit(rival, rivalValue);
    await group.untilGoal('retake');
    return [first, rival] as const;
  }

  it.each([
    ['tea', [false, true, false]],
    ['pizza', [false, false, false]],
  ])(
    'are said to adopt only a value that is not their own, if the rival wants %s',
    async (value, expected) => {
      await play(duel, 'chosen', async (group) => {
        const [first] = await outbid(group, value);
        for (const move of ['sendAccept', 'sendPrepare']) await group.press(first, move);
        await group.untilGoal('choose');
        const { stage } = group.driverOf().context;
        const batch = { run: stage.status.run, events: stage.events(), nowMs: 0, hasSharedClock: true };
        const { narration } = applyEventsToViewState(
          getProtocolView('paxos').trace,
          emptyViewState(null),
          batch,
        );
        expect(narration.events.flatMap((each) => (each.kind === 'proposes' ? each.isBound : []))).toEqual(
          expected,
        );
        await group.press(first, 'sendAccept');
      });
    },
  );

  it('outbid each other for as long as the group likes', async () => {
    const facts = await play(duel, 'chosen', async (group) => {
      const [first, rival] = await outbid(group);
      for (const node of [first, rival, first, rival]) {
        await group.press(node, 'sendAccept');
        await group.press(node, 'sendPrepare');
        await group.sleep(5_000);
      }
      expect(group.progress.goal).toBe('choose');
      await group.press(rival, 'sendAccept');
    });
    expect(facts).toMatchObject({ firstBallot: 1, rivalBallot: 2, ballot: 5 });
  });

  it('learn why the highest ballot has no button, also if a third node holds it', () =>
    play(duel, 'chosen', async (group) => {
      const [first, rival] = await outbid(group);
      expect(await group.untilRemark('delayed')).toEqual({ node: rival });
      const third = String(group.progress.players.at(-1));
      await group.submit(third, 'soup');
      await group.sleep(5_000);
      expect(await group.untilRemark('delayed')).toEqual({ node: third });
      await group.close(third);
      await group.sleep(1_000);
      const { goal, context } = group.driverOf();
      expect(goal?.remark?.(context)).toBe(false);
      for (const move of ['sendAccept', 'sendPrepare', 'sendAccept']) await group.press(first, move);
    }));

  it('continue after a restart and a partition', () =>
    play(duel, 'chosen', async (group) => {
      const [first] = await outbid(group);
      await group.close(first);
      await group.untilRemark('down');
      await group.reopen(first);
      await group.untilRemark('restarted');
      await group.cut(first);
      await group.submit(first, 'soup');
      await group.untilRemark('cut');
      await group.reconnect(first);
      await group.press(first, 'sendAccept');
    }));

  it('need a new run once a value is chosen', () =>
    play(duel, 'chosenEarly', async (group) => {
      const [first = ''] = (await group.untilGoal('propose')).players;
      await clearBreakpoints(group.driverOf().context.stage);
      await group.submit(first, 'tea');
    }));
});

describe('a chosen value', () => {
  it('survives the crash of every acceptor that has it', async () => {
    const facts = await play(changeChosenValue, 'unchanged', async (group) => {
      const [first, holder, [, other = '']] = await findRoles(group, 'crash', 'first');
      await group.close(first, holder);
      await group.submit(other, 'soup');
      await group.sleep(20_000);
      expect(group.progress.goal).toBe('challenge');
      await group.reopen(holder);
    });
    expect(facts['value']).toBe('soup');
  });

  it('is not challenged by the same value', () =>
    play(changeChosenValue, 'unchanged', async (group) => {
      const [first, holder, [, other = '']] = await findRoles(group, 'crash', 'first');
      await group.close(first);
      await group.submit(other, 'pizza');
      await group.sleep(5_000);
      await group.untilRemark('sameValue');
      await group.submit(holder, 'tea');
    }));

  it('is not reported as unchanged if a later ballot carries another', () =>
    play(changeChosenValue, 'misled', async (group) => {
      const [, other] = await findRoles(group, 'crash', 'first');
      await group.submit(other, 'tea');
      await group.untilRemark('adopted');
      // Correct nodes cannot change the value, so the test changes the one that the round expects.
      await group.driverOf().complete({ facts: { pizza: 'rice' } });
    }));

  it('cannot be challenged once it is learned', () =>
    play(changeChosenValue, 'learned', async (group) => {
      const [first] = await findRoles(group, 'crash', 'first');
      await clearBreakpoints(group.driverOf().context.stage);
      await group.close(first);
    }));
});

describe('a lease', () => {
  async function slowLeader(group: VirtualPlayers) {
    await group.untilGoal('slow');
    await group.press(null, 'slow');
    return findRoles(group, 'isolate', 'leader');
  }

  it('outlasts five minutes of discussion', () =>
    play(staleRead, 'stale', async (group) => {
      const [leader, other] = await slowLeader(group);
      await group.sleep(300_000);
      await group.cut(leader);
      await group.submit(other, 'tea');
      await group.press(leader, 'read');
    }));

  it.each(['pizza', 'soup'])('returns %s, the last value that its holder knows', async (stale) => {
    const facts = await play(staleRead, 'stale', async (group) => {
      const [first = ''] = (await group.untilGoal('slow')).players;
      if (stale !== 'pizza') await group.submit(first, stale);
      await group.sleep(10_000);
      const [leader, other] = await slowLeader(group);
      await group.cut(leader);
      await group.submit(other, 'tea');
      await group.press(leader, 'read');
    });
    expect(staleRead.text().verdicts['stale']?.explain(facts)).toContain(
      `returned ${stale}, but tea had been`,
    );
  });

  it('ignores a write of the same value, and a read before the write', () =>
    play(staleRead, 'stale', async (group) => {
      const [leader, other] = await slowLeader(group);
      await group.cut(leader);
      group.driverOf().context.stage.beginSubmit(leader, { op: 'get', path: '/lunch' });
      for (const node of [leader, leader, leader, other]) await group.submit(node, 'pizza');
      await group.untilRemark('unchanged');
      await group.submit(other, 'tea');
      await group.untilGoal('read');
      await group.sleep(5_000);
      await group.press(leader, 'read');
    }));

  it('ends when the clock is repaired', () =>
    play(staleRead, 'leaseEnded', async (group) => {
      const [leader] = await slowLeader(group);
      const { stage } = group.driverOf().context;
      await stage.setFaults(stage.isolationFaults(leader));
    }));

  it('ends when its holder crashes', () =>
    play(staleRead, 'crashed', async (group) => group.close((await slowLeader(group))[0])));
});
