import { appendKoreanParticle } from '../../ui/text/josa.js';
import { formatEntryRange, summarizeNames } from '../../ui/text/lists.ko.js';
import { formatNumber } from '../../ui/text/sentence.js';
import type { historyText } from './text.js';

const subject = (name: string): string => appendKoreanParticle(name, '이/가');
const object = (word: string): string => appendKoreanParticle(`“${word}”`, '을/를');

export const history: typeof historyText.value = {
  title: '지난 일',
  hint: '▶를 누르면 천천히 다시 봅니다',
  replay: '다시 보기',
  empty: '아직 아무 일도 없었습니다.',
  elected: (node, leader, epoch) => `${subject(node)} ${epoch}의 ${subject(leader)} 되었습니다.`,
  crashed: (names) => `${subject(summarizeNames(names))} 다운되었습니다.`,
  silent: (names) => `${summarizeNames(names)}의 응답이 끊겼습니다.`,
  left: (names) => `${subject(summarizeNames(names))} 클러스터에서 나갔습니다.`,
  restarted: (node) => `${subject(node)} 재시작했습니다.`,
  diskLost: (node) => `${subject(node)} 빈 디스크로 재시작했습니다.`,
  crashedAndRestarted: (node) => `${subject(node)} 다운되었다가 재시작했습니다.`,
  joined: (node) => `${subject(node)} 투표 노드로 합류했습니다.`,
  byzantine: {
    silent: (node) => `${subject(node)} 침묵하기 시작했습니다.`,
    equivocating: (node) => `${subject(node)} 거짓말을 하기 시작했습니다.`,
    'forge-votes': (node) => `${subject(node)} 표를 위조하기 시작했습니다.`,
    colluding: (node) => `${subject(node)} 공모하기 시작했습니다.`,
  },
  disputed: (word) => `일부 노드는 ${object(word)} 받았고, 다른 노드는 같은 자리에 다른 값을 받았습니다.`,
  reconnected: (node) => `${subject(node)} 돌아왔습니다.`,
  partitioned: (names) => `${subject(summarizeNames(names))} 나머지 노드와 분리되었습니다.`,
  parts: (count) => `네트워크가 파티션 ${count}개로 나뉘었습니다.`,
  link: (from, to) => `${from}–${to} 링크가 끊겼습니다.`,
  oneWay: (from, to) => `${from}에서 ${to} 쪽으로 가는 링크가 끊겼습니다.`,
  links: '일부 링크가 끊겼습니다.',
  healed: '네트워크가 복구되었습니다.',
  commands: (count) => `명령 ${formatNumber(count)}개가 확정되었습니다.`,
  truncated: (node, first, last) =>
    `${appendKoreanParticle(node, '이/가')} 리더의 로그에 맞추려고 ${appendKoreanParticle(formatEntryRange(first, last), '을/를')} 버렸습니다.`,
  retried: (word) => `${object(word)} 다시 보냈습니다.`,
  deduplicated: (word) => `두 번째 ${appendKoreanParticle(`“${word}”`, '은/는')} 중복이어서 건너뛰었습니다.`,
  executedAgain: (word) => `두 번째 “${word}”도 실행했습니다.`,
  equivocation: (leader) => `${subject(leader)} 서로 충돌하는 제안을 보냈습니다.`,
  prepared: (node, epoch) =>
    `${subject(node)} ${appendKoreanParticle(epoch, '으로/로')} Prepare를 보냈습니다.`,
  proposed: (node, value) => `${subject(node)} ${object(value)} 제안했습니다.`,
  bound: (node, value) =>
    `${appendKoreanParticle(node, '은/는')} 이미 수락된 ${object(value)} 제안해야 했습니다.`,
  broadcast: (node, text) => `${subject(node)} ${object(text)} 브로드캐스트했습니다.`,
  broadcasts: (count) => `메시지 ${formatNumber(count)}개가 브로드캐스트되었습니다.`,
  deliveredByAll: (text) => `실행 중인 모든 노드에 ${subject(`“${text}”`)} 전달되었습니다.`,
};
