import { appendKoreanParticle } from '../../ui/text/josa.js';
import { summarizeNames } from '../../ui/text/names.ko.js';
import { formatNumber } from '../../ui/text/sentence.js';
import type { narrationText, ownCommandText } from './text.js';

function shortNames(names: readonly string[]): string {
  return names.length > 2 ? `노드 ${formatNumber(names.length)}개` : names.join(', ');
}

export const narration: typeof narrationText.value = {
  title: '해설',
  time: '타임라인',
  joinedCount: (count) => `${formatNumber(count)}명 참여`,
  now: '현재',
  past: '과거',
  projectorShowsPast: '프로젝터에 과거 시점이 표시되고 있습니다.',
  earlier: (count) => `이전 이벤트 ${formatNumber(count)}개`,
  later: (count) => `이후 ${formatNumber(count)}개`,
  before: '뒤로',
  nothingBefore: '아직 이벤트가 없습니다.',
  isNow: '현재 시점입니다.',
  slowly: '천천히 다시 보기',
  timeline: {
    partitioned: (names) => `파티션: ${shortNames(names)}`,
    parts: (count) => `파티션 ${count}개`,
    link: (from, to, isBoth) => `${from} ${isBoth ? '↔' : '→'} ${to} 끊김`,
    links: '일부 링크 끊김',
    connected: '네트워크 복구',
  },
  cut: {
    healed: '네트워크가 복구되었습니다.',
    healedWhy: '이제 끊긴 링크가 없습니다.',
    partitioned: (names) => `네트워크 파티션: ${summarizeNames(names)} 고립`,
    ownPartitioned: '네트워크 파티션: 내 노드가 고립되었습니다.',
    partitionedWhy: '파티션(partition) 너머로는 어느 방향으로도 메시지가 가지 않습니다.',
    parts: (count) => `네트워크가 파티션 ${count}개로 나뉘었습니다.`,
    partsWhy: '파티션(partition) 사이에는 메시지가 오가지 않습니다.',
    oneWay: (from, to) => `${from}의 메시지가 ${to}에게 가지 않습니다.`,
    oneWayWhy: (from, to) => `${to}의 메시지는 ${from}에게 갑니다. 링크가 한 방향만 끊겼습니다.`,
    link: (from, to) => `${appendKoreanParticle(from, '과/와')} ${to} 사이의 링크가 끊겼습니다.`,
    linkWhy: '다른 노드는 둘 모두와 통신할 수 있습니다.',
    from: (node, reached, others) =>
      reached === 0
        ? `${node}의 메시지는 어느 노드에도 가지 않습니다.`
        : `${node}의 메시지는 다른 노드 ${others}개 중 ${reached}개에만 갑니다.`,
    fromWhy: '링크가 한 방향만 끊겨서 메시지를 받을 수는 있습니다.',
    links: '일부 링크가 끊겼습니다.',
    linksWhy: '직접 통신하지 못하는 노드들이 있지만 고립된 노드는 없습니다.',
  },
  noQuorum: (needed) => `정족수 미달: 어느 파티션도 동작 중인 노드가 ${needed}개에 못 미칩니다.`,
  violatedAfter: (cause) => `안전성 위반. ${cause}`,
  silentWhy: '다른 노드는 다운된 노드와 느린 노드를 구별할 수 없습니다.',
  leaderInMinorityWhy: (needed, of) =>
    `이 파티션은 정족수(quorum, ${of}개 중 ${needed}개)에 못 미칩니다. 양쪽에서 명령을 보내 보세요.`,
  connecting: { text: '다른 노드에 연결하는 중…', why: '' },
  stopped: { text: '실행이 중지되었습니다.', why: '다음 실행을 시작할 때까지 이벤트는 타임라인에 남습니다.' },
  toEnd: '끝으로',
  end: '끝',
};

export const ownCommand: typeof ownCommandText.value = {
  submitted: (command) => `${appendKoreanParticle(`“${command}”`, '을/를')} 보냈습니다.`,
  paused: (command) =>
    `클러스터가 일시정지되어 ${appendKoreanParticle(`“${command}”`, '이/가')} 대기 중입니다.`,
  slowNetwork: (command, times) =>
    `네트워크가 느려 ${appendKoreanParticle(`“${command}”`, '이/가')} 대기 중입니다. 타임아웃을 ${times}배로 늘렸습니다.`,
  waiting: {
    'no-majority': (command) =>
      `동작 중인 노드가 정족수에 못 미쳐 ${appendKoreanParticle(`“${command}”`, '이/가')} 대기 중입니다.`,
    partitioned: (command) =>
      `내 노드가 정족수에 닿지 못해 ${appendKoreanParticle(`“${command}”`, '이/가')} 대기 중입니다.`,
    'no-leader': (command, leader) =>
      `내 명령 ${appendKoreanParticle(`“${command}”`, '이/가')} 새 ${appendKoreanParticle(leader, '을/를')} 기다립니다.`,
  },
  failed: (command, reason) => `“${command}”의 결과를 받지 못했습니다. ${reason}`,
  chosen: (value) => `${appendKoreanParticle(`“${value}”`, '이/가')} 선택되었습니다.`,
  notChosen: (own, by, value) =>
    `${appendKoreanParticle(`“${own}”`, '이/가')} 아니라 ${by}의 ${appendKoreanParticle(`“${value}”`, '이/가')} 선택되었습니다.`,
  returned: (command, value) => `“${command}”의 결과는 “${value}”입니다.`,
  notFound: (command) => `“${command}”에 해당하는 값이 없습니다.`,
  upToDate: '다음 읽기에는 이전 쓰기가 모두 반영됩니다.',
  mismatch: (value) => `바꾸지 않았습니다. 현재 값은 “${value}”입니다.`,
  noSpace: {
    'quota-exceeded': '저장 공간 할당량을 다 써서 쓰지 못했습니다.',
    full: '저장소가 가득 차서 쓰지 못했습니다.',
  },
};
