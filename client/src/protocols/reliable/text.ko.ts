import {
  formatEventField,
  formatRangeFromFields,
  getNodeNameFromField,
  getReportingNodeNames,
} from '../../ui/text/event-sentences.js';
import { appendKoreanParticle } from '../../ui/text/josa.js';
import { formatBroadcastRange, summarizeNames } from '../../ui/text/lists.ko.js';
import type { reliableText } from './text.js';

export const reliable: typeof reliableText.value = {
  name: '신뢰성 브로드캐스트',
  description: '한 정상 노드에 전달되면 모든 정상 노드에 전달됩니다',
  survives: '송신자가 다운돼도 전달합니다',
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
      `${getNodeNameFromField(d, 'origin', name)}의 메시지 ${formatRangeFromFields(d, 'first', 'last', formatBroadcastRange)}은 ${me}에게 전달될 수 없습니다: 다른 노드의 버퍼가 가득 찼거나 디스크가 유실되어 이미 삭제되었습니다.`,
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
