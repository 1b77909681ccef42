import { isFull } from '@quorate/shared/testing/suite';
import { describe, expect, it } from 'vitest';
import { playSoloRound } from '../../../../testing/labs/solo-lab.js';
import { findRoles, getSolution, type RoundScript } from '../../../../testing/labs/solutions.js';
import type { VirtualPlayers } from '../../../../testing/labs/virtual-players.js';
import { clearBreakpoints, listDecided } from '../../../activities/lab/common/cluster.js';
import { findTurn, listPlayerMoves } from '../../../activities/lab/views/player-moves.js';
import { electionTimeout } from '../set-up.js';
import { crashRaft } from './lab.js';
import { type RaftFacts, text } from './text.js';

describe.each(isFull ? [3, 4, 5, 6] : [4])('Crash Raft with %i players', (playerCount) => {
  async function play(round: number, script: RoundScript<VirtualPlayers> = getSolution('crash-raft', round)) {
    const result = await playSoloRound(crashRaft, { round, playerCount }, script);
    expect(result.explanation).not.toMatch(/undefined|NaN/);
    return result;
  }
  const everywhere = (...log: string[]) => Array(playerCount).fill(log);

  it('commits commands from the leader and from a follower', async () => {
    expect(await play(1)).toMatchObject({ verdict: 'committed', logs: everywhere('pizza', 'tea') });
  });

  it('does not attribute the first command to a leader that was elected later', async () => {
    const { explanation } = await play(1, async (group) => {
      const [leader, , followers] = await findRoles(group, 'atLeader', 'leader');
      await group.press(leader, 'submit');
      await group.untilStep('atFollower');
      await group.close(leader);
      for (const follower of followers) await group.press(follower, 'submit');
    });
    expect(explanation).toContain('the leader at that time');
  });

  it('elects another leader, which keeps the committed command', async () => {
    const { verdict, facts, logs, players } = await play(2);
    expect(verdict).toBe('elected');
    expect(facts['down']).toEqual([facts['oldLeader']]);
    expect(logs[players.indexOf(String(facts['oldLeader']))]).toEqual(['pizza']);
    expect(logs[players.indexOf(String(facts['leader']))]).toEqual(['pizza', 'tea']);
  });

  it('explains the further terms if the first election does not decide', async () => {
    const { facts } = await play(2);
    const explain = (term: number) =>
      text.value.failover.verdicts.elected.explain({ ...(facts as RaftFacts), oldTerm: 1, term });
    expect(explain(2)).not.toContain('split vote');
    expect(explain(5)).toMatch(/rose to 5.*split vote/);
  });

  it('explains that closing a follower causes no election, and lets the group try again', async () => {
    const result = await play(2, async (group) => {
      const [, follower] = await findRoles(group, 'close', 'leader');
      await group.close(follower);
      expect(await group.untilResult()).toMatchObject({ verdict: 'followerClosed', isSolved: false });
      await group.driverOf().restart();
      await getSolution('crash-raft', 2)(group);
    });
    expect(result).toMatchObject({ verdict: 'elected', attempt: 2 });
  });

  it('tolerates the crash of the largest minority', async () => {
    expect(await play(3)).toMatchObject({ verdict: 'found', facts: { tolerated: playerCount < 5 ? 1 : 2 } });
  });

  it('commits nothing when half of the tabs are closed', async () => {
    const { verdict } = await play(3, async (group) => {
      const [leader, , followers] = await findRoles(group, 'tryFirst', 'leader');
      await group.close(...followers.slice(0, Math.ceil(playerCount / 2)));
      await group.press(leader, 'submit');
      await group.sleep(10_000);
      expect(listDecided(group.driverOf().context.stage, leader)).toEqual([]);
    });
    expect(verdict).toBe('tooMany');
  });

  it('overwrites the entry of the partitioned leader', async () => {
    const result = await play(4, async (group) => {
      await getSolution('crash-raft', 4)(group);
      const { facts } = await group.untilResult();
      const notes = group
        .driverOf()
        .context.stage.events()
        .filter(({ type }) => type === 'note');
      expect(notes).toContainEqual(
        expect.objectContaining({ code: 'log-truncated', node: facts['oldLeader'] }),
      );
    });
    expect(result.verdict).toBe('overwritten');
    // The client's retry may follow as a new entry.
    expect(result.logs.map((log) => log.slice(0, 2))).toEqual(everywhere('pizza', 'bulgogi'));
  });

  it.each(['followerCut', 'leaderCrashed'])('gets no second leader after %s', async (mistake) => {
    const { verdict } = await play(4, async (group) => {
      const [leader, follower] = await findRoles(group, 'cut', 'leader');
      await (mistake === 'followerCut' ? group.press(follower, 'cut') : group.close(leader));
    });
    expect(verdict).toBe(mistake);
  });

  it('reports no crash if an election has deposed the first leader', async () => {
    const { verdict } = await play(4, async (group) => {
      const [, follower] = await findRoles(group, 'cut', 'leader');
      const { stage } = group.driverOf().context;
      await clearBreakpoints(stage);
      await stage.pause();
      await stage.fireTimer(follower, electionTimeout.timer);
      await stage.resume();
    });
    expect(verdict).toBe('steppedDown');
  });

  it('asks only the members who have not crashed yet to close their tabs', () =>
    play(5, async (group) => {
      const [leader, follower, followers] = await findRoles(group, 'closeAll', 'leader');
      await group.close(leader);
      await group.reopen(leader);
      await group.sleep(1_000);
      const step = text.value.outage.steps.closeAll(group.progress.facts as RaftFacts);
      const turns = [leader, follower].map((node) =>
        findTurn(step, listPlayerMoves(group.driverOf(), node), node),
      );
      expect(turns).toEqual([undefined, step.turns.crash]);
      await group.close(...followers);
      await group.reopen(...followers);
    }));

  it('recovers the log, but only once every node has crashed', async () => {
    const result = await play(5, async (group) => {
      const [leader, , followers] = await findRoles(group, 'closeAll', 'leader');
      await group.close(...followers);
      await group.reopen(...followers);
      await group.sleep(10_000);
      expect(group.progress.step?.name).toBe('closeAll');
      await group.close(leader);
      await group.reopen(leader);
    });
    expect(result).toMatchObject({ verdict: 'survived', logs: everywhere('pizza') });
  });

  it('ends the last round although one member never comes back', async () => {
    const { facts } = await play(5, async (group) => {
      const [leader, , followers] = await findRoles(group, 'closeAll', 'leader');
      await group.close(leader, ...followers);
      await group.reopen(...followers);
    });
    expect(facts['down']).toEqual([facts['oldLeader']]);
  });
});
