import {
  formatEventField,
  getNodeNameFromField,
  getReasonText,
  getReportingNodeNames,
} from '../../ui/text/event-sentences.js';
import { appendKoreanParticle } from '../../ui/text/josa.js';
import { summarizeNames } from '../../ui/text/lists.ko.js';
import type { zabText } from './text.js';

const reasons: { readonly [reason: string]: string } = {
  started: '방금 시작한 노드입니다',
  'leader-silent': '리더가 응답하지 않습니다',
  'leader-gone': '리더가 사라졌습니다',
  'leader-looking': '리더가 물러났습니다',
  'candidate-gone': '선출된 노드가 리더가 되지 못했습니다',
  'epoch-refused': '더 높은 에포크를 이미 수락했습니다',
  'no-quorum': '응답하는 노드가 정족수보다 적습니다',
  'behind-followers': '팔로워의 히스토리가 더 최신입니다',
  'later-epoch': '다른 노드가 더 높은 에포크를 수락했습니다',
};

export const zab: typeof zabText.value = {
  name: 'ZAB',
  description: 'ZooKeeper의 원자적 브로드캐스트. 가장 최신인 노드가 리더가 됩니다',
  survives: '절반 미만의 다운을 견딥니다(ZooKeeper)',
  messageNames: {
    FollowerInfo: 'CEPOCH(FOLLOWERINFO)',
    LeaderInfo: 'NEWEPOCH(LEADERINFO)',
    AckEpoch: 'ACK-E(ACKEPOCH)',
  },
  indices: { lastIndex: '마지막', commitIndex: '커밋', appliedIndex: '전달' },
  roles: {
    looking: '선출 중',
    'prospective-leader': '예비 리더',
    leading: '리더',
    following: '팔로워',
  },
  phases: {
    election: '선출',
    discovery: '디스커버리',
    synchronization: '동기화',
    broadcast: '브로드캐스트',
  },
  wording: {
    pauseAtVote: '예비 리더가 표나 ACK를 받을 때',
    epochLabel: (epoch) => (epoch === 0 ? '' : `에포크 ${epoch}`),
  },
  sentences: {
    overwritten: ({ node, value }) =>
      `${node}의 히스토리에서 ${appendKoreanParticle(`“${value}”`, '을/를')} 잘라 냈습니다.`,
    'was-uncommitted': () => '커밋되지 않았고 새 리더의 히스토리에도 없는 트랜잭션입니다.',
  },
  invariants: {
    'one-leader-per-epoch': {
      name: '에포크당 리더 하나',
      description: '한 에포크에 리더는 최대 하나입니다.',
    },
    'one-promise-per-epoch': {
      name: '에포크당 약속 하나',
      description: '노드는 한 에포크를 한 리더에게만 약속합니다.',
    },
    'epochs-monotonic': {
      name: '에포크 단조 증가',
      description: '수락한 에포크와 현재 에포크는 줄어들지 않습니다.',
    },
  },
  timers: {
    tick: '다음 틱(tick)',
    vote: '투표 재전송',
    settle: '더 나은 후보 대기',
  },
  fields: {
    phase: '단계',
    acceptedEpoch: '수락한 에포크',
    currentEpoch: '현재 에포크',
    lastZxid: '마지막 zxid',
    round: '선출 라운드',
  },
  events: {
    'note:looking': (me, d, name) =>
      `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} 리더 선출을 시작했습니다: ${getReasonText(reasons, d)}.`,
    'note:votes-for': (me, d, name) =>
      `선출: ${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} ${getNodeNameFromField(d, 'to', name)}에게 투표했습니다(에포크 ${formatEventField(d, 'epoch')}, 마지막 zxid ${formatEventField(d, 'zxid')}).`,
    'note:prospective-leader-elected': (me) =>
      `${appendKoreanParticle(me, '이/가')} 예비 리더로 선출되어 디스커버리(discovery)를 시작합니다.`,
    'note:epoch-promised': (me, d, name) =>
      `디스커버리: ${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} ${formatEventField(d, 'term')}보다 낮은 에포크는 거절하겠다고 ${getNodeNameFromField(d, 'to', name)}에게 약속했습니다.`,
    'note:epoch-refused': (me, d, name) =>
      `디스커버리: ${appendKoreanParticle(me, '이/가')} ${getNodeNameFromField(d, 'from', name)}의 에포크 ${appendKoreanParticle(formatEventField(d, 'epoch'), '을/를')} 거절했습니다. 이미 에포크 ${appendKoreanParticle(formatEventField(d, 'accepted'), '을/를')} 수락했기 때문입니다.`,
    'note:synchronizes': (me, d, name) => {
      const to = getNodeNameFromField(d, 'to', name);
      const lacks = formatEventField(d, 'lacks');
      switch (formatEventField(d, 'mode')) {
        case 'TRUNC':
          return `동기화(TRUNC): ${appendKoreanParticle(to, '은/는')} zxid ${formatEventField(d, 'keep')} 뒤의 트랜잭션을 지워야 합니다. ${me}에게 없기 때문입니다.${lacks === '0' ? '' : ` 그런 다음 ${lacks}개를 새로 받습니다.`}`;
        case 'SNAP':
          return `동기화(SNAP): ${appendKoreanParticle(to, '이/가')} 너무 뒤처져 ${appendKoreanParticle(me, '이/가')} 스냅샷을 보냅니다.`;
        default:
          return lacks === '0'
            ? `동기화(DIFF): ${to}의 히스토리는 이미 ${appendKoreanParticle(me, '과/와')} 같습니다.`
            : `동기화(DIFF): ${appendKoreanParticle(to, '은/는')} zxid ${formatEventField(d, 'keep')}까지 ${appendKoreanParticle(me, '과/와')} 같고, 트랜잭션 ${lacks}개를 받습니다.`;
      }
    },
    'note:history-truncated': (me, d) => {
      const [from, to, last] = [
        formatEventField(d, 'from'),
        formatEventField(d, 'to'),
        formatEventField(d, 'last'),
      ];
      const dropped = from === to ? `${to}번` : `${from}–${to}번`;
      return `${appendKoreanParticle(me, '이/가')} ${dropped} 엔트리를 삭제했습니다(마지막 zxid ${last}).`;
    },
    'note:epoch-adopted': (me, d, name) =>
      `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} 에포크 ${formatEventField(d, 'epoch')}에서 ${appendKoreanParticle(getNodeNameFromField(d, 'leader', name), '을/를')} 따릅니다.`,
    'note:established': (me, d) =>
      `${appendKoreanParticle(me, '이/가')} 에포크 ${formatEventField(d, 'epoch')}의 리더가 되었습니다: 정족수가 동기화를 마쳐 브로드캐스트 단계를 시작합니다.`,
  },
};
