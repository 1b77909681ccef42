import { appendKoreanParticle } from '../../ui/text/josa.js';
import { summarizeNames } from '../../ui/text/lists.ko.js';
import { formatNumber } from '../../ui/text/sentence.js';
import type { Copies, eventText, invariantsText, labelsText, quorumText, wordingText } from './text.js';

/** Begins a sentence whose verb says that these nodes store an entry. */
const holders = ({ count, of, isLowerBound }: Copies): string =>
  count === of ? `노드 ${of}개가 모두` : `노드 ${of}개 중 ${isLowerBound ? '적어도 ' : ''}${count}개가`;

export const wording: typeof wordingText.value = {
  leader: '리더',
  staleLeader: '이전 리더',
  epoch: '에포크',
  epochLabel: (epoch) => `에포크 ${epoch}`,
  noLeader: '리더가 없습니다.',
  groupLeader: (name, epoch) => `리더 ${name}, ${epoch}`,
  groupNoLeader: (epoch) => `리더 없음, ${epoch}`,

  committedSoFar: '지금까지 커밋된 명령',
  allDownWhy: (words) =>
    words === 0 ? '' : `커밋된 명령 ${formatNumber(words)}개는 디스크에 남아 있습니다.`,
  notCommittedWhy: (copies, needed) =>
    copies.count < needed
      ? `${holders(copies)} 저장했습니다. 커밋하려면 정족수인 ${needed}개가 필요합니다.`
      : `${holders(copies)} 저장했지만, 리더가 아직 정족수를 확인하지 못했습니다.`,
  committed: (author, word) => `${author}의 ${appendKoreanParticle(`“${word}”`, '이/가')} 커밋되었습니다.`,
  committedWhy: (copies, needed) =>
    `${holders(copies)} 저장했습니다. 정족수 ${needed}개를 채웠으므로 사라지지 않습니다.`,
  committedOnRetry: '이전 리더가 커밋하지 못해 새 리더에게 다시 보냈습니다.',
  overwritten: (node, word) =>
    `${node}의 로그에서 ${appendKoreanParticle(`“${word}”`, '이/가')} 덮어쓰였습니다.`,
  overwrittenWhy: '커밋되지 않은 엔트리여서 새 리더가 덮어썼습니다.',
  ownCommitted: (word) => `내 명령 ${appendKoreanParticle(`“${word}”`, '이/가')} 커밋되었습니다.`,

  pauseAtCandidacy: '선거가 시작될 때',
  pauseAtLead: '리더가 선출될 때',
  pauseAtCommit: '명령이 커밋될 때',
  pauseAtVote: '후보가 표를 받을 때',
};

export const timelineEvents: typeof eventText.value = {
  lab: '실습 스크립트',
  submitted: (author, word) =>
    `${author === null ? '내가' : appendKoreanParticle(author, '이/가')} ${appendKoreanParticle(`“${word}”`, '을/를')} 보냈습니다.`,
  prepares: (node) => `1단계: ${appendKoreanParticle(node, '이/가')} Prepare를 보냅니다.`,
  proposes: (node, value) =>
    `2단계: ${appendKoreanParticle(node, '이/가')} ${appendKoreanParticle(`“${value}”`, '을/를')} 제안합니다.`,
  bound: (node, value) =>
    `2단계: ${appendKoreanParticle(node, '은/는')} ${appendKoreanParticle(`“${value}”`, '을/를')} 제안해야 합니다.`,
  chosen: (by, value) => `${by}의 ${appendKoreanParticle(`“${value}”`, '이/가')} 선택되었습니다.`,
};

const waits = (command: string): string => `${appendKoreanParticle(`“${command}”`, '이/가')} 대기합니다.`;
const rule = (needed: number, of: number): string =>
  `결정하려면 정족수(quorum)인 ${of}개 중 ${needed}개가 필요합니다.`;

