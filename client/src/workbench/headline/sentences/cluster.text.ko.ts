import type { ClaimFields } from '../../../protocols/claim.js';
import { summarizeNames } from '../../../ui/text/lists.ko.js';
import { formatNumber } from '../../../ui/text/sentence.js';
import type { clusterSentences as english } from './cluster.text.js';
import { object, subject } from './particles.js';
import type { SentenceContext } from './sentences.js';

const about =
  (predicate: string) =>
  ({ nodes }: Pick<ClaimFields, 'nodes'>, { isOwn }: SentenceContext): string =>
    `${subject(isOwn ? '내 노드' : nodes)} ${predicate}.`;

const linksOf = (ends: readonly string[]): string =>
  `${ends.join('–') || '모든'}${ends.length === 1 ? '의' : ''} 링크`;

const waits = (value: string): string => `${subject(`“${value}”`)} 대기 중입니다.`;

const questions = {
  raft: '누가 리더가 될 수 있을까요?',
  paxos: '어떤 값이 선택될 수 있을까요?',
  zab: '클러스터는 누구의 히스토리를 따르게 될까요?',
  other: '어떤 일이 일어날까요?',
};

export const clusterSentences: typeof english.value = {
  crashed: about('다운되었습니다'),
  unresponsive: about('응답하지 않습니다'),
  left: about('나갔습니다'),
  restarted: about('재시작했습니다'),
  'disk-lost': about('디스크를 잃었습니다'),
  'state-forgotten': about('저장하거나 응답했던 내용을 모두 잊은 채 재시작했습니다'),
  back: about('돌아왔습니다'),
  isolated: about('고립되었습니다'),
  partitions: ({ count }) => `네트워크가 ${count}개로 나뉘었습니다.`,
  'one-way-cut': ({ node, other }) => `${node}의 메시지가 ${other}에게 가지 않습니다.`,
  'link-cut': ({ node, other }) => `${linksOf([node, other])}가 끊겼습니다.`,
  'links-cut': '일부 링크가 끊겼습니다.',
  healed: '네트워크가 복구되었습니다.',
  'slow-links': ({ nodes }) => `${linksOf(nodes)}가 느려졌습니다.`,
  'lossy-links': ({ nodes }) => `${linksOf(nodes)}에서 메시지가 유실됩니다.`,
  'duplicating-links': ({ nodes }) => `${linksOf(nodes)}에서 메시지가 중복됩니다.`,
  'skewed-clock': ({ node }) => `${node}의 시계가 어긋났습니다.`,
  'fault-cleared': '장애가 해제되었습니다.',

  'all-down': '모든 노드가 다운되었습니다.',
  'safe-on-disk': ({ count }, { terms }) =>
    `${terms.committed}된 명령 ${formatNumber(count)}개는 디스크에 남아 있습니다.`,
  running: ({ count, of }) => `노드 ${of}개 중 ${count}개가 실행 중입니다.`,
  'quorum-present': ({ count, needed, of }) =>
    `${count === of ? `노드 ${of}개가 모두` : `${of}개 중 ${count}개가`} 참여 중이고, 정족수(quorum)는 ${needed}개입니다.${count === needed ? ' 하나만 더 빠져도 멈춥니다.' : ''}`,
  'quorum-size': ({ needed, of }) => `노드 ${of}개 중 ${needed}개(정족수)가 있어야 결정할 수 있습니다.`,
  'too-many-faults': ({ waiting }) =>
    `장애가 너무 많아 ${waiting === null ? '정족수가 모자랍니다.' : waits(waiting)}`,
  remaining: ({ nodes, count }) =>
    `${object(nodes)} 빼면 ${count === 0 ? '남는 노드가 없습니다' : `${count}개뿐입니다`}.`,
  'no-side': ({ waiting }) =>
    waiting === null ? '어느 쪽도 정족수를 못 채웁니다.' : `정족수가 모자라 ${waits(waiting)}`,
  'largest-side': ({ count }) => `가장 큰 쪽도 ${count}개뿐입니다.`,
  'sparse-votes': ({ needed }) =>
    `레플리카 ${needed}개가 각자 ${needed}표씩 모아야 하는데, 도착하는 표가 모자랍니다.`,
  minority: ({ node }, { isOwn }) => `${isOwn ? '내 노드' : node} 쪽은 정족수가 모자랍니다.`,
  'this-side': ({ count }) => `이쪽은 ${count}개뿐입니다.`,
  'asleep-or-offline': '다른 기기가 잠겼거나 이 기기가 오프라인입니다. 응답이 없으니 어느 쪽인지는 모릅니다.',

  connecting: '다른 노드에 연결하는 중…',
  'awaiting-reports': ({ nodes }) => `${summarizeNames(nodes)}의 상태 보고를 기다리는 중…`,
  starting: ({ protocol }) => `${protocol} 노드를 시작하는 중…`,
  stopped: '실행이 종료되었습니다.',
  'timeline-stays': '다음 실행을 시작할 때까지 이벤트는 타임라인에 남습니다.',
  paused: '클러스터가 일시정지되어 있습니다.',
  question: (claim) => questions[claim.topic],
  'typed-question': ({ question }) => question,
  'starts-crashed': ({ nodes }) => `${subject(nodes)} 다운된 상태입니다.`,
  'you-are': ({ node }) => `내 노드는 ${node}입니다.`,
  poll: ({ text }) => text,
};
