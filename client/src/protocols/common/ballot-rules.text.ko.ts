import { appendKoreanParticle as josa } from '../../ui/text/josa.js';
import { formatBallot } from './ballot-phrases.ko.js';
import type { ballotRulesText } from './ballot-rules.text.js';

export const ballotRules: typeof ballotRulesText.value = {
  groups: {
    phase1: '1단계: Prepare와 Promise',
    phase2: '2단계: Accept와 Accepted',
    storage: '재시작에 대비하기',
  },
  rules: {
    'reject-lower-prepare': {
      name: '번호가 작은 Prepare 거절',
      statement:
        '수락자는 자신이 약속한 가장 큰 번호보다 제안 번호가 작은 Prepare를 거절하고, 약속한 번호를 알려 줍니다.',
      prevents: '이 규칙이 없으면 제안자가 수락받지 못할 번호에 시간을 낭비합니다.',
    },
    'wait-for-majority': {
      name: '과반수의 약속 기다리기',
      statement:
        '제안자는 전체 수락자의 과반수가 현재 제안 번호에 약속할 때까지 값을 제안하지 않습니다. 수락자마다 한 번만 세고, 다른 번호에 대한 약속은 세지 않습니다.',
      prevents:
        '이 규칙이 없으면 이미 선택된 값을 놓칠 수 있습니다. 어느 과반수에든 그 값을 가진 수락자가 있습니다.',
    },
    'save-promises': {
      name: '약속 저장',
      statement:
        '수락자는 약속을 디스크에 저장한 뒤에 Promise나 Accepted를 보내고, 재시작한 뒤에도 그 약속을 지킵니다.',
      prevents:
        '이 규칙이 없으면 약속한 뒤 수락하기 전에 재시작한 수락자가 더 작은 번호를 수락해 두 값이 선택될 수 있습니다.',
    },
    'save-accepted': {
      name: '수락한 값 저장',
      statement:
        '수락자는 값과 제안 번호를 디스크에 저장한 뒤에 Accepted를 보내거나 자신을 세고, 재시작한 뒤에도 그 값과 번호를 보고합니다.',
      prevents: '이 규칙이 없으면 다음 제안자가 선택된 값을 모른 채 다른 값으로 바꿀 수 있습니다.',
    },
    'unique-ballots': {
      name: '제안 번호 재사용 금지',
      statement:
        '제안자마다 쓰는 번호가 다릅니다. 노드가 셋이면 첫 노드는 1, 4, 7 순으로 씁니다. 번호는 디스크에 저장한 뒤에 쓰고, 재시작하더라도 같은 번호로 다시 시작하지 않습니다.',
      prevents: '이 규칙이 없으면 한 제안 번호에 두 값이 실릴 수 있습니다.',
    },
  },
  reasons: {
    'prepare-too-low': ({ me, ballot, promised }) => ({
      did: `${josa(me, '이/가')} 제안 번호 ${ballot}의 Prepare를 거절했습니다.`,
      because: `이미 더 큰 제안 번호 ${promised}에 약속했습니다.`,
    }),
    'too-few-promises': ({ me, ballot, promises, needed }) => ({
      did: `${josa(me, '이/가')} 약속을 더 기다립니다.`,
      because: `${formatBallot(ballot, '으로/로')} 받은 약속은 ${promises}개입니다. 정족수는 ${needed}개입니다.`,
    }),
    'majority-promised': ({ me, ballot, promises, needed }) => ({
      did: `${josa(me, '이/가')} 1단계를 마쳤습니다.`,
      because: `${formatBallot(ballot, '으로/로')} 약속 ${promises}개를 받았습니다. 정족수는 ${needed}개입니다.`,
    }),
    'late-promise': ({ me, ballot, hasMajority }) => ({
      did: `${josa(me, '이/가')} 약속을 무시했습니다.`,
      because: hasMajority
        ? `이미 정족수가 제안 번호 ${ballot}에 약속해서 2단계로 넘어갔습니다.`
        : `제안 번호 ${ballot}에 대한 약속은 더 이상 모으지 않습니다.`,
    }),
    'foreign-ballot': ({ me, from, ballot, owner }) => ({
      did: `${josa(me, '이/가')} ${from}의 메시지를 무시했습니다.`,
      because: `${formatBallot(ballot, '은/는')} ${owner === null ? '누구의 번호도 아니어서' : `${owner}의 번호여서`} ${josa(from, '이/가')} 쓸 수 없습니다.`,
    }),
  },
};
