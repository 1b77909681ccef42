import { unreachable } from '@quorate/protocols/core';
import { formatZxid } from '@quorate/protocols/zab';
import {
  getLog,
  type PaxosAnswer,
  type RaftAnswer,
  type Situation,
  type SituationAnswer,
  type ZabAnswer,
} from '@quorate/runtime/situation';
import { raftRuleBook } from '../../protocols/raft/rule-book.js';
import { getRule } from '../../protocols/rule-book.js';
import { redact } from '../../ui/redaction/redact.js';
import { joinUserTexts } from '../../ui/text/direction.js';
import { joinSentences, markUpNodeName, markUpUserText } from '../../ui/text/sentence.js';
import type { AnnotatedSituation } from '../picture/situation-logs.js';
import { answerText } from './answer.text.js';

/** An answer in the page's language, as marked-up sentences and as annotations of the picture. */
export type AnswerWords = Pick<AnnotatedSituation, 'notes' | 'marked'> & {
  readonly verdict: string;
  /** The rule that decides it. */
  readonly reason: string;
  /** One for each candidate, value or history. A candidate that loses is minor. */
  readonly cases: readonly { readonly sentence: string; readonly isMinor?: boolean }[];
  /** What the answer does not claim. */
  readonly scope: string;
};

/** Nine nodes have 126 smallest quorums. */
const maxListedQuorums = 4;

export function describeAnswer(situation: Situation, answer: SituationAnswer): AnswerWords {
  switch (answer.kind) {
    case 'raft':
      return describeRaft(situation, answer);
    case 'paxos':
      return describePaxos(situation, answer);
    case 'zab':
      return describeZab(situation, answer);
    default:
      return unreachable(answer);
  }
}

function describeRaft(situation: Situation, { quorum, candidates, commonEntries }: RaftAnswer): AnswerWords {
  const { raft: text } = answerText.value;
  const winners = candidates.flatMap(({ line, canWin }) => (canWin ? line : []));
  const cases = candidates
    .toSorted((a, b) => Number(b.canWin) - Number(a.canWin))
    .map(({ line, votes, refusedForTerm, laterTerm, canWin }) => {
      const [name = ''] = markNames(situation, [line]);
      const spent = refusedForTerm.filter((other) => !laterTerm.includes(other));
      const sentence = joinSentences(
        text[canWin ? 'wins' : 'loses'](name, listNames(situation, votes)),
        spent.length > 0 ? text.hasVoted(listNames(situation, spent)) : '',
        laterTerm.length > 0
          ? text[canWin ? 'mustBeFirst' : 'laterTerm'](listNames(situation, laterTerm))
          : '',
      );
      return { sentence, isMinor: !canWin };
    });
  return {
    verdict: winners.length === 0 ? text.nobody : text.winners(markNames(situation, winners)),
    reason: joinSentences(
      text.needs(quorum, situation.nodes.length),
      situation.disabledRules.includes('election-restriction')
        ? text.noRestriction
        : getRule(raftRuleBook, 'election-restriction').statement,
      commonEntries > 0 ? text.common(winners.length, commonEntries) : '',
    ),
    cases,
    scope: text.scope,
    notes: situation.nodes.map((_, line) => (winners.includes(line) ? text.canWin : null)),
    marked: getLog(situation.nodes[winners[0] ?? 0]?.state ?? null)
      .slice(0, commonEntries)
      .map((epoch, i) => ({ index: i + 1, epoch })),
  };
}

function describePaxos(situation: Situation, answer: PaxosAnswer): AnswerWords {
  const { quorum, chosen, alsoChosen, mayHaveLostChoice, proposals } = answer;
  const { paxos: text, noQuorum } = answerText.value;
  const quote = (value: string): string => markUpUserText(redact(value));
  const rule = text.rule(quorum, situation.nodes.length);
  const cases = proposals.map(({ value, quorums }) => {
    const promisers = proposals.length === 1 ? null : listQuorums(situation, quorums);
    return { sentence: value === null ? text.free(promisers) : text.bound(quote(value), promisers) };
  });
  // The projector shows no cases, so the reason sums them up.
  const varies = cases.length > 1;
  const bound = proposals.flatMap(({ value }) => (value === null ? [] : quote(value)));
  const outlook = varies
    ? text.depends(bound, bound.length < proposals.length)
    : (cases[0]?.sentence ?? noQuorum);
  const conclude = (verdict: string, evidence = ''): AnswerWords => ({
    verdict,
    reason: joinSentences(rule, evidence, outlook),
    cases: varies ? cases : [],
    scope: text.scope,
  });
  if (chosen === null) return conclude(mayHaveLostChoice ? text.noneHeld : text.none);
  if (alsoChosen.length > 0) return conclude(text.several([chosen.value, ...alsoChosen].map(quote)));
  const [value, acceptors] = [quote(chosen.value), listNames(situation, chosen.acceptors)];
  return chosen.isCertain
    ? conclude(text.chosen(value), text.accepted(acceptors, chosen.ballot))
    : conclude(text.maybe(value), text.unclear(acceptors));
}

function describeZab(situation: Situation, { quorum, histories }: ZabAnswer): AnswerWords {
  const { zab: text, noQuorum } = answerText.value;
  const [first, second] = histories;
  const cases = histories.map(({ holders, epoch, zxid, quorums }) => ({
    sentence: text.adopted(
      markNames(situation, holders),
      epoch,
      zxid.epoch === 0 ? null : formatZxid(zxid),
      second === undefined ? null : listQuorums(situation, quorums),
    ),
  }));
  return {
    verdict:
      first === undefined ? noQuorum : second ? text.depends : text.only(markNames(situation, first.holders)),
    reason: text.rule(quorum, situation.nodes.length),
    cases,
    scope: text.scope,
  };
}

function listNames({ nodes }: Situation, lines: readonly number[]): string[] {
  return lines.map((line) => redact(nodes[line]?.name ?? ''));
}

function markNames(situation: Situation, lines: readonly number[]): string[] {
  return listNames(situation, lines).map(markUpNodeName);
}

function listQuorums(situation: Situation, quorums: readonly (readonly number[])[]): string {
  const sets = quorums
    .slice(0, maxListedQuorums)
    .map((lines) => `{${joinUserTexts(listNames(situation, lines))}}`);
  return answerText.value.quorums(sets, quorums.length - sets.length);
}
