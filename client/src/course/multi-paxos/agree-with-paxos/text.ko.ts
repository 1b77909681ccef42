import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { PaxosFacts, text } from './text.js';

const cut = ({ node }: PaxosFacts) => `${node}의 링크가 끊겨 제안이 과반수에 닿지 못합니다.`;

export const agreeWithPaxosLab: typeof text.value = {
  title: 'Paxos로 합의하기',
  summary: '두 단계를 직접 실행하고, 제안 번호로 경쟁하고, 선택된 값과 리스를 공격해 봅니다.',
  conclusion:
    '제안자는 과반수의 [약속](promise)을 받아야 하고, 보고받은 제안 중 번호가 가장 큰 것의 값을 이어받아야 합니다. 두 과반수는 반드시 겹치므로 [선택](chosen)된 값은 타이밍과 상관없이 바뀌지 않습니다. 반면 합의가 끝나는지와 [리스](lease)가 안전한지는 타이밍에 달려 있습니다.',
  send: (kind, ballot) => `${kind} ${ballot} 보내기`,
  slowClock: '시계 늦추기',
  write: (value) => `/lunch에 ${value} 쓰기`,
  read: '/lunch 읽기',
  duel: {
    title: '제안 번호로 경쟁하기',
    goal: '두 제안자를 경쟁시키세요. 제안 번호는 겹치지 않습니다. 노드가 넷이면 첫 노드는 1, 5, 9번을 씁니다.',
    question: '다운도 메시지 유실도 없습니다. 제안자가 둘이면 제안이 몇 번까지 필요할까요?',
    choices: {
      one: {
        label: '한 번: 먼저 제안한 쪽이 이긴다',
        reply: '수락자는 약속한 뒤에도 더 큰 번호에 다시 약속합니다.',
      },
      two: {
        label: '두 번: 번호가 큰 쪽이 이긴다',
        reply: '거절당한 제안자는 더 큰 번호로 다시 시도합니다.',
      },
      forever: { label: '한도가 없다', reply: 'Prepare가 매번 상대의 Accept보다 먼저 도착할 수 있습니다.' },
    },
    goals: {
      propose: () => ({
        body: '한 명이 값을 제안해 과반수의 [약속](promise)을 받으세요.',
        solo: '값을 제안해 과반수의 [약속](promise)을 받으세요.',
        hint: '아무 값이나 누르세요. Prepare는 바로 나가고 Accept는 대기합니다.',
      }),
      outbid: ({ first }) => ({
        body: `${first}의 Accept가 대기 중입니다. 다른 사람이 더 큰 [번호](proposalNumber)로 제안하세요.`,
        solo: `${first} 말고 다른 노드를 선택해 값을 제안하세요.`,
        hint: `${first} 말고 다른 노드에서 값을 누르세요. 더 큰 번호는 노드가 알아서 고릅니다.`,
      }),
      retake: ({ rival, first }) => ({
        body: `${rival}의 번호가 더 큽니다. ${josa(first, '이/가')} 다시 과반수의 약속을 받게 하세요.`,
        turns: { first: `${rival}의 번호가 더 큽니다. 메시지를 보내 다시 과반수의 약속을 받으세요.` },
        hint: `${first}의 Accept를 보내고 응답을 보세요. 그다음 새 Prepare를 보내세요.`,
      }),
      choose: () => ({
        body: '원하는 만큼 더 경쟁한 뒤 값이 [선택](chosen)되게 하세요.',
        hint: '새 Prepare가 나가기 전에 번호가 가장 큰 Accept를 보내세요.',
      }),
    },
    remarks: {
      cut,
      down: ({ node }) => `${josa(node, '은/는')} 다운되어, 재시작해야 경쟁할 수 있습니다.`,
      restarted: ({ node }) =>
        `${josa(node, '이/가')} 재시작해 제안이 중단되었습니다. 그 노드에서 다시 제안하세요.`,
    },
    verdicts: {
      chosen: {
        summary: '경쟁 끝에 선택됨',
        explain: ({ first, firstBallot, rival, rivalBallot, ballot, value }) =>
          `${first}의 ${firstBallot}번을 ${rival}의 ${rivalBallot}번이, 이를 다시 ${ballot}번이 앞질렀습니다(노드마다 쓰는 번호가 따로 있습니다). 끝없이 반복되면 [라이브락(livelock)](livelock)입니다. Accept가 더 큰 Prepare보다 먼저 과반수에 도착하자 ${josa(value, '이/가')} 선택되었습니다. 무작위 [백오프](backoff)가 이런 틈을 만듭니다.`,
      },
      chosenEarly: {
        summary: '이미 값이 선택됨',
        explain: ({ value }) =>
          `과반수가 같은 번호로 ${josa(value, '을/를')} 수락했습니다. Paxos는 한 번만 선택하므로 다시 경쟁하려면 새로 실행해야 합니다.`,
      },
    },
  },
  change: {
    title: '선택된 값 공격하기',
    goal: '과반수가 값을 수락했지만 아직 어느 노드도 그 사실을 모릅니다. 값을 바꿔 보세요.',
    question: '더 큰 번호로 제안하면 다른 값이 선택될 수 있을까요?',
    choices: {
      unlearned: {
        label: '아무도 학습하기 전이면 가능하다',
        reply: '아무도 모르더라도 과반수가 수락한 순간 값은 선택됩니다.',
      },
      crashed: { label: '첫 제안자가 다운되면 가능하다', reply: '값은 수락자들의 디스크에 남아 있습니다.' },
      never: { label: '누가 다운되어도 불가능하다', reply: '어느 과반수의 약속에나 그 값이 담깁니다.' },
    },
    goals: {
      crash: ({ pizza, first }) => ({
        body: `과반수가 ${josa(pizza, '을/를')} 수락했지만 응답을 못 받은 ${josa(first, '을/를')} 다운시키세요.`,
        turns: {
          first: `과반수가 ${josa(pizza, '을/를')} 수락했지만 나는 응답을 못 받았습니다. 내 노드를 다운시키세요.`,
        },
        hint: `Accepted 메시지가 대기 중이라 아무도 값을 학습하지 못합니다. ${josa(first, '을/를')} 다운시키세요.`,
      }),
      challenge: ({ pizza }) => ({
        body: `원하면 노드를 더 다운시킨 뒤 ${pizza} 말고 다른 값을 제안하세요.`,
        solo: '원하면 노드를 더 다운시킨 뒤, 동작 중인 노드를 선택해 다른 값을 제안하세요.',
        hint: `1단계에는 서로 연결되어 동작하는 과반수가 필요합니다. ${josa(pizza, '을/를')} 수락한 노드를 빼고도 과반수가 될까요?`,
      }),
    },
    remarks: {
      cut,
      adopted: ({ node, value, pizza }) =>
        `${josa(node, '은/는')} ${josa(value, '을/를')} 원했지만 ${josa(pizza, '을/를')} 제안해야 했습니다.`,
      sameValue: ({ pizza }) => `또 ${pizza}입니다. 다른 노드나 재시작한 노드에서 다른 값을 제안하세요.`,
    },
    verdicts: {
      unchanged: {
        summary: '값이 바뀌지 않음',
        explain: ({ node, value, ballot, pizza }) =>
          `${josa(node, '은/는')} ${josa(value, '을/를')} 원했고 ${ballot}번으로 1단계를 마쳤습니다. 하지만 두 [과반수](majority)는 반드시 겹치므로 [약속](promise)에 담겨 온 ${josa(pizza, '을/를')} 제안해야 했습니다. 그 값을 수락한 노드를 모두 빼면 과반수가 되지 않습니다.`,
      },
      learned: {
        summary: '이미 값을 학습함',
        explain: ({ value }) =>
          `${josa(value, '이/가')} 선택되었음을 학습한 노드가 있습니다. 학습한 노드는 더 제안하지 않으므로 새로 실행해야 합니다.`,
      },
      misled: {
        summary: '규칙을 어긴 노드가 있음',
        explain: ({ node, ballot, pizza }) =>
          `${node}의 ${ballot}번 제안에 ${josa(pizza, '이/가')} 담기지 않았습니다. [비잔틴](byzantine) 노드나 디스크 유실이 있어야 생기는 일이고, Paxos는 둘 다 견디지 못합니다. 다운과 링크 끊기만으로 해 보세요.`,
      },
    },
  },
  lease: {
    title: '리스 공격하기',
    goal: '리스를 가진 Multi-Paxos 리더는 혼자 읽기에 응답합니다. 오래된 값을 읽어 보세요.',
    question: '파티션된 리더가 이미 덮어쓴 값을 돌려주는 것은 언제일까요?',
    choices: {
      always: {
        label: '파티션이 생기면 언제나',
        reply: '시계가 정확하면 새 리더가 뽑히기 전에 리스가 끝납니다.',
      },
      drift: { label: '시계가 너무 느리게 갈 때', reply: '리스 기간은 각자 자기 시계로 잽니다.' },
      never: {
        label: '없다: Paxos는 시계와 무관하다',
        reply: '값의 선택은 그렇지만 리스 읽기는 시계에 의존합니다.',
      },
    },
    goals: {
      slow: ({ pizza }) => ({
        body: `/lunch에 ${josa(pizza, '을/를')} 썼습니다. [리스](lease)를 가진 노드의 시계를 늦추세요.`,
        hint: '왕관이 있는 노드가 리더입니다. 연결된 채 리스를 가지고 있으면 시계를 늦추는 버튼이 나옵니다.',
      }),
      isolate: ({ leader }) => ({
        body: `${leader}의 시계가 거의 멈췄습니다. ${leader}의 링크를 끊으세요.`,
        turns: { leader: '내 링크를 끊으세요. 기기가 잠들면 리스가 끝나니 화면을 켜 두세요.' },
        hint: `${josa(leader, '은/는')} 계속 동작하되 다음 선거를 몰라야 합니다.`,
      }),
      write: ({ leader, tea }) => ({
        body: `${leader} 없이 /lunch에 ${josa(tea, '을/를')} 쓰세요.`,
        hint: `${leader} 말고 연결된 노드는 모두 쓸 수 있습니다. 과반수가 새 리더를 뽑는 데 몇 초 걸립니다.`,
      }),
      read: ({ value, leader }) => ({
        body: `${value} 쓰기가 선택되었습니다. 이제 ${leader}에게서 /lunch를 읽으세요.`,
        turns: { leader: `다른 노드들이 ${josa(value, '을/를')} 썼습니다. 내 노드에서 /lunch를 읽으세요.` },
        hint: `버튼은 ${leader}에게 있습니다. 일시정지 중에는 읽을 수 없습니다.`,
      }),
    },
    remarks: {
      cutEarly: ({ node }) => `시계가 정확하면 리스는 제때 끝납니다. ${node}의 링크를 복구하세요.`,
      otherCommand: () => '명령이 선택되었지만 /lunch는 그대로입니다. 쓰기 버튼을 누르세요.',
    },
    verdicts: {
      stale: {
        summary: '오래된 값이 읽힘',
        explain: ({ leader, value }) =>
          `${josa(leader, '은/는')} ${value} 쓰기가 빠진 자기 로그로 응답했습니다. [오래된 읽기(stale read)](staleRead)입니다. 다른 노드의 시계로는 끝난 리스가 느린 시계로는 유효했습니다. 리스는 [시계 드리프트](clockDrift)가 한도 이내일 때만 안전합니다.`,
      },
      leaseEnded: {
        summary: '리스가 끝남',
        explain: ({ leader }) =>
          `${leader}의 [리스](lease)가 끝나 혼자서는 응답할 수 없습니다. 리더는 기간이 지나거나, 더 큰 제안 번호를 보거나, 기기가 잠들었다 깨면 리스를 포기합니다.`,
      },
      crashed: {
        summary: '리스를 가진 노드가 다운됨',
        explain: ({ leader }) =>
          `${josa(leader, '이/가')} 다운되었고, 재시작한 노드에는 [리스](lease)가 없습니다. 오래된 값을 읽으려면 이전 리더가 계속 동작해야 합니다.`,
      },
    },
  },
};
