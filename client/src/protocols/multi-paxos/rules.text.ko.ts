import { appendKoreanParticle as josa } from '../../ui/text/josa.js';
import { compareWithPromise, formatBallot } from '../common/ballot-phrases.ko.js';
import type { multiPaxosRulesText } from './rules.text.js';

function formatSlots(first: number, last: number): string {
  return first === last ? `${first}번 슬롯` : `${first}–${last}번 슬롯`;
}

function describeLog(me: string, chosenIndex: number): string {
  return chosenIndex === 0
    ? `${josa(me, '은/는')} 선택된 슬롯을 하나도 모릅니다.`
    : `${josa(me, '은/는')} ${chosenIndex}번 슬롯까지 선택된 값을 압니다.`;
}

export const multiPaxosRules: typeof multiPaxosRulesText.value = {
  groups: { learning: '선택된 값 학습하기', progress: '리더 하나 유지하기', extensions: '확장' },
  rules: {
    'prepare-all-slots': {
      name: '모든 슬롯에 Prepare 한 번',
      statement:
        '리더가 되려는 노드는 자신이 약속한 어떤 번호보다도 큰 제안 번호를 고릅니다. 선택되었는지 모르는 모든 슬롯에 대해 Prepare를 한 번만 보냅니다.',
      prevents: '이 규칙이 없으면 명령마다 1단계를 따로 거쳐야 합니다.',
    },
    'promise-all-slots': {
      name: '약속하고 보고',
      statement:
        '수락자는 더 큰 번호에 약속하지 않았고 다른 리더를 지지하지도 않으면, 모든 슬롯에서 더 작은 번호를 거절하겠다고 약속합니다. 선택된 값을 어디까지 아는지 알리고, 그 뒤의 슬롯마다 마지막으로 수락한 값과 제안 번호를 보고합니다.',
      prevents: '이 규칙이 없으면 새 리더가 모르는 값이 더 작은 번호에서 선택될 수 있습니다.',
    },
    'recover-slots': {
      name: '수락된 값 이어받기',
      statement:
        '과반수의 약속 중 하나라도 선택되었다고 알린 슬롯은 리더가 되기 전에 모두 받아 옵니다. 아직 학습하지 않은 슬롯에만 제안하며, 보고된 값이 있으면 제안 번호가 가장 큰 값을 써야 합니다.',
      prevents: '이 규칙이 없으면 새 리더가 이미 선택된 명령을 바꿀 수 있습니다.',
    },
    'fill-gaps': {
      name: '빈 슬롯은 no-op으로',
      statement:
        '선택되었다는 보고도 수락된 값도 없는 슬롯 뒤에 보고된 값이 있으면, 새 리더는 빈 슬롯에 아무것도 바꾸지 않는 명령(no-op)을 제안합니다.',
      prevents: '이 규칙이 없으면 빈 슬롯 때문에 그 뒤의 명령을 모두 적용하지 못합니다.',
    },
    'one-value-per-slot': {
      name: '명령마다 2단계만',
      statement:
        '리더는 새 명령에 다음 빈 슬롯을 배정하고, 앞 슬롯을 기다리지 않고 Accept를 보냅니다. 같은 제안 번호로 한 슬롯에 두 값을 제안하지는 않습니다.',
      prevents: '이 규칙이 없으면 다음 리더가 그 슬롯의 어느 값이 선택되었을지 알 수 없습니다.',
    },
    'reject-lower-ballot': {
      name: '약속 지키기',
      statement: '수락자는 자신이 약속한 가장 큰 번호보다 제안 번호가 작은 Accept와 하트비트를 거절합니다.',
      prevents: '이 규칙이 없으면 이전 리더와 새 리더가 한 슬롯에 서로 다른 명령을 선택할 수 있습니다.',
    },
    accept: {
      name: '수락하고 응답',
      statement:
        '수락자는 더 큰 번호에 약속한 적이 없으면, 그 슬롯에서 전에 수락한 값 대신 새 값을 수락합니다. 수락하면 그 번호에 약속한 것이 되며, 리더에게 Accepted를 보냅니다.',
      prevents: '한 번만 수락할 수 있다면, 표가 갈린 슬롯은 영영 정해지지 않습니다.',
    },
    'choose-on-majority': {
      name: '과반수가 수락하면 선택',
      statement:
        '전체 수락자의 과반수가 리더의 현재 제안 번호에서 슬롯의 값을 수락하면, 리더는 그 값이 선택되었음을 학습합니다. 리더 자신을 포함해 수락자마다 한 번만 셉니다.',
      prevents: '이 규칙이 없으면 다음 리더가 그 값을 놓치고 다른 값을 선택할 수 있습니다.',
    },
    'learn-from-leader': {
      name: '리더에게서 학습',
      statement:
        '리더는 몇 번 슬롯까지 모두 선택되었는지 알립니다. 노드는 그 리더의 현재 제안 번호에서 수락한 값일 때만 자신의 값을 그 슬롯의 선택된 값으로 봅니다.',
      prevents: '이 규칙이 없으면 선택된 적 없는 이전 리더의 값을 적용할 수 있습니다.',
    },
    'fetch-chosen': {
      name: '빠진 값 받아 오기',
      statement:
        '노드는 자신에게 없는 선택된 값을 이미 학습한 노드에게서 받아 옵니다. 리더인 동안에는 이렇게 받지 않습니다.',
      prevents: '이 규칙이 없으면 Accept를 놓친 노드가 끝내 따라잡지 못합니다.',
    },
    'apply-in-order': {
      name: '순서대로 적용',
      statement:
        '슬롯은 어떤 순서로든 선택될 수 있습니다. 노드는 슬롯이 선택되었음을 알고 앞의 슬롯을 모두 적용했을 때만 그 슬롯을 적용합니다.',
      prevents: '이 규칙이 없으면 노드마다 저장소의 내용이 달라질 수 있습니다.',
    },
    'elect-leader': {
      name: '리더 하나 따르기',
      statement:
        '노드는 하트비트나 Accept를 거절하지 않았다면 보낸 노드를 따릅니다. 그런 메시지 없이 무작위 타임아웃이 지나면 1단계를 시작합니다. 과반수의 응답을 받지 못하는 리더는 물러납니다.',
      prevents: '이 규칙이 없으면 다운된 리더를 교체하지 못합니다. 리더가 둘이어도 진행이 늦어질 뿐입니다.',
    },
    'retry-higher': {
      name: '더 큰 번호로 재시도',
      statement:
        '더 큰 번호의 약속 때문에 거절당한 리더는 그보다 큰 번호로 1단계를 다시 시작합니다. 아직 1단계인 노드는 타임아웃이 지난 뒤에야 재시도합니다.',
      prevents: '두 노드가 곧바로 재시도하면 끝없이 서로를 앞지를 수 있습니다(라이브락).',
    },
    'grant-lease': {
      name: '한 번에 한 리더만 지지',
      statement:
        '노드는 리더의 메시지를 받을 때마다 정해진 시간 동안, 자신을 포함해 다른 노드의 제안 번호에 약속하지 않습니다. 리스로 읽는 실행에서는 재시작한 뒤에도 그만큼 기다립니다. 리더는 경쟁자의 번호에 약속하지 않습니다.',
      prevents: '이 규칙이 없으면 이전 리더가 혼자 읽기에 응답하는 동안 새 리더가 명령을 선택할 수 있습니다.',
    },
    'read-by-lease': {
      name: '리스가 있으면 혼자 읽기',
      statement:
        '선택되었다고 아는 슬롯과 이어받은 슬롯을 모두 적용한 리더는 리스가 남아 있는 동안 혼자 읽기에 응답할 수 있습니다. 리스는 과반수가 응답한 하트비트를 보낸 때부터 재며, 시계 드리프트에 대비한 여유만큼 노드들의 지지보다 짧습니다.',
      prevents:
        '이 규칙이 없으면 교체된 리더가 오래된 값을 돌려줄 수 있습니다. 시계가 여유보다 많이 어긋나도 그렇게 됩니다.',
    },
    snapshots: {
      name: '스냅샷',
      statement:
        '노드는 적용한 슬롯을 스냅샷으로 바꾸고, 그 슬롯을 요청하는 노드에는 스냅샷을 보냅니다. 받은 노드는 리더가 아니고 그만큼 알지 못할 때만 스냅샷을 설치합니다.',
      prevents: '이 규칙이 없으면 로그가 끝없이 길어집니다.',
    },
    'limit-slots': {
      name: '열린 슬롯 제한',
      statement:
        '수락자는 선택되었는지 모르는 값을 정해진 만큼만 보관하고, 나머지는 리더가 나중에 다시 보냅니다. 긴 약속은 나누어 보내며, 모두 도착해야 셉니다.',
      prevents: '이 규칙이 없으면 디스크나 메시지의 용량을 넘길 수 있습니다.',
    },
  },
  reasons: {
    'ballot-started': ({ me, ballot, first }) => ({
      did: `${josa(me, '이/가')} ${first}번부터의 모든 슬롯에 대해 ${formatBallot(ballot, '으로/로')} Prepare를 보냈습니다.`,
      because: `리더가 되려면 과반수의 약속이 필요하고, 아직 학습하지 못한 첫 슬롯이 ${first}번입니다.`,
    }),
    promised: ({ me, ballot, promised, reported }) => ({
      did: `${josa(me, '이/가')} 제안 번호 ${ballot}에 ${reported === 0 ? '약속했습니다' : `약속하고, 수락한 값 ${reported}개를 보고했습니다`}.`,
      because: `${compareWithPromise(me, ballot, promised)} 지지하고 있는 다른 리더도 없습니다.`,
    }),
    'promise-repeated': ({ me, from, ballot }) => ({
      did: `${josa(me, '이/가')} 제안 번호 ${ballot}에 대한 약속을 확인해 주었습니다.`,
      because:
        from === me
          ? `${josa(me, '은/는')} 수락자이기도 해서, 이 번호로 시작할 때 스스로 약속했습니다.`
          : '이미 이 번호에 약속했고, 그 뒤로 더 큰 번호에 약속하지 않았습니다.',
    }),
    'catching-up': ({ me, first, last }) => ({
      did: `${josa(me, '은/는')} 과반수의 약속을 받았지만 아직 리더가 아닙니다.`,
      because: `다른 노드가 선택되었다고 아는 ${formatSlots(first, last)}을 먼저 받아 와야 합니다.`,
    }),
    'values-adopted': ({ me, count, last, earlier }) =>
      count === 1
        ? {
            did: `${josa(me, '은/는')} ${last}번 슬롯에 이전 리더의 값을 다시 제안해야 했습니다.`,
            because: `약속에 보고된 것 중 가장 큰 제안 번호 ${earlier}에서 수락된 값이라, 이미 선택되었을 수 있습니다.`,
          }
        : {
            did: `${josa(me, '은/는')} 슬롯 ${count}개에 이전 리더의 값을 다시 제안해야 했습니다.`,
            because: `이미 선택되었을 수 있는 값들입니다. 슬롯마다 보고된 번호가 가장 큰 값을 골랐고, ${last}번 슬롯에서는 제안 번호 ${earlier}의 값입니다.`,
          },
    'gaps-filled': ({ me, count, last }) => ({
      did: `${josa(me, '이/가')} ${last}번 슬롯 앞의 빈 슬롯 ${count}개에 no-op을 제안했습니다.`,
      because: `그 슬롯에는 보고된 값이 없고, 앞이 비어 있으면 ${last}번 슬롯을 적용할 수 없습니다.`,
    }),
    'ballot-too-low': ({ me, ballot, promised }) => ({
      did: `${josa(me, '이/가')} 제안 번호 ${ballot}의 리더가 보낸 메시지를 거절했습니다.`,
      because: `이미 더 큰 제안 번호 ${promised}에 약속했습니다.`,
    }),
    accepted: ({ me, ballot, promised, first, last }) => ({
      did: `${josa(me, '이/가')} ${formatSlots(first, last)}에 제안 번호 ${ballot}의 값을 수락했습니다.`,
      because: compareWithPromise(me, ballot, promised),
    }),
    'accept-repeated': ({ me, first, last }) => ({
      did: `${josa(me, '은/는')} 새 값을 저장하지 않고 ${formatSlots(first, last)}에 대한 Accepted만 보냈습니다.`,
      because: '이 제안 번호에서 이미 수락했거나, 선택된 값을 이미 학습한 슬롯입니다.',
    }),
    'too-few-votes': ({ me, slot, votes, needed }) => ({
      did: `${josa(me, '은/는')} ${slot}번 슬롯이 선택되었는지 아직 알 수 없습니다.`,
      because: `이 슬롯에 Accepted를 보내온 수락자는 ${votes}개입니다. 정족수는 ${needed}개입니다.`,
    }),
    chosen: ({ me, first, last, votes, needed }) => ({
      did: `${josa(me, '이/가')} ${formatSlots(first, last)}이 선택되었음을 학습했습니다.`,
      because: `수락자 ${votes}개가 ${me}의 제안 번호에서 수락했습니다. 정족수는 ${needed}개입니다.`,
    }),
    'not-needed': ({ me }) => ({
      did: `${me}에게는 필요 없는 Accepted였습니다.`,
      because: '이 메시지의 슬롯 중에 과반수를 기다리는 슬롯이 없습니다.',
    }),
    'not-leading': ({ me, ballot }) => ({
      did: `${josa(me, '이/가')} 응답을 무시했습니다.`,
      because: `제안 번호 ${ballot}에 대한 응답인데, ${josa(me, '은/는')} 더 이상 그 번호의 리더가 아닙니다.`,
    }),
    learned: ({ me, from, last }) => ({
      did: `${josa(me, '이/가')} ${last}번 슬롯까지 선택된 값을 학습했습니다.`,
      because: `리더 ${josa(from, '이/가')} 선택되었다고 알렸고, 그 값을 ${from}의 제안 번호에서 이미 수락해 두었습니다.`,
    }),
    'slots-missing': ({ me, from, first, last, ballot, accepted }) => ({
      did: `${josa(me, '은/는')} ${josa(from, '이/가')} 선택되었다고 알린 ${formatSlots(first, last)}을 받아 와야 합니다.`,
      because:
        accepted === null
          ? `${first}번 슬롯에 수락한 값이 없습니다.`
          : `${first}번 슬롯의 값은 ${formatBallot(ballot, '이/가')} 아닌 ${accepted}에서 수락한 것이라, 선택된 값과 다를 수 있습니다.`,
    }),
    'chosen-sent': ({ me, from, first, count }) =>
      count === 0
        ? {
            did: `${josa(me, '이/가')} 값 없이 답했습니다.`,
            because: `${me}도 ${first}번 슬롯을 학습하지 못했습니다.`,
          }
        : {
            did: `${josa(me, '이/가')} ${formatSlots(first, first + count - 1)}의 선택된 값을 보냈습니다.`,
            because: `${josa(from, '이/가')} ${first}번 슬롯부터 요청했습니다.`,
          },
    'fetch-too-far': ({ me, first, chosenIndex }) => ({
      did: `${josa(me, '이/가')} ${first}번 슬롯부터 보내 달라는 요청을 무시했습니다.`,
      because: describeLog(me, chosenIndex),
    }),
    'chosen-received': ({ me, from, first, last }) => ({
      did: `${josa(me, '이/가')} ${formatSlots(first, last)}을 학습했습니다.`,
      because: `${josa(from, '이/가')} 이미 학습한 값이고, Paxos는 노드의 보고를 그대로 믿습니다.`,
    }),
    'already-learned': ({ me, chosenIndex }) => ({
      did: `${josa(me, '이/가')} 새로 학습한 것은 없습니다.`,
      because: `${describeLog(me, chosenIndex)} 이 메시지에 그 뒤의 슬롯은 없습니다.`,
    }),
    'already-leading': ({ me }) => ({
      did: `${josa(me, '이/가')} 예전 요청에 대한 응답을 무시했습니다.`,
      because: '이제 리더이므로, 자신의 제안 번호에 대한 Accepted를 세어서만 값을 학습합니다.',
    }),
    'behind-gap': ({ me, slot, missing }) => ({
      did: `${josa(me, '은/는')} ${slot}번 슬롯을 아직 적용할 수 없습니다.`,
      because: `${missing}번 슬롯이 먼저인데, 그 슬롯이 선택되었는지 아직 모릅니다.`,
    }),
    'would-leave-gap': ({ me, slot, missing }) => ({
      did: `${josa(me, '이/가')} 받은 값들을 무시했습니다.`,
      because: `${slot}번 슬롯부터의 값인데, ${missing}번 슬롯이 먼저 필요합니다.`,
    }),
    'election-timeout': ({ me, wasPreparing }) => ({
      did: `${josa(me, '이/가')} 타임아웃되었습니다.`,
      because: wasPreparing
        ? '지난 제안 번호의 1단계를 제시간에 마치지 못했습니다.'
        : '타이머가 끝날 때까지 현재 리더의 메시지가 오지 않았습니다.',
    }),
    'leader-followed': ({ me, from, ballot }) => ({
      did: `${josa(me, '이/가')} 이제 ${josa(from, '을/를')} 따릅니다.`,
      because: `${josa(from, '은/는')} 제안 번호 ${ballot}의 리더이고, ${josa(me, '은/는')} 더 큰 번호에 약속하지 않았습니다.`,
    }),
    heartbeat: ({ me, from }) => ({
      did: `${josa(me, '이/가')} 선거 타이머를 다시 시작했습니다.`,
      because: `하트비트로 ${josa(from, '이/가')} 동작 중임을 알았고, 더 큰 번호에 약속한 적도 없습니다.`,
    }),
    followed: ({ me, from }) => ({
      did: `${josa(me, '은/는')} ${josa(from, '이/가')} 아직 자신을 따르고 있음을 확인했습니다.`,
      because: `${josa(from, '이/가')} ${me}의 현재 제안 번호로 보낸 하트비트에 응답했습니다.`,
    }),
    'no-quorum': ({ me, responsive, needed }) => ({
      did: `${josa(me, '이/가')} 리더에서 물러났습니다.`,
      because: `최근에 응답한 노드가 자신을 포함해 ${responsive}개뿐입니다. 정족수는 ${needed}개입니다.`,
    }),
    'pre-empted': ({ me, from, ballot, promised }) => ({
      did: `${josa(me, '이/가')} 더 큰 번호로 다시 시도하려고 제안 번호 ${ballot}의 리더에서 물러났습니다.`,
      because: `${josa(from, '이/가')} 제안 번호 ${promised}에 약속해서 ${formatBallot(ballot, '을/를')} 거절합니다.`,
    }),
    'refusal-awaits-timer': ({ me, from, ballot, promised }) => ({
      did: `${josa(me, '은/는')} 제안 번호 ${ballot}에 대한 약속을 계속 기다립니다.`,
      because: `${josa(from, '은/는')} 제안 번호 ${promised}에 약속했지만, 1단계인 노드는 타임아웃이 지난 뒤에야 재시도합니다.`,
    }),
    'no-higher-promise': ({ me, from, ballot }) => ({
      did: `${josa(me, '은/는')} ${formatBallot(ballot, '을/를')} 그대로 씁니다.`,
      because: `${josa(from, '은/는')} 더 큰 번호에 약속한 것이 아니라, 아직 다른 리더를 지지해야 할 수 있어서 거절했습니다.`,
    }),
    'late-refusal': ({ me, ballot }) => ({
      did: `${josa(me, '이/가')} 거절 응답을 무시했습니다.`,
      because: `${formatBallot(ballot, '은/는')} 더 이상 쓰지 않습니다.`,
    }),
    'lease-granted': ({ me, ballot, holder }) => ({
      did: `${josa(me, '은/는')} 더 큰 번호에 약속한 적이 없지만 제안 번호 ${ballot}의 Prepare를 거절했습니다.`,
      because:
        holder === null
          ? '방금 시작했거나 깨어나서, 전에 내준 리스가 아직 남아 있을 수 있습니다.'
          : `${josa(holder, '을/를')} 리더로 지지하기로 한 시간이 아직 끝나지 않았습니다.`,
    }),
    'still-leading': ({ me, ballot }) => ({
      did: `${josa(me, '은/는')} 더 큰 번호에 약속한 적이 없지만 제안 번호 ${ballot}의 Prepare를 거절했습니다.`,
      because: `${me} 자신이 리더입니다.`,
    }),
    'lease-held': ({ me, client, leftMs }) => ({
      did: `${josa(me, '이/가')} 다른 노드에 묻지 않고 ${client === me ? '자기 클라이언트' : client}의 읽기에 응답합니다.`,
      because: `${me}의 시계로는 리스가 ${leftMs}ms 남아 있습니다.`,
    }),
    'snapshot-sent': ({ me, from, first, index }) => ({
      did: `${josa(me, '이/가')} ${index}번 슬롯까지의 스냅샷을 보냈습니다.`,
      because: `${josa(from, '이/가')} 요청한 ${first}번 슬롯은 이미 스냅샷으로 바뀌어 로그에 없습니다.`,
    }),
    'snapshot-accepted': ({ me, index, chosenIndex }) => ({
      did: `${josa(me, '이/가')} 스냅샷을 설치합니다.`,
      because: `스냅샷은 ${index}번 슬롯까지 담고 있습니다. ${describeLog(me, chosenIndex)}`,
    }),
    'snapshot-in-progress': ({ me }) => ({
      did: `${josa(me, '이/가')} 메시지를 무시했습니다.`,
      because: '아직 스냅샷을 처리하는 중입니다.',
    }),
    'promise-incomplete': ({ me, from, ballot }) => ({
      did: `${josa(me, '은/는')} 제안 번호 ${ballot}에 대한 ${from}의 약속을 아직 세지 않습니다.`,
      because: `${josa(from, '이/가')} 보고할 값이 메시지 하나에 다 들어가지 않습니다.`,
    }),
    'no-capacity': ({ me, slot, missing }) => ({
      did: `${josa(me, '은/는')} ${slot}번 슬롯을 아직 수락하지 않았습니다.`,
      because: `${missing}번부터의 앞 슬롯을 학습하기 전에는 보관할 공간이 없습니다.`,
    }),
  },
};