export const quorum: typeof quorumText.value = {
  enough: (count, of, needed) =>
    `정족수(quorum)는 ${of}개 중 ${needed}개이고, ${count}개가 참여합니다.${count === needed ? ' 여유가 없습니다.' : ''}`,
  tooMany: (command) => `장애가 너무 많아 ${command === null ? '정족수 미달입니다.' : waits(command)}`,
  tooManyWhy: (needed, of, names) =>
    `${rule(needed, of)} ${summarizeNames(names)} 없이는 ${of - names.length}개만 남습니다.`,
  noSide: (command) =>
    command === null ? '어느 쪽도 정족수가 안 됩니다.' : `정족수 미달로 ${waits(command)}`,
  noSideWhy: (needed, of, most) => `${rule(needed, of)} 가장 큰 쪽도 ${most}개뿐입니다.`,
  sparseWhy: (needed) =>
    `도착하는 표가 너무 적습니다. 레플리카 ${needed}개가 저마다 ${needed}표를 모아야 합니다.`,
  unreachable: (node) =>
    `${node === null ? '' : `${appendKoreanParticle(node, '은/는')} `}정족수에 닿지 못합니다.`,
  unreachableWhy: (needed, of, reached) => `${rule(needed, of)} 이쪽은 ${reached}개뿐입니다.`,
  aloneWhy: '다른 기기가 잠겼거나 이 기기가 오프라인입니다. 응답이 없는 것만으로는 알 수 없습니다.',
};

export const invariants: typeof invariantsText.value = {
  'commit-monotonic': {
    name: '적용 인덱스 단조 증가',
    description: '노드가 동작하는 동안 적용 인덱스는 줄어들지 않습니다.',
  },
  agreement: { name: '일치성', description: '두 노드가 같은 위치에서 서로 다른 명령을 실행하지 않습니다.' },
  'no-duplication': { name: '중복 없음', description: '노드는 같은 메시지를 두 번 전달하지 않습니다.' },
  'at-most-once': {
    name: '최대 한 번 실행',
    description: '클라이언트가 재시도해도 명령은 최대 한 번만 실행됩니다.',
  },
  'fresh-reads': { name: '최신 읽기', description: '읽기에는 그 전에 커밋된 쓰기가 모두 반영됩니다.' },
  integrity: { name: '무결성', description: '브로드캐스트된 메시지만, 내용 그대로 전달됩니다.' },
  fifo: { name: 'FIFO 순서', description: '보낸 순서대로 전달됩니다.' },
  'fifo-order': { name: 'FIFO 순서', description: '보낸 순서대로 전달됩니다.' },
};

export const figureLabels: typeof labelsText.value = {
  heartbeat: '하트비트',
  request: '요청',
  reply: '응답',
  redirect: '리더 아님',
  rejected: '거절',
  voteGranted: '찬성',
  voteDenied: '반대',
  voteFor: (name) => `${name}에게 투표`,
  stored: (index) => `#${index} 저장 완료`,
  commit: (index) => `하트비트, #${index} 커밋`,
  chosen: (slot) => `하트비트, #${slot} 선택됨`,
  duplicate: '중복',
  bogus: '제안된 적 없음',
  headings: {
    index: '인덱스',
    slot: '슬롯',
    sequence: '번호',
    order: '순서',
    delivered: '전달 순서',
    outputs: '출력',
  },
  paxosColumns: ['약속', '수락', '학습'],
  wants: (value) => `${value} 제안 중`,
  lacks: (sequence) => `#${sequence} 대기 중`,
  holdsLease: '리스 보유',
  grantedLease: '리스 승인',
  sender: (value) => `보냄: ${value}`,
  delivered: (value) => `전달됨: ${value}`,
  notDelivered: (value) => `미전달: ${value}`,
  relayed: (value, by) => `${by} 중계: ${value}`,
  suspects: (names) => `${names.join('·')} 의심`,
  suspectsMany: (count) => `노드 ${count}개 의심`,
  tree: 'znode',
  paths: '경로별 최신 값',
  learned: '학습한 값',
  broadcasts: '브로드캐스트',
  reached: (nodes) => `노드 ${nodes}개가 전달`,
  spread: (hops, copies) => `${hops}홉, 사본 ${copies}개`,
};
