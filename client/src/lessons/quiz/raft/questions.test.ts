import { describe, expect, it } from 'vitest';
import { generateRaftQuiz, type RaftQuestion } from './questions.js';
import { raftAcceptScenarios, raftRejectScenarios } from './scenarios.js';

const seeds = process.env['QUORATE_FULL'] === '1' ? 100 : 8;

/**
 * Derives the answer from the displayed information alone, using the receiver rules in Figure 2 of the Raft
 * paper.
 */
function expectedAnswer({ known, asked }: RaftQuestion): RaftQuestion['answer'] {
  const { term, votedFor, log } = known;
  if (asked.term < term) return 'no';
  const { last } = asked;
  if (asked.wants === 'entries') {
    const before = log.find(({ index }) => index === last.index);
    return before?.term === last.term ? 'yes' : 'no';
  }
  if (asked.term === term && votedFor !== null && votedFor !== asked.from) return 'no';
  const mine = log.at(-1) ?? { term: 0, index: 0 };
  return last.term > mine.term || (last.term === mine.term && last.index >= mine.index) ? 'yes' : 'no';
}

describe('generateRaftQuiz', () => {
  it('generates eight distinct questions whose answers follow Figure 2 of the Raft paper', {
    timeout: 600_000,
  }, async () => {
    const met = new Set<string>();
    for (let seed = 1; seed <= seeds; seed++) {
      const questions = await generateRaftQuiz(seed);
      const scenarios = questions.map(({ scenario }) => scenario);
      for (const scenario of scenarios) met.add(scenario);
      expect(new Set(scenarios).size).toBe(8);
      expect(questions.filter(({ answer }) => answer === 'no')).toHaveLength(4);
      for (const question of questions) {
        expect([seed, question.scenario, question.answer]).toEqual([
          seed,
          question.scenario,
          question.scenario in raftRejectScenarios ? 'no' : 'yes',
        ]);
        // Only the first entry of a term may lack a value, because the UI labels it as a leader's no-op.
        const { log } = question.known;
        for (const [i, entry] of log.entries())
          if (entry.value === null && i >= log.length - 5) expect(log[i - 1]?.term).toBeLessThan(entry.term);
        // The displayed information must be enough to derive the answer.
        expect([seed, question.scenario, expectedAnswer(question)]).toEqual([
          seed,
          question.scenario,
          question.answer,
        ]);
      }
    }
    expect(met).toEqual(new Set(Object.keys({ ...raftAcceptScenarios, ...raftRejectScenarios })));
  });

  it('generates the same questions for the same seed', async () => {
    expect(await generateRaftQuiz(7)).toEqual(await generateRaftQuiz(7));
  });
});
