import {
  formatEventField,
  getNodeNameFromField,
  getNodeNamesFromField,
  getReasonText,
  getReportingNodeNames,
} from '../../ui/text/event-sentences.js';
import { appendKoreanParticle } from '../../ui/text/josa.js';
import { summarizeNames } from '../../ui/text/lists.ko.js';
import { formatNumber } from '../../ui/text/sentence.js';
import type { pbftText } from './text.js';

const viewChangeReasons: { readonly [reason: string]: string } = {
  'request-not-executed': '요청이 타임아웃되었습니다',
  'batch-not-committed': '수락한 배치가 제때 커밋되지 않았습니다',
  'no-new-view': '이전 뷰가 제때 시작되지 않았습니다',
  'others-left': '충분히 많은 레플리카가 뷰 변경을 요청했습니다',
  'new-view-refused': '이전 프라이머리가 잘못된 NEW-VIEW를 보냈습니다',
};

export const pbft: typeof pbftText.value = {
  name: 'PBFT',
  description: '노드 3f + 1개 중 f개가 비잔틴(Byzantine)이어도 로그를 복제합니다',
  survives: '3분의 1 미만의 노드가 거짓말해도 견딥니다',
  indices: { appliedIndex: '실행한 명령' },
  roles: {
    primary: '프라이머리',
    backup: '백업',
    'view-change': '뷰 변경 중',
  },
  messageNames: {
    PrePrepare: 'PRE-PREPARE',
    Prepare: 'PREPARE',
    Commit: 'COMMIT',
    ViewChange: 'VIEW-CHANGE',
    NewView: 'NEW-VIEW',
    Request: '요청',
    Reply: '응답',
    Checkpoint: '체크포인트',
    Status: '상태 알림',
    Fetch: '상태 요청',
    State: '상태',
    Batch: '배치',
    CommitReport: '커밋 보고',
  },
  timers: {
    view: '뷰 변경 타이머',
    status: '상태 알림',
    fetch: '상태 요청',
  },
  fields: {
    f: '허용 장애 수(f)',
    quorum: '정족수',
    lowWatermark: '안정 체크포인트',
    highWatermark: '상한 워터마크',
    stableDigest: '체크포인트 다이제스트',
    executed: '실행한 순번',
    committed: '커밋된 순번',
    waiting: '대기 중인 요청',
    viewTimer: '뷰 타이머가 기다리는 것',
    fetching: '상태를 요청한 순번',
  },
  fieldValues: { viewTimer: { none: '없음', request: '요청의 실행', 'new-view': '새 뷰' } },
  wording: {
    leader: '프라이머리',
    staleLeader: '이전 프라이머리',
    epoch: '뷰',
    pauseAtVote: 'VIEW-CHANGE가 집계될 때',
    epochLabel: (epoch) => `뷰 ${epoch}`,
    groupLeader: (name, view) => `프라이머리 ${name}, ${view}`,
    groupNoLeader: (view) => `프라이머리 없음, ${view}`,
    pauseAtLead: '새 뷰가 시작될 때',
  },
  invariants: {
    'one-prepared': {
      name: '순번마다 prepared 요청은 최대 하나',
      description: '한 뷰의 한 순번에서 prepared 상태가 되는 배치는 최대 하나입니다.',
    },
    'executed-in-order': {
      name: '순서대로 실행',
      description: '명령을 누락이나 중복 없이 순서대로 실행합니다.',
    },
    'one-primary-per-view': {
      name: '뷰당 프라이머리 하나',
      description: '한 뷰에 프라이머리는 최대 하나입니다.',
    },
    'view-monotonic': { name: '뷰 단조 증가', description: '레플리카는 이전 뷰로 돌아가지 않습니다.' },
  },
  events: {
    'role:primary': (me, d) =>
      `${appendKoreanParticle(me, '이/가')} 뷰 ${formatEventField(d, 'epoch')}의 프라이머리입니다.`,
    'role:backup': (_, d, name) =>
      `${summarizeNames(getNodeNamesFromField(d, 'nodes', name))}: 뷰 ${formatEventField(d, 'epoch')}의 프라이머리는 ${name(formatEventField(d, 'leader'))}입니다.`,
    'slot:pre-prepared': (me, d, name) =>
      `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} 순번 ${formatEventField(d, 'sequence')}에서 ${formatEventField(d, 'request')}의 PRE-PREPARE를 수락했습니다.`,
    'slot:prepared': (me, d, name) =>
      `${summarizeNames(getReportingNodeNames(me, d, name))}에서 순번 ${appendKoreanParticle(formatEventField(d, 'sequence'), '이/가')} prepared 상태가 되었습니다: 레플리카 ${formatEventField(d, 'quorum')}개(정족수)가 ${formatEventField(d, 'request')}에 동의합니다.`,
    'slot:executed': (me, d, name) =>
      `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} 순번 ${appendKoreanParticle(formatEventField(d, 'sequence'), '을/를')} 커밋하고 실행했습니다.`,
    'slot:learned': (me, d, name) =>
      `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} 순번 ${appendKoreanParticle(formatEventField(d, 'sequence'), '이/가')} 커밋된 것을 다른 레플리카에게서 알고 실행했습니다.`,
    'note:view-change': (me, d, name) =>
      `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} 뷰 ${appendKoreanParticle(formatEventField(d, 'view'), '으로/로')} 바꾸자고 요청했습니다: ${getReasonText(viewChangeReasons, d)}.`,
    'note:view-entered': (me, d, name) =>
      `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} 뷰 ${formatEventField(d, 'view')}에 들어갔습니다(이어받은 제안 ${formatNumber(Number(d['prePrepares']))}개).`,
    'note:conflicting-pre-prepare': (me, d) =>
      `${appendKoreanParticle(me, '이/가')} 순번 ${formatEventField(d, 'sequence')}에서 서로 모순된 PRE-PREPARE 두 개를 받았습니다. 둘 다 뷰 ${formatEventField(d, 'view')}의 프라이머리가 서명했습니다.`,
    'note:wrong-digest': (me, d, name) =>
      `${appendKoreanParticle(me, '이/가')} ${getNodeNameFromField(d, 'from', name)}의 제안(순번 ${formatEventField(d, 'sequence')})을 거절했습니다: 다이제스트가 배치와 맞지 않습니다.`,
    'note:batch-missing': (me, d) =>
      `${appendKoreanParticle(me, '은/는')} 순번 ${formatEventField(d, 'sequence')}의 다이제스트만 있어 배치를 요청합니다.`,
    'note:view-change-refused': (me, d, name) =>
      `${appendKoreanParticle(me, '이/가')} ${getNodeNameFromField(d, 'from', name)}의 VIEW-CHANGE(뷰 ${formatEventField(d, 'view')})를 거절했습니다: 증명(certificate)이 유효하지 않습니다.`,
    'note:new-view-incomplete': (me, d, name) =>
      `${appendKoreanParticle(me, '은/는')} ${getNodeNameFromField(d, 'from', name)}의 NEW-VIEW(뷰 ${formatEventField(d, 'view')})를 아직 검증할 수 없습니다: 빠진 VIEW-CHANGE가 있습니다.`,
    'note:new-view-refused': (me, d) =>
      `${appendKoreanParticle(me, '이/가')} 뷰 ${appendKoreanParticle(formatEventField(d, 'view'), '을/를')} 떠났습니다: 프라이머리의 NEW-VIEW가 증명(certificate)과 맞지 않습니다.`,
    'note:checkpoint-stable': (me, d, name) =>
      `${summarizeNames(getReportingNodeNames(me, d, name))}에서 순번 ${formatEventField(d, 'sequence')}의 체크포인트가 안정(stable) 상태가 되었습니다: 상태가 같은 레플리카가 정족수만큼 모였습니다.`,
    'note:state-diverged': (me, d) =>
      `순번 ${formatEventField(d, 'sequence')}에서 ${me}의 상태가 정족수를 이룬 노드들과 다릅니다: 결함 노드가 f개를 넘거나 규칙이 바뀌었습니다.`,
    'note:state-requested': (me, d, name) =>
      `뒤처진 ${appendKoreanParticle(me, '이/가')} ${getNodeNameFromField(d, 'from', name)}에게 순번 ${formatEventField(d, 'sequence')}의 상태를 요청합니다.`,
    'note:state-sent': (me, d, name) =>
      `${appendKoreanParticle(me, '이/가')} 순번 ${formatEventField(d, 'sequence')}의 상태를 ${getNodeNameFromField(d, 'to', name)}에게 보냈습니다.`,
    'note:state-refused': (me, d, name) =>
      `${appendKoreanParticle(me, '이/가')} ${getNodeNameFromField(d, 'from', name)}에게서 받은 상태를 거절했습니다: 체크포인트 증명과 맞지 않습니다.`,
    'note:request-queued': (me, d, name) =>
      `${appendKoreanParticle(me, '이/가')} ${getNodeNameFromField(d, 'client', name)}의 요청을 대기열에 넣었습니다.`,
    'note:request-refused': (me, d, name) =>
      `${appendKoreanParticle(me, '이/가')} ${getNodeNameFromField(d, 'client', name)}의 요청을 거절했습니다: 대기 중인 요청이 너무 많습니다.`,
  },
};
