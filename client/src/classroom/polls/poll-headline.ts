import type { PollInfo } from '../../api/types.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import type { HeadlineText } from '../../workbench/feature.js';
import { getPollText } from './poll-text.js';
import { pollsText } from './text.js';

/** Returns the headline during a poll: the question with the number of answers, and then with the result. */
export function describePoll(poll: PollInfo): HeadlineText {
  const text = pollsText.value;
  const { ask, scenario, choices } = getPollText(poll);
  const { phase, correctChoice, counts } = poll;
  if (phase !== 'revealed' || counts === null)
    return {
      text: ask,
      why: [text.answered(poll.answered, poll.participants), scenario]
        .filter((each) => each !== '')
        .join(' · '),
    };
  const { first, last } = counts;
  if (correctChoice === null)
    return { text: ask, why: choices.map((choice, i) => `${choice.text}: ${last[i] ?? 0}`).join(' · ') };
  const all = last.reduce((sum, count) => sum + count, 0);
  const parts = [
    all === 0 ? '' : text.correctCount(last[correctChoice] ?? 0, all),
    first === null ? '' : text.correctBeforeDiscussion(first[correctChoice] ?? 0),
  ];
  return {
    text: `${ask} ${markUpNodeName(choices[correctChoice]?.text ?? '')}.`,
    why: parts.filter((each) => each !== '').join(' '),
  };
}
