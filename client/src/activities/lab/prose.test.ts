import { afterEach, expect, it, onTestFinished } from 'vitest';
import { labs } from '../../course/curriculum.js';
import { breakPbft } from '../../course/pbft/break-pbft/lab.js';
import { formatRequest } from '../../course/pbft/break-pbft/slot/SlotTables.js';
import { taskText as pbftText } from '../../course/pbft/break-pbft/task-text.js';
import { taskText } from '../../course/raft/crash-raft/by-hand.js';
import { reserveValueTones } from '../../figure/value-tone.js';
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

it.each([
  { page: 'ko', presets: ['pizza', 'tea'], own: /pizza/, foreign: /피자|녹차|국밥|덮밥|김밥/ },
  { page: 'ko', presets: ['cats', 'dogs'], own: /pizza/, foreign: /피자|녹차|국밥|덮밥|김밥/ },
  { page: 'en', presets: ['피자', '녹차'], own: /피자/, foreign: /(?<!\{)\b(pizza|tea|soup|rice|kimbap)\b/i },
] as const)(
  'names every value as the buttons $presets do on a page in $page',
  async ({ page, presets, own, foreign }) => {
    await setLanguage(page);
    reserveValueTones(() => presets);
    onTestFinished(() => reserveValueTones(() => undefined));
    const listStrings = (text: unknown): readonly string[] => {
      if (typeof text === 'function') return listStrings(text(''));
      return typeof text === 'string' ? [text] : Object.values(text ?? {}).flatMap(listStrings);
    };
    const rounds = Object.values(labs).flatMap((lab) =>
      lab.rounds.map((each) => [each.text(), each.listRules?.()]),
    );
    const strings = listStrings([rounds, taskText.value, pbftText.value, formatRequest(0), formatRequest(1)]);
    expect(strings.join()).toMatch(own);
    expect(strings.filter((each) => foreign.test(each))).toEqual([]);
  },
);
