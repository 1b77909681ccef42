import {
  formatEventField,
  formatRangeFromFields,
  getNodeNameFromField,
  getReportingNodeNames,
} from '../../ui/text/event-sentences.js';
import { appendKoreanParticle } from '../../ui/text/josa.js';
import { formatBroadcastRange, summarizeNames } from '../../ui/text/lists.ko.js';
import type { reliableText, suspicionText } from './text.js';

export const reliable: typeof reliableText.value = {
  name: '신뢰성 브로드캐스트',
  description: '한 정상 노드에 전달되면 모든 정상 노드에 전달됩니다',
  survives: '송신자가 다운돼도 전달합니다',
  spreadsWhy: (by) =>
    `${appendKoreanParticle(by, '이/가')} 노드마다 차례로 사본을 보냅니다. 도중에 다운되면 받은 노드가 이어서 보냅니다.`,
  senderCrashedWhy: '신뢰성(reliable) 브로드캐스트에서는 송신자가 다운된 것 같으면 받은 노드가 중계합니다.',
  detourWhy: (by) =>
    `${by}에게서 오는 링크가 끊겼습니다. 노드끼리 주기적으로 메시지를 비교할 때 받게 됩니다.`,
  partitionedWhy: '받은 노드가 디스크에 보관했다가 링크가 복구되면 보냅니다.',
  catchUpWhy: '다시 연결된 노드는 다른 노드와 로그를 비교해 놓친 메시지를 받습니다.',
  timers: {
    sync: '안티 엔트로피',
    retransmit: '재전송',
  },
  fields: {
    undelivered: '과반수 확인 대기',
    dropped: '로그에서 삭제됨',
    missed: '전달받을 수 없음',
    logged: '로그에 보관',
    suspects: '의심하는 노드',
  },
  events: {
    'note:relays-for-suspected': (me, d, name) =>
      `${getNodeNameFromField(d, 'origin', name)}의 다운이 의심되어 ${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} 그 메시지를 대신 중계합니다.`,
    'note:broadcast-missed': (me, d, name) =>
      `${getNodeNameFromField(d, 'origin', name)}의 메시지 ${formatRangeFromFields(d, 'first', 'last', formatBroadcastRange)}은 ${me}에게 전달될 수 없습니다: 다른 노드의 버퍼가 가득 차 이미 삭제되었습니다.`,
    'note:node-suspected': (me, d, name) =>
      d['isReported'] === true
        ? `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} ${getNodeNameFromField(d, 'node', name)}의 다운을 의심합니다: 다른 노드의 장애 감지기가 보고했습니다.`
        : `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} ${getNodeNameFromField(d, 'node', name)}의 다운을 의심합니다: 장애 감지기(failure detector)가 응답을 받지 못했습니다.`,
    'note:node-trusted': (me, d, name) =>
      `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} ${getNodeNameFromField(d, 'node', name)}에 대한 의심을 거두었습니다.`,
    'note:node-confirmed': (me, d, name) =>
      `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} ${appendKoreanParticle(getNodeNameFromField(d, 'node', name), '을/를')} 다운으로 판정했습니다: 제때 반박이 없었습니다.`,
    'note:suspicion-refuted': (me, d) =>
      `${appendKoreanParticle(me, '이/가')} 다운되지 않았다고 반박했습니다(인카네이션 ${formatEventField(d, 'incarnation')}).`,
  },
};

export const suspicion: typeof suspicionText.value = {
  suspects: (observers, suspects) =>
    `${appendKoreanParticle(summarizeNames(observers), '이/가')} ${summarizeNames(suspects)}의 다운을 의심합니다.`,
  suspectsWhy: '장애 감지기는 노드가 다운된 것인지 링크가 끊긴 것인지 구별하지 못합니다.',
};
