import { afterEach, expect, it } from 'vitest';
import { labs } from '../../course/curriculum.js';
import { breakPbft } from '../../course/pbft/break-pbft/lab.js';
import { taskText } from '../../course/raft/crash-raft/by-hand.js';
import { setLanguage } from '../../ui/text/language.js';
import { defineRoundText } from './prose.js';

afterEach(() => setLanguage('en'));

// The build reads a script without running it, so it misses goals that are computed or come from another folder.
it.each(Object.entries(labs))('has text for every goal and verdict of %s', (_, { rounds }) => {
  for (const round of rounds) {
    const { choices, goals, verdicts } = round.text();
    expect(choices).toHaveProperty(round.answer);
    expect(Object.keys(goals)).toEqual(Object.keys(round.goals).filter((name) => !round.goals[name]?.byHand));
    expect(Object.keys(verdicts)).toEqual(Object.keys(round.verdicts));
  }
});

it('fills in a list in every variant of a goal', () => {
  const crash = { body: '{down}', hint: '{down-and}', turns: { leader: '{down-count}' } };
  const content = { rounds: { first: { goals: { crash }, remarks: {}, verdicts: {} } } };
  const { goals } = defineRoundText({ id: 'example', content }, 'first')();
  expect(goals['crash']?.({ down: ['Ada', 'Jun', 'Oto'] })).toEqual({
    body: 'Ada, Jun, Oto',
    hint: 'Ada, Jun and Oto',
    turns: { leader: '3' },
  });
});

it('follows the language, and adapts Korean particles to the facts', async () => {
  const explain = () =>
    breakPbft.rounds[3]?.text().verdicts['violated']?.explain({ byzantine: ['Ada', 'Jun'] });
  expect(explain()).toContain('Ada and Jun');
  await setLanguage('ko');
  expect(explain()).toContain('Ada와 Jun이');
  expect(taskText.value.vote.sentence('Jun', 3)).toMatch(/Jun이 .*3/);
});
