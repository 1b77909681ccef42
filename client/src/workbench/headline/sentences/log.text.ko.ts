import type { ClaimFields } from '../../../protocols/claim.js';
import { appendKoreanParticle } from '../../../ui/text/josa.js';
import { summarizeNames } from '../../../ui/text/lists.ko.js';
import type { logSentences as english } from './log.text.js';
import { object, subject, topic } from './particles.js';
import type { SentenceContext } from './sentences.js';

const leads =
  (modifier: string) =>
  ({ node }: Pick<ClaimFields, 'node'>, { isOwn, terms }: SentenceContext): string =>
    `${subject(isOwn ? '내 노드' : node)} ${modifier}${terms.leader}입니다.`;

/** Begins a sentence whose verb says that these nodes store an entry. */
const holders = ({ count, of, isLowerBound }: Pick<ClaimFields, 'count' | 'of' | 'isLowerBound'>): string =>
  count === of ? `노드 ${of}개가 모두` : `노드 ${of}개 중 ${isLowerBound ? '적어도 ' : ''}${count}개가`;

const outputVerbs = { delivered: '전달', decided: '결정', committed: '커밋', executed: '실행' } as const;

export const logSentences: typeof english.value = {
  leads: leads(''),
  'newly-leads': leads('새 '),
  'still-leads': leads('계속 '),
  'program-leads': ({ node }, { terms }) => `${subject(node)} ${terms.leader}입니다.`,
  'program-output': ({ nodes, output, value, of }) =>
    `${nodes.length === of ? '모든 노드가' : subject(nodes)} ${object(`“${value}”`)} ${outputVerbs[output]}했습니다.`,
  'program-reply': ({ node, value }) =>
    `${subject(node)} ${appendKoreanParticle(`“${value}”`, '으로/로')} 응답했습니다.`,
  'no-leader': (_, { terms }) => `${subject(terms.leader)} 없습니다.`,
  'leader-lacks-quorum': (_, { terms }) => `${subject(terms.leader)} 정족수를 잃었습니다.`,
  'stale-leader': ({ node, epoch, otherEpoch }, { terms }) =>
    `${terms.staleLeader} ${topic(node)} ${subject(terms.epochLabel(otherEpoch))} 시작된 줄 모르고 아직 ${terms.epochLabel(epoch)}에 머물러 있습니다.`,
  'gave-way': ({ node, epoch, otherEpoch }, { terms }) =>
    `${terms.epochLabel(epoch)}의 리더였던 ${topic(node)} ${subject(terms.epochLabel(otherEpoch))} 시작된 것을 알고 물러난 뒤, 로그를 따라잡았습니다.`,
  'catching-up': ({ nodes }) => `${topic(nodes)} 아직 다른 노드를 따라잡지 못했습니다.`,
  'caught-up': ({ nodes, other }) => `${subject(nodes)} ${other}의 로그를 따라잡았습니다.`,
  'nothing-lost': '사라진 명령은 없습니다.',
  repairing: ({ node, nodes }) =>
    `${subject(node)} ${summarizeNames(nodes)}의 로그를 자기 로그에 맞추고 있습니다.`,
  repaired: ({ nodes }) => `${topic(nodes)} 리더에게 없는 엔트리를 버렸습니다.`,
  'extra-entries': ({ nodes, other }) =>
    `${summarizeNames(nodes)}의 남는 엔트리는 ${subject(other)} 새 엔트리를 추가할 때 지워집니다.`,

  submitted: ({ node, value, origin }, { isOwn }) =>
    `${origin === 'lab' ? '실습 스크립트가' : isOwn ? '내가' : subject(node)} ${object(`“${value}”`)} 보냈습니다.`,
  replicating: (claim) =>
    claim.count < claim.needed
      ? `${holders(claim)} 저장했습니다. ${claim.needed}개(정족수)가 저장해야 커밋됩니다.`
      : `${holders(claim)} 저장했지만, 리더는 정족수가 찬 것을 아직 모릅니다.`,
  'needs-prepares': ({ count }) => `백업에게서 같은 내용의 PREPARE를 ${count}개 더 받아야 합니다.`,
  prepared: 'PREPARE가 충분히 모여 이제 COMMIT을 주고받습니다.',
  stuck: ({ value }) => `이전 리더가 ${object(`“${value}”`)} 처리하지 못합니다.`,
  superseded: ({ node, epoch }, { terms }) =>
    `과반수가 이미 ${appendKoreanParticle(terms.epochLabel(epoch), '으로/로')} 넘어갔으므로 ${topic(node)} 정족수를 채울 수 없습니다.`,
  committed: ({ node, value, origin }, { isOwn, terms }) =>
    `${{ user: isOwn ? '내 명령 ' : `${node}의 `, lab: '실습 스크립트의 ', situation: '' }[origin]}${subject(`“${value}”`)} ${terms.committed}되었습니다.`,
  permanent: (claim) =>
    `${holders(claim)} 저장했습니다. 정족수(${claim.needed}개)를 채워 이제 사라지지 않습니다.`,
  stored: (claim) => `${holders(claim)} 저장했습니다. 정족수는 ${claim.needed}개입니다.`,
  'voted-once-for': ({ needed, of }) => `정족수(${of}개 중 ${needed}개)가 한 번만 찬성했습니다.`,
  'voted-twice-for': ({ needed, of }) =>
    `정족수(${of}개 중 ${needed}개)가 PREPARE로 한 번, COMMIT으로 또 한 번 찬성했습니다.`,
  'chosen-for-slot': '2단계에서 정족수가 수락했으므로 이 슬롯에 다른 값은 선택(chosen)될 수 없습니다.',
  'ordered-after': ({ other, otherValue }, { terms }) =>
    `${subject(terms.leader)} 이 명령을 ${other}의 “${otherValue}” 바로 뒤에 놓았습니다.`,
  forwarded: ({ node, other }) => `${node}–${other} 링크가 끊겨 다른 노드가 중계했습니다.`,
  resent: '이전 리더가 커밋하지 못한 명령이라 새 리더에게 다시 보냈습니다.',
  deduplicated: ({ value }) => `다시 보낸 ${topic(`“${value}”`)} 한 번만 실행됩니다.`,
  overwritten: ({ node, value }) => `${node}의 로그에서 ${subject(`“${value}”`)} 덮어쓰였습니다.`,
  'was-uncommitted': '커밋되지 않은 엔트리여서 새 리더가 덮어썼습니다.',
};
