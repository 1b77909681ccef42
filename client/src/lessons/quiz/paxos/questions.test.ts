import { expect, it } from 'vitest';
import { generatePaxosQuiz, type PaxosAcceptorQuestion } from './questions.js';
import { paxosRejectScenarios } from './scenarios.js';

const seeds = process.env['QUORATE_FULL'] === '1' ? 100 : 8;

/** Derives the answer from the displayed information alone, using the rules of Paxos phases 1b and 2b. */
function expectedAnswer({ known, asked }: PaxosAcceptorQuestion): PaxosAcceptorQuestion['answer'] {
  return asked.number < known.promised ? 'no' : 'yes';
}

it('a Paxos quiz has eight distinct questions whose answers follow the rules of Paxos', {
  timeout: 600_000,
}, async () => {
  for (let seed = 1; seed <= seeds; seed++) {
    const questions = await generatePaxosQuiz(seed);
    const scenarios = new Set(questions.map(({ scenario }) => scenario));
    expect([questions.length, scenarios.size, scenarios.has('highestValue')]).toEqual([8, 8, true]);
    expect(questions.filter(({ answer }) => answer === 'no')).toHaveLength(4);
    for (const question of questions) {
      if (question.rule === 'propose') {
        // Phase 2a.
        const [highest, lower] = question.priorAccepts.toSorted((one, other) => other.number - one.number);
        expect(question.answer).toBe(highest?.value);
        expect(new Set([highest?.value, lower?.value ?? question.wanted, question.wanted]).size).toBe(3);
        continue;
      }
      const { scenario, answer, known, asked } = question;
      expect([seed, scenario, answer]).toEqual([
        seed,
        scenario,
        scenario in paxosRejectScenarios ? 'no' : 'yes',
      ]);
      expect([seed, scenario, expectedAnswer(question)]).toEqual([seed, scenario, answer]);
      // The explanations of these scenarios refer to the accepted value.
      if (scenario === 'reportsAcceptedValue') expect(known.accepted).not.toBeNull();
      if (scenario === 'otherValue') expect(known.accepted?.value).not.toBe(asked.value);
      if (scenario === 'sameValue') expect(known.accepted?.value).toBe(asked.value);
    }
  }
});
