import { afterAll, describe, expect, it } from 'vitest';
import { labs } from '../../course/curriculum.js';
import { languageCodes, setLanguage } from '../../ui/text/language.js';
import { parseTerms } from '../glossary/terms.js';
import { glossaryText } from '../glossary/text.js';

/** Stands for any facts. A list of one name can be displayed as a list or as a single value. */
const facts = new Proxy({}, { get: () => Object.assign(['Ada'], { replace: () => 'Ada' }) }) as never;

afterAll(() => setLanguage('en'));

describe.each(Object.entries(labs))('the lab %s', (_, { rounds, text }) => {
  it.each(languageCodes)(
    'has text in %s for every goal and verdict, with valid glossary links',
    async (code) => {
      await setLanguage(code);
      for (const round of rounds) {
        const { choices, goals, verdicts } = round.text();
        expect(choices).toHaveProperty(round.answer);
        const bodies = [
          text.value.conclusion,
          ...Object.entries(round.goals).flatMap(([name, { byHand }]) =>
            byHand ? [] : goals[name]?.(facts).body,
          ),
          ...Object.values(goals).flatMap((goal) => Object.values(goal(facts).turns ?? {})),
          ...Object.keys(round.verdicts).map((name) => verdicts[name]?.explain(facts)),
        ];
        expect(bodies).not.toContain(undefined);
        for (const piece of parseTerms(bodies.join(' ')))
          if (piece.kind === 'term') expect(glossaryText.value).toHaveProperty(piece.id);
      }
    },
  );
});
