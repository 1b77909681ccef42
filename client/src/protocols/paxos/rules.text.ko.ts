import { appendKoreanParticle as josa } from '../../ui/text/josa.js';
import { compareWithPromise, formatBallot } from '../common/ballot-phrases.ko.js';
import type { paxosRulesText } from './rules.text.js';

export const paxosRules: typeof paxosRulesText.value = {
  groups: { learning: '선택된 값 학습하기', progress: '합의 끝내기' },
  rules: {
    'send-prepare': {
      name: '새 번호로 Prepare',
      statement:
        '제안자는 자신이 썼거나 약속했거나 거절 응답에서 본 번호보다 큰 제안 번호를 고릅니다. 수락자들에게 값 없이 그 번호만 담은 Prepare를 보냅니다.',
      prevents: '이 규칙이 없으면 이미 선택되었을지도 모르는 값을 모른 채 제안하게 됩니다.',
    },
    promise: {
      name: '약속하고 보고',
      statement:
        '수락자는 더 큰 번호에 약속한 적이 없으면, Prepare의 번호보다 작은 제안은 모두 거절하겠다고 약속합니다. 수락한 값이 있으면 마지막으로 수락한 값과 그 제안 번호를 함께 보고합니다.',
      prevents: '이 규칙이 없으면 제안자가 모르는 값이 더 작은 번호에서 선택될 수 있습니다.',
    },
    'adopt-accepted-value': {
      name: '수락된 값 이어받기',
      statement:
        '제안자는 과반수의 약속에 보고된 값 중 제안 번호가 가장 큰 값을 제안해야 합니다. 보고된 값이 없을 때만 자신의 값을 제안할 수 있습니다.',
      prevents: '이 규칙이 없으면 이미 선택된 값이 더 큰 번호의 값으로 바뀔 수 있습니다.',
    },
    'one-value-per-ballot': {
      name: '번호 하나에 값 하나',
      statement:
        '제안자는 제안 번호와 그 값을 담은 Accept를 수락자들에게 보냅니다. 다시 보낼 수는 있지만, 같은 번호로 다른 값을 보내지는 않습니다.',
      prevents: '이 규칙이 없으면 다음 제안자가 그 번호의 어느 값이 선택되었을지 알 수 없습니다.',
    },
    'keep-promise': {
      name: '약속 지키기',
      statement:
        '수락자는 자신이 약속한 가장 큰 번호보다 제안 번호가 작은 Accept를 값과 상관없이 거절합니다.',
      prevents: '이 규칙이 없으면 이전 번호와 새 번호에서 서로 다른 값이 선택될 수 있습니다.',
    },
    accept: {
      name: '수락하고 알리기',
      statement:
        '수락자는 더 큰 번호에 약속한 적이 없으면 값을 수락합니다. Prepare를 받지 못했거나 전에 다른 값을 수락했어도 마찬가지입니다. 수락하면 그 번호에 약속한 것이 되며, 모든 노드에 Accepted를 보냅니다.',
      prevents: '한 번만 수락할 수 있다면, 표가 갈렸을 때 영영 값을 선택하지 못합니다.',
    },
    'learn-from-majority': {
      name: '과반수가 수락하면 선택',
      statement:
        '전체 수락자의 과반수가 같은 제안 번호에서 수락한 값은, 아직 아는 노드가 없어도 선택된 것입니다. 노드는 그 과반수의 Accepted를 받으면 값을 학습합니다.',
      prevents: '과반수에 못 미치거나 서로 다른 번호에서 수락된 값은 아직 바뀔 수 있습니다.',
    },
    'ask-for-value': {
      name: '선택된 값 물어보기',
      statement:
        '이미 학습한 노드에게서 값을 배울 수도 있으므로, 노드는 가끔 다른 노드에 물어봅니다. 수락된 값이 선택되었는지 계속 알 수 없으면 제안자가 새 번호로 제안해 확인합니다.',
      prevents: '이 규칙이 없으면 메시지 유실이나 다운 뒤에 값을 끝내 학습하지 못할 수 있습니다.',
    },
    'retry-higher': {
      name: '더 큰 번호로 재시도',
      statement:
        '수락자에게 거절당한 제안자는 그 번호를 포기합니다. 대기 시간을 없앤 실행이 아니라면 무작위 시간만큼 기다린 뒤, 더 큰 번호로 1단계부터 다시 시작합니다. 논문에서는 대신 제안자 하나를 선출합니다.',
      prevents: '기다리지 않으면 두 제안자가 끝없이 서로를 앞지를 수 있습니다(라이브락).',
    },
    'forward-values': {
      name: '제안자에게 값 넘기기',
      statement:
        '제안자가 아닌 노드는 사용자의 값을 제안자에게 보냅니다. 제안자는 처음 받은 값만 간직합니다.',
      prevents: '이 규칙이 없으면 제안자 노드의 사용자만 값을 낼 수 있습니다.',
    },
  },
  reasons: {
    'ballot-started': ({ me, ballot, highest }) => ({
      did: `${josa(me, '이/가')} ${formatBallot(ballot, '으로/로')} Prepare를 보냈습니다.`,
      because:
        highest === 0
          ? `값을 제안하려면 먼저 약속을 받아야 하고, ${me}의 첫 번호는 ${ballot}입니다.`
          : `${highest}보다 큰 번호로 약속을 받아야 하고, ${josa(me, '이/가')} 쓸 수 있는 다음 번호는 ${ballot}입니다.`,
    }),
    promised: ({ me, ballot, promised }) => ({
      did: `${josa(me, '이/가')} 제안 번호 ${ballot}에 약속했습니다. 수락한 값이 없어 보고한 값도 없습니다.`,
      because: compareWithPromise(me, ballot, promised),
    }),
    'value-reported': ({ me, ballot, promised, earlier, value }) => ({
      did: `${josa(me, '이/가')} 제안 번호 ${ballot}에 약속하고, 제안 번호 ${earlier}에서 ${josa(value, '을/를')} 수락했다고 보고했습니다.`,
      because: compareWithPromise(me, ballot, promised),
    }),
    'promise-unsaved': ({ me, ballot }) => ({
      did: `${josa(me, '이/가')} 제안 번호 ${ballot}에 대한 약속을 저장하지 않았습니다.`,
      because: '약속 저장이 꺼져 있습니다. 재시작하면 더 작은 번호를 수락할 수 있습니다.',
    }),
    'promise-repeated': ({ me, ballot }) => ({
      did: `${josa(me, '이/가')} 제안 번호 ${ballot}에 대한 약속을 확인해 주었습니다.`,
      because: '이미 이 번호에 약속했고, 그 뒤로 더 큰 번호에 약속하지 않았습니다.',
    }),
    'value-adopted': ({ me, value, earlier }) => ({
      did: `${josa(me, '은/는')} ${josa(value, '을/를')} 제안해야 했습니다.`,
      because: `약속에 보고된 것 중 가장 큰 제안 번호 ${earlier}에서 수락된 값이라, 이미 선택되었을 수 있습니다.`,
    }),
    'value-free': ({ me, value }) => ({
      did: `${josa(me, '은/는')} 값을 자유롭게 고를 수 있어 ${josa(value, '을/를')} 제안했습니다.`,
      because: '정족수의 약속에 수락된 값이 하나도 없습니다.',
    }),
    'reports-unchecked': ({ me, value, reported, earlier }) => ({
      did: `${josa(me, '이/가')} 보고된 값을 보지 않고 ${josa(value, '을/를')} 제안했습니다.`,
      because: `이 규칙이 꺼져 있습니다. 규칙대로라면 제안 번호 ${earlier}에서 수락된 ${josa(reported, '을/를')} 제안해야 합니다.`,
    }),
    'accept-too-low': ({ me, ballot, promised }) => ({
      did: `${josa(me, '이/가')} 제안 번호 ${ballot}의 Accept를 거절했습니다.`,
      because: `이미 더 큰 제안 번호 ${promised}에 약속했습니다.`,
    }),
    'promise-broken': ({ me, ballot, promised, value }) => ({
      did: `${josa(me, '이/가')} 약속을 어기고 제안 번호 ${ballot}에서 ${josa(value, '을/를')} 수락했습니다.`,
      because: `이 규칙이 꺼져 있습니다. ${josa(me, '은/는')} ${promised}보다 작은 번호를 거절하겠다고 약속했었습니다.`,
    }),
    accepted: ({ me, ballot, promised, value }) => ({
      did: `${josa(me, '이/가')} 제안 번호 ${ballot}에서 ${josa(value, '을/를')} 수락했습니다.`,
      because: compareWithPromise(me, ballot, promised),
    }),
    'accept-repeated': ({ me, ballot }) => ({
      did: `${josa(me, '은/는')} 아무것도 바꾸지 않고 Accepted만 다시 보냈습니다.`,
      because: `제안 번호 ${ballot}에서는 이미 값을 수락했습니다.`,
    }),
    'too-few-votes': ({ me, ballot, value, votes, needed }) => ({
      did: `${josa(me, '은/는')} ${josa(value, '이/가')} 선택되었는지 아직 알 수 없습니다.`,
      because: `제안 번호 ${ballot}에서 이 값을 수락했다고 확인된 수락자는 ${votes}개입니다. 정족수는 ${needed}개입니다.`,
    }),
    chosen: ({ me, ballot, value, votes, needed }) => ({
      did: `${josa(me, '이/가')} ${josa(value, '이/가')} 선택되었음을 학습했습니다.`,
      because: `수락자 ${votes}개가 제안 번호 ${ballot}에서 이 값을 수락했습니다. 정족수는 ${needed}개입니다.`,
    }),
    'old-acceptance': ({ me, from, ballot, known }) => ({
      did: `${josa(me, '은/는')} 이 Accepted를 세지 않았습니다.`,
      because:
        known === ballot
          ? `제안 번호 ${ballot}에 대한 ${from === me ? '자신' : from}의 수락은 이미 셌습니다.`
          : `제안 번호 ${ballot}에 대한 것인데, ${josa(from, '은/는')} 그 뒤에 제안 번호 ${known}에서 값을 수락했습니다.`,
    }),
    'already-learned': ({ me }) => ({
      did: `${josa(me, '이/가')} 새로 학습한 것은 없습니다.`,
      because: '선택된 값을 이미 알고 있고, 그 값을 그대로 유지합니다.',
    }),
    'chosen-sent': ({ me, from, value }) => ({
      did: `${josa(me, '이/가')} ${josa(value, '이/가')} 선택되었다고 답했습니다.`,
      because: `${josa(me, '은/는')} 이 값을 학습했고, ${josa(from, '은/는')} 메시지를 보낼 때 아직 몰랐습니다.`,
    }),
    'nothing-learned': ({ me, accepted }) => ({
      did:
        accepted === null
          ? `${josa(me, '은/는')} 답하지 않았습니다.`
          : `${josa(me, '은/는')} 제안 번호 ${accepted}에서 수락한 값만 알려 주었습니다.`,
      because: accepted === null ? '선택된 값을 모르고, 수락한 값도 없습니다.' : '선택된 값을 아직 모릅니다.',
    }),
    'chosen-received': ({ me, from, value }) => ({
      did: `${josa(me, '이/가')} ${josa(value, '이/가')} 선택되었음을 학습했습니다.`,
      because: `${josa(from, '이/가')} 이 값을 학습했다고 알려 왔고, Paxos는 노드의 말을 그대로 믿습니다.`,
    }),
    'still-undecided': ({ me }) => ({
      did: `${josa(me, '이/가')} 직접 합의를 끝내려 합니다.`,
      because:
        '수락된 값이 있는데 선택되었는지는 한동안 알 수 없었습니다. 그 값의 제안자가 다운되었을 수 있습니다.',
    }),
    'pre-empted': ({ me, from, ballot, promised }) => ({
      did: `${josa(me, '이/가')} ${formatBallot(ballot, '을/를')} 포기했습니다.`,
      because: `${from === me ? '자신이' : josa(from, '이/가')} 이미 제안 번호 ${promised}에 약속해서 거절했습니다.`,
    }),
    'late-refusal': ({ me, ballot }) => ({
      did: `${josa(me, '이/가')} 거절 응답을 무시했습니다.`,
      because: `${formatBallot(ballot, '은/는')} 더 이상 쓰지 않습니다.`,
    }),
    'backoff-over': ({ me, promised }) => ({
      did: `${josa(me, '이/가')} 다시 시도합니다.`,
      because: `지난번에 제안 번호 ${promised}에 밀렸고, 무작위 대기 시간이 끝났습니다.`,
    }),
    'value-taken': ({ me, from, value }) => ({
      did: `${josa(me, '은/는')} 이어받아야 할 값이 없으면 ${josa(value, '을/를')} 제안합니다.`,
      because: `${josa(from, '은/는')} 제안자가 아니고, ${me}에게는 아직 제안할 값이 없었습니다.`,
    }),
    'has-value': ({ me, value }) => ({
      did: `${josa(me, '은/는')} 이 메시지에서 새 값을 받지 않았습니다.`,
      because: `제안할 값으로 이미 ${josa(value, '을/를')} 갖고 있습니다.`,
    }),
  },
};
