import { expect, it } from 'vitest';
import { refused } from './scenes.js';
import { type PaxosStop, playPaxos } from './stops.js';

const seeds = process.env['QUORATE_FULL'] === '1' ? 100 : 8;

/** Derives the answer from the displayed information alone, using the rules of Paxos phases 1b and 2b. */
function answerOf({ known, asked }: PaxosStop): PaxosStop['answer'] {
  return asked.number < known.promised ? 'no' : 'yes';
}

it('generates eight distinct Paxos questions, four of them rejections, whose answers follow the protocol’s rules', {
  timeout: 600_000,
}, async () => {
  for (let seed = 1; seed <= seeds; seed++) {
    const stops = await playPaxos(seed);
    const scenes = new Set(stops.map(({ scene }) => scene));
    expect([stops.length, scenes.size, scenes.has('highestWord')]).toEqual([8, 8, true]);
    expect(stops.filter(({ answer }) => answer === 'no')).toHaveLength(4);
    for (const stop of stops) {
      if (stop.rule === 'propose') {
        // Phase 2a.
        const [highest, lower] = stop.told.toSorted((one, other) => other.number - one.number);
        expect(stop.answer).toBe(highest?.word);
        expect(new Set([highest?.word, lower?.word ?? stop.wanted, stop.wanted]).size).toBe(3);
        continue;
      }
      const { scene, answer, known, asked } = stop;
      expect([seed, scene, answer]).toEqual([seed, scene, scene in refused ? 'no' : 'yes']);
      expect([seed, scene, answerOf(stop)]).toEqual([seed, scene, answer]);
      // The explanations of these scenarios refer to the accepted value.
      if (scene === 'tellsWord') expect(known.accepted).not.toBeNull();
      if (scene === 'otherWord') expect(known.accepted?.word).not.toBe(asked.word);
      if (scene === 'sameWord') expect(known.accepted?.word).toBe(asked.word);
    }
  }
});
