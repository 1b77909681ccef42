import { expect, test } from 'vitest';
import { createRoomStage } from '../../../testing/dev/room-stage.js';
import { leaveQuorumWithOneAcceptance } from '../../../testing/dev/ui-fixtures.js';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import { takeNodes } from '../../activities/stage/nodes.js';
import { StageCancelledError } from '../../activities/stage/stage.js';

/*
 * Runs each script at full speed with a long delay after each of its steps, as on a busy laptop. A
 * script that reacted to events instead of setting breakpoints would come too late.
 */

const lagMs = 700;

/** Starts a run whose voters are the tabs other than the host. */
async function start(protocol: string, count: number) {
  const sim = createSimulatedRoom(count + 1, 1, { isFast: true });
  const stage = createRoomStage(sim, lagMs);
  const voters = sim.tabs.slice(1).map(({ id }) => id);
  await stage.start({ protocol, voters });
  await stage.sleep(2_000);
  return { stage, voters };
}

test.each([5, 7])(
  'an interrupted proposal among %i voters leaves a quorum with one acceptance',
  async (count) => {
    const { stage, voters } = await start('paxos', count);
    const [proposer, acceptor] = takeNodes(2, voters);
    await leaveQuorumWithOneAcceptance(stage, proposer, 'red');
    await stage.sleep(2_000);
    const running = voters.filter((node) => stage.isUp(node));
    expect(running).toHaveLength((count + 1) / 2);
    expect(running.filter((node) => stage.observe(node)?.lastIndex !== 0)).toEqual([acceptor]);
    await stage.resume();
    const [rival] = takeNodes(1, running.toReversed());
    await stage.submit(rival, 'blue');
    expect(await stage.until(() => stage.observe(rival)?.detail['chosenValue'])).toBe('red');
  },
);

test('a cancelled script stops at its next wait, and its holds can be released', async () => {
  const { stage } = await start('raft', 3);
  await stage.hold({ event: 'send' });
  stage.cancel();
  await expect(stage.until(() => false)).rejects.toThrow(StageCancelledError);
  await stage.releaseAll();
  expect(stage.cluster.control?.breakpoints.list()).toEqual([]);
});
