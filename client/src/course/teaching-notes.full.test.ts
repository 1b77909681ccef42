import { readFileSync } from 'node:fs';
import { assert } from '@quorate/protocols/core';
import { describe, expect, it } from 'vitest';
import { countTaps, labTimeoutMs, startRoomLab } from '../../testing/labs/room-lab.js';
import { createSimulatedRoom } from '../../testing/simulated-room/simulated-room.js';
import { estimateMinutes } from '../activities/lab/lab.js';
import { labs } from './curriculum.js';
import { getRoundNotes } from './teaching-notes.js';

/** Allows for one more election, in virtual time. */
const toleranceSeconds = 8;

describe.each(Object.entries(labs))('the teacher’s sheet for %s', (id, { rounds }) => {
  const essential = rounds.filter((_, i) => getRoundNotes(id, i + 1).skip === undefined);

  async function seatGroup() {
    const sim = createSimulatedRoom(5, 1);
    await sim.waitFor(sim.host.quorate.groups.split(4));
    const [group] = await startRoomLab(sim, id);
    assert(group !== undefined, 'there is no group');
    return { sim, group };
  }

  it('gives the taps and the waits of a group of four', async () => {
    const { sim, group } = await seatGroup();
    for (const { effort, text } of rounds) {
      const startMs = sim.clock.now();
      const taps = await sim.waitFor(countTaps(group, id), labTimeoutMs);
      const waitSeconds = Math.round((sim.clock.now() - startMs) / 1_000);
      const measured = `"${text().title}" takes { taps: ${taps}, waitSeconds: ${waitSeconds} }`;
      expect.soft(effort.taps, measured).toBe(taps);
      expect.soft(Math.abs(effort.waitSeconds - waitSeconds), measured).toBeLessThanOrEqual(toleranceSeconds);
    }
  });

  it('suggests skipping only rounds that the others do not need', async () => {
    const { sim, group } = await seatGroup();
    for (const [i, round] of rounds.entries()) {
      await sim.waitFor(
        essential.includes(round) ? group.solveRound() : group.driverOf().open(i + 2),
        labTimeoutMs,
      );
      await sim.waitFor(group.gather());
    }
    expect(group.progress).toMatchObject({
      phase: 'finished',
      solved: essential.map((round) => rounds.indexOf(round) + 1),
    });
  });

  it.each(['docs/lessons.md', 'docs/ko/lessons.md'])('is linked with its durations in %s', (guide) => {
    const row = readFileSync(guide, 'utf8')
      .split('\n')
      .find((line) => line.includes(`?sheet=${id})`));
    expect(row).toContain(`| ${estimateMinutes(rounds)} | ${estimateMinutes(essential)} |`);
  });
});
