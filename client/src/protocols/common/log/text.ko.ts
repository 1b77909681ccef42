import {
  formatEventField,
  formatRangeFromFields,
  getNodeNameFromField,
  getNodeNamesFromField,
} from '../../../ui/text/event-sentences.js';
import { appendKoreanParticle } from '../../../ui/text/josa.js';
import { summarizeNames } from '../../../ui/text/names.ko.js';
import { formatEntryRange } from '../../../ui/text/ranges.ko.js';
import { formatNumber } from '../../../ui/text/sentence.js';
import type { logFamilyText, logText } from './text.js';

export const logFamily: typeof logFamilyText.value = {
  fields: {
    durableIndex: '디스크에 쓴 인덱스',
    snapshotIndex: '스냅샷 인덱스',
    pendingRequests: '대기 중인 요청',
  },
  roles: {
    client: '클라이언트',
  },
  timers: {
    election: '선거 타임아웃',
    heartbeat: '다음 하트비트',
    retry: '재시도',
  },
  events: {
    retried: (me, d) =>
      `${me}의 클라이언트가 결과를 받지 못해 ${appendKoreanParticle(`“${formatEventField(d, 'value')}”`, '을/를')} 재시도했습니다(인덱스 ${formatEventField(d, 'index')}).`,
    deduplicated: (me, d) =>
      `인덱스 ${formatEventField(d, 'index')}에 있는 ${me}의 ${appendKoreanParticle(`“${formatEventField(d, 'value')}”`, '은/는')} 중복이어서 다시 실행하지 않습니다.`,
    'note:committed': (me, d, name) =>
      `${appendKoreanParticle(me, '이/가')} ${appendKoreanParticle(formatRangeFromFields(d, 'first', 'last', formatEntryRange), '을/를')} 커밋했습니다: 정족수만큼 복제되었습니다(${summarizeNames(getNodeNamesFromField(d, 'holders', name))}).`,
    'note:read-by-lease': (me, d, name) => {
      const client = getNodeNameFromField(d, 'client', name);
      return `${appendKoreanParticle(me, '이/가')} 정족수 확인 없이 리스로 ${client === me ? '자기 클라이언트' : client}의 읽기에 응답했습니다(${formatEventField(d, 'index')}번 엔트리 기준).`;
    },
  },
};

export const log: typeof logText.value = {
  headline: {
    twoLeadersWhy: (stale, older, newer) =>
      `${appendKoreanParticle(stale, '은/는')} 아직 ${older}에 머물러 있어 ${appendKoreanParticle(newer, '을/를')} 모릅니다.`,
    allDown: '모든 노드가 다운되었습니다.',
    retried: '클라이언트가 같은 명령을 새 엔트리로 재시도했습니다.',
    retriedWhy: (index) =>
      `결과를 받지 못해 같은 명령을 다시 보냈습니다. 새 엔트리의 인덱스는 ${formatNumber(index)}입니다.`,
    deduplicatedWhy: (original, duplicate) =>
      `인덱스 ${formatNumber(original)}, ${formatNumber(duplicate)}에 두 번 있지만 세션이 중복을 걸러 한 번만 실행됩니다.`,
    voting: (word, missing) =>
      missing > 0
        ? `${appendKoreanParticle(`“${word}”`, '이/가')} 제안되었고, PREPARE가 ${missing}개 더 필요합니다.`
        : `“${word}”의 prepare가 끝나 COMMIT을 주고받습니다.`,
  },
  contents: { 'no-op': 'no-op', session: '세션', configuration: '구성', internal: '기타', duplicate: '중복' },
  contentDescriptions: {
    'no-op': '명령이 없는 엔트리입니다. 새 리더가 밀린 명령이 적용되게 하려고 씁니다.',
    session: '클라이언트의 세션을 엽니다. 세션은 중복된 명령을 걸러 냅니다.',
    configuration: '클러스터 구성, 즉 투표 노드 목록을 바꿉니다.',
    internal: '워치, 락, 세션 갱신이거나, 너무 빨리 들어와서 표시하지 않은 명령입니다.',
    duplicate: '이미 로그에 있는 명령의 재시도입니다. 다시 실행하지 않습니다.',
  },
  merged: {
    continues: '이어짐',
    at: (names) => names.join(', '),
    onDisk: (names) => `디스크에만: ${names.join(', ')}`,
    catchingUp: (names) => `따라잡는 중: ${names.join(', ')}`,
    indexes: (first, last) =>
      `인덱스 ${formatNumber(first)}${last === first ? '' : `–${formatNumber(last)}`}`,
    noCommands: '보여 줄 명령이 없습니다.',
    history: '복제 로그',
  },
  table: {
    promised: (ballot) => `≥ ${formatNumber(ballot)}`,
    promisedLong: (ballot) => `${formatNumber(ballot)}보다 작은 제안 번호는 거절하기로 약속했습니다`,
    promises: '≥ 약속한 제안 번호',
    applied: '적용됨',
    own: '내 명령',
    entry: (index, epoch) => `${formatNumber(index)}번 엔트리, ${epoch}`,
    held: (n, of) => `로그 ${formatNumber(of)}개 중 ${formatNumber(n)}개에 있음`,
    command: (command) => `${command}(내 명령)`,
    conflict: (index, entries) => `인덱스 ${formatNumber(index)} 충돌: ${entries.join(' · ')}`,
    conflictingEntry: (content, epoch, state, logs) =>
      `로그 ${formatNumber(logs)}개에 ${content}(${epoch}, ${state})`,
    missing: '없음',
    ballot: (ballot) => `제안 ${formatNumber(ballot)}`,
    choose: '인덱스를 누르면 그 엔트리를 추적합니다.',
    follow: (index) => `${formatNumber(index)}번 엔트리 추적`,
    empty: '아직 엔트리가 없습니다.',
    fold: (first, last) => `${formatEntryRange(first, last)} 접힘`,
    compacted: '스냅샷에 있음',
    cell: (index, epoch, state) => `${index}번 엔트리, ${epoch}, ${state}`,
    storeDiffers: (index, who) =>
      `${formatNumber(index)}번 엔트리부터 ${summarizeNames(who)}의 저장소가 다릅니다.`,
    storeDiffersHere: '이 엔트리를 적용한 저장소가 다수와 다름',
  },
};
