import {
  type AnyProtocolManifest,
  getChangeableRules,
  judgeQuorums,
  type QuorumOption,
  type QuorumSizes,
  type SafetyRule,
  safetyRules,
} from '@quorate/protocols/core';
import { refuse } from './problems.js';
import type { Setting } from './syntax/draft.js';
import { isNothing, Vocabulary } from './syntax/keywords.js';
import type { TypedQuorum } from './syntax/quorum-lines.js';
import { joinTokens } from './syntax/tokens.js';

/** Words that may surround a rule's name, and that the spellings below leave out. */
const filler = /^(?:no|not|don['’]?t|do|off|without|and|the|an?|rule|disabled|끔|끄기|꺼짐|없음|규칙)$/i;

/** Each rule's id, its names on the screen, and what else people call it. */
const ruleNames = new Vocabulary<SafetyRule>({
  'election-restriction': 'election restriction, up-to-date check, 선거 제한',
  'commit-current-term-only': 'commit current term only, commit only current term, 현재 임기만 커밋',
  'log-consistency-check': 'log consistency check, consistency check, 일관성 검사, 로그 일관성 검사',
  'joint-consensus': 'joint consensus, 공동 합의',
  deduplication: 'deduplication, dedup, execute each command once, 중복 제거',
  'adopt-accepted-value': 'adopt accepted value, adopt accepted values, 수락된 값 이어받기',
  'keep-promise': 'keep promise, keep promises, 약속 지키기',
  'reject-older-epochs': 'reject older epochs, 이전 에포크 거절',
  'most-recent-history': 'most recent history, start from most recent history, 가장 최신인 히스토리로 시작',
  'save-vote': 'save vote, save votes, saving vote, persist vote, persist votes, persist votedFor, 투표 저장',
  'confirm-reads':
    'confirm reads, confirm read, confirm before reading, confirm read with majority, confirm reads with majority, ' +
    'read index, 읽기 전에 확인, 읽기 확인',
  'save-promises':
    'save promises, save promise, saving promises, persist promises, persist promise, 약속 저장',
  'commit-phase': 'commit phase, commit with second quorum, 커밋 단계, 정족수를 한 번 더 모아 커밋',
  'check-new-view': 'check new-view, new-view check, verify new-view, new-view 검증',
});
const maxNameWords = 6;

/** Reads `save the vote, deduplication` or `no election restriction`. */
export function readDisabledRules(setting: Setting | undefined, manifest: AnyProtocolManifest): SafetyRule[] {
  if (setting === undefined || setting.tokens.every(isNothing)) return [];
  const known = safetyRules.filter((rule) => getChangeableRules(manifest).rules.includes(rule));
  const tokens = setting.tokens.flatMap((token) => (token.kind === 'group' ? token.tokens : [token]));
  const words = tokens.filter(({ kind, text }) => kind !== 'mark' && !filler.test(text));
  const rules = new Set<SafetyRule>();
  do {
    // One name may begin with another, so the longest wins.
    const matches = words
      .slice(0, maxNameWords)
      .map((_, i) => ruleNames.find(joinTokens(words.slice(0, i + 1))));
    const last = matches.findLastIndex((rule) => rule !== undefined && known.includes(rule));
    const text = joinTokens(words.length > 0 ? words : tokens);
    rules.add(matches[last] ?? refuse(setting.line, { kind: 'unknownRule', text, known }));
    words.splice(0, last + 1);
  } while (words.length > 0);
  return known.filter((rule) => rules.has(rule));
}

/** Returns the typed sizes that differ from the standard ones. Under Paxos, a plain `quorum` is that of both phases. */
export function readQuorumSizes(
  typed: readonly TypedQuorum[],
  manifest: AnyProtocolManifest,
  nodes: number,
): QuorumSizes {
  const { quorums } = judgeQuorums(manifest, nodes, {});
  const sizes: { [Option in QuorumOption]?: number } = {};
  const given = new Set<QuorumOption>();
  for (const { option, line, label, size, of } of typed) {
    const meant = quorums.filter((each) => option === 'quorumSize' || option === each.option);
    if (meant.length === 0) refuse(line, { kind: 'fixedQuorum', text: label, protocol: manifest.name });
    if (of !== null && of !== nodes) refuse(line, { kind: 'wrongNodeCount', count: of, listed: nodes });
    if (size !== null && (size < 1 || size > nodes)) refuse(line, { kind: 'quorumSize', size, nodes });
    for (const each of meant) {
      if (given.has(each.option)) refuse(line, { kind: 'repeated', text: label });
      given.add(each.option);
      if (size !== null && size !== each.standard) sizes[each.option] = size;
    }
  }
  return sizes;
}
