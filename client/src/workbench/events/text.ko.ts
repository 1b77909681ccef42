import { formatEventField } from '../../ui/text/event-sentences.js';
import { appendKoreanParticle } from '../../ui/text/josa.js';
import { formatNumber } from '../../ui/text/sentence.js';
import type { eventLogText, messagesText, traceGapsText } from './text.js';

export const eventLog: typeof eventLogText.value = {
  title: '이벤트',
  empty: '아직 이벤트가 없습니다.',
  times: (n) => `${formatNumber(n)}회`,
  sentences: {
    crashed: (me) => `${appendKoreanParticle(me, '이/가')} 다운되었습니다. 디스크는 그대로 남습니다.`,
    started: (me) => `${appendKoreanParticle(me, '이/가')} 빈 디스크로 시작했습니다.`,
    restarted: (me) => `${appendKoreanParticle(me, '이/가')} 재시작해 디스크에서 상태를 복구했습니다.`,
    stopped: (me) => `${appendKoreanParticle(me, '이/가')} 종료되었습니다.`,
    'snapshot:taken': (me, d) =>
      `${appendKoreanParticle(me, '이/가')} ${formatEventField(d, 'index')}번 엔트리까지의 스냅샷을 만들었습니다.`,
    'snapshot:sent': (me, d, name) =>
      `${appendKoreanParticle(me, '이/가')} ${name(formatEventField(d, 'peer'))}에게 스냅샷을 보냈습니다.`,
    'snapshot:installed': (me, d) =>
      `${appendKoreanParticle(me, '이/가')} ${formatEventField(d, 'index')}번 엔트리까지의 스냅샷을 설치했습니다.`,
    'snapshot:rejected': (me) => `${appendKoreanParticle(me, '이/가')} 스냅샷을 거절했습니다.`,
  },
  unknown: (me, code, data) => `${me}: ${code}${data === '' ? '' : ` (${data})`}`,
};

export const messagesPanel: typeof messagesText.value = {
  title: '메시지',
  diagram: '하트비트를 제외한 노드 사이의 최근 메시지. 시간은 아래로 흐릅니다',
  restarted: '재시작',
  selected: '이 이벤트',
  someNodes: (shown, all) => `노드 ${all}개 중 ${shown}개 사이의 메시지`,
};

export const traceGaps: typeof traceGapsText.value = {
  events: (count) => `표시되지 않은 이벤트 ${formatNumber(count)}개`,
  hint: '이벤트가 너무 많아 노드가 생략했거나, 이 페이지를 열기 전에 일어난 이벤트입니다. 각 노드의 상태는 빠짐없이 표시됩니다.',
};
