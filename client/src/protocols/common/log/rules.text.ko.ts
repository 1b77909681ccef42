import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { clientRulesText } from './rules.text.js';

export const clientRules: typeof clientRulesText.value = {
  groups: { clients: '클라이언트', safeguards: 'Quorate의 보호 장치' },
  rules: {
    'find-leader': {
      name: '요청은 리더만 처리',
      statement:
        '리더가 아닌 노드는 자신이 아는 리더에게 요청을 넘깁니다. 넘길 수 없으면 클라이언트가 다시 시도합니다.',
      prevents: '이 규칙이 없으면 두 노드가 명령의 순서를 다르게 정할 수 있습니다.',
    },
    'answer-when-applied': {
      name: '커밋한 뒤에 응답',
      statement: '리더는 명령을 커밋하고 적용한 뒤에야 응답합니다.',
      prevents: '이 규칙이 없으면 클라이언트가 나중에 덮어쓰일 명령을 믿게 됩니다.',
    },
    deduplication: {
      name: '중복 제거',
      statement:
        '클라이언트는 명령마다 번호를 붙입니다. 이미 실행한 번호의 명령은 다시 실행하지 않고 이전 결과를 돌려줍니다.',
      prevents: '이 규칙이 없으면 응답이 유실되어 재시도한 명령이 두 번 실행됩니다.',
    },
    'confirm-reads': {
      name: '읽기 전에 확인',
      statement:
        '새 리더는 먼저 이전 리더들이 커밋한 것을 모두 알아냅니다(Raft에서는 자기 임기의 엔트리를 커밋해서). 읽기가 올 때마다 커밋 인덱스를 기록하고, 아직 리더임을 과반수에게 새로 확인받고, 거기까지 적용한 뒤 응답합니다.',
      prevents: '이 규칙이 없으면 교체된 줄 모르는 리더가 오래된 값을 돌려줍니다.',
    },
    'limit-requests': {
      name: '밀린 요청 제한',
      statement:
        '응답하지 못한 요청이 너무 많거나 리더 자리를 넘기는 중이면, 리더는 클라이언트에게 나중에 다시 보내라고 합니다.',
      prevents: '이 규칙이 없으면 클라이언트 하나가 리더의 메모리를 다 채울 수 있습니다.',
    },
    'check-messages': {
      name: '있을 수 없는 메시지 무시',
      statement:
        '보낼 권한이 없는 노드가 보낸 메시지와, 번호가 자신보다 수십억 이상 앞선 메시지는 무시합니다.',
      prevents: '이 규칙이 없으면 변조된 탭 하나가 다른 탭을 사칭하거나 번호를 모두 써 버릴 수 있습니다.',
    },
  },
  reasons: {
    'request-forwarded': ({ me, leader }) => ({
      did: `${josa(me, '이/가')} 요청을 ${leader}에게 넘겼습니다.`,
      because: `${josa(me, '은/는')} 리더가 아니고, ${josa(leader, '을/를')} 따르고 있습니다.`,
    }),
    'request-returned': ({ me, leader }) => ({
      did: `${josa(me, '이/가')} 클라이언트에게 다시 시도하라고 했습니다.`,
      because:
        leader === null
          ? `${josa(me, '은/는')} 요청을 받을 수 있는 리더를 모릅니다.`
          : `${josa(me, '은/는')} 리더가 아니고, 이 요청을 ${leader}에게 넘길 수도 없습니다.`,
    }),
    'retry-advised': ({ me, from, leader }) => ({
      did: `${me}의 클라이언트가 요청을 다시 보내기로 했습니다.`,
      because: `${josa(from, '은/는')} 요청을 끝내지 못했고, ${leader === null ? '리더를 모른다고' : `${josa(leader, '이/가')} 리더라고`} 답했습니다.`,
    }),
    'servers-received': ({ me, from }) => ({
      did: `${me}의 클라이언트가 서버 목록을 받았습니다.`,
      because: `${josa(from, '은/는')} 클라이언트의 요청에 반영되지 않은 멤버 변경을 알고 있습니다.`,
    }),
    'commands-accepted': ({ me, count }) => ({
      did: `${josa(me, '이/가')} ${count === 1 ? '명령을' : `명령 ${count}개를`} 다른 노드들에 제안했습니다.`,
      because: `${josa(me, '이/가')} 리더입니다. 클라이언트는 커밋된 뒤에야 응답을 받습니다.`,
    }),
    'results-received': ({ me, from, count }) => ({
      did: `${me}의 클라이언트가 ${count === 1 ? '응답을' : `응답 ${count}개를`} 받았습니다.`,
      because: `${josa(from, '이/가')} 요청 처리를 끝냈으므로 더는 재시도하지 않습니다.`,
    }),
    'late-response': ({ me }) => ({
      did: `${me}의 클라이언트가 응답을 무시했습니다.`,
      because: '이 응답에 해당하는 요청을 기다리고 있지 않습니다.',
    }),
    'request-repeated': ({ me, client }) => ({
      did: `${josa(me, '은/는')} 명령을 다시 제안하지 않았습니다.`,
      because: `${josa(client, '이/가')} 보낸 같은 번호의 요청을 이미 받았습니다.`,
    }),
    'read-held': ({ me, client, confirmed, needed }) => ({
      did: `${josa(me, '이/가')} ${client}의 읽기를 보류합니다.`,
      because:
        needed === null
          ? `${josa(me, '이/가')} 아직 리더임을 기존 투표 노드와 새 투표 노드의 과반수가 모두 확인해야 합니다. 지금까지 ${confirmed}개가 확인했습니다.`
          : `${josa(me, '이/가')} 아직 리더임을 정족수가 확인해야 합니다. 필요한 ${needed}개 중 자신을 포함해 ${confirmed}개가 확인했습니다.`,
    }),
    'read-awaits-commit': ({ me, client }) => ({
      did: `${josa(me, '이/가')} ${client}의 읽기를 보류합니다.`,
      because: `${josa(me, '은/는')} 새 리더여서, 이전 리더들이 어디까지 커밋했는지 아직 모릅니다.`,
    }),
    'read-confirmed': ({ me, client, confirmed }) => ({
      did: `${josa(me, '이/가')} ${client}의 읽기에 응답할 수 있습니다.`,
      because: `${josa(me, '이/가')} 아직 리더임을 정족수(자신을 포함해 노드 ${confirmed}개)가 확인했습니다.`,
    }),
    'requests-postponed': ({ me, count }) => ({
      did: `${josa(me, '이/가')} 요청 ${count}개를 나중에 다시 보내라고 했습니다.`,
      because: `${josa(me, '은/는')} 지금 요청을 더 받을 수 없습니다.`,
    }),
    'not-permitted': ({ me, from }) => ({
      did: `${josa(me, '이/가')} ${from}의 메시지를 무시했습니다.`,
      because: `${from}에게는 이 메시지를 보낼 권한이 없습니다.`,
    }),
    'counter-too-high': ({ me, from, counter, own }) => ({
      did: `${josa(me, '이/가')} ${from}의 메시지를 무시했습니다.`,
      because: `메시지의 번호(${counter})가 ${me}의 번호(${own})보다 터무니없이 큽니다.`,
    }),
  },
};
