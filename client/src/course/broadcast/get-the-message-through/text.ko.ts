import { appendKoreanParticle } from '../../../ui/text/josa.js';
import type { BroadcastFacts, text } from './text.js';

const crashGoals = {
  broadcast: ({ sender }: BroadcastFacts) => ({
    body: `${appendKoreanParticle(sender, '이/가')} 값을 브로드캐스트합니다. 사본은 수신자가 통과시킬 때까지 대기합니다.`,
    solo: '값을 브로드캐스트하세요. 사본은 통과시킬 때까지 대기합니다.',
    turns: {
      sender: '값을 브로드캐스트하세요. 사본은 수신자가 통과시킬 때까지 대기합니다.',
    },
    hint: '아래의 값 하나를 누르세요.',
  }),
  deliver: () => ({
    body: '수신자를 한 명만 정해서 사본을 통과시키세요.',
    solo: '사본을 하나만 통과시키세요.',
    hint: '다운되거나 링크가 끊기면 사본이 사라집니다. 대기 중인 사본이 없으면 다시 브로드캐스트하세요.',
  }),
  crash: ({ message, sender }: BroadcastFacts) => ({
    body: `${appendKoreanParticle(message, '이/가')} 모두에게 도착하기 전에 ${appendKoreanParticle(sender, '을/를')} 다운시키세요.`,
    turns: {
      sender: `${appendKoreanParticle(message, '이/가')} 모두에게 도착하기 전에 탭을 닫거나 다운시키기를 누르세요.`,
    },
    hint: `그림에서 ${appendKoreanParticle(sender, '을/를')} 눌러 다운시킬 수 있습니다.`,
  }),
};

const crashRemarks = {
  tooEarly: ({ sender }: BroadcastFacts) =>
    `${appendKoreanParticle(sender, '이/가')} 다운되어 대기 중이던 사본도 사라졌습니다. 다시 보내세요.`,
  receiverDown: ({ node, sender }: BroadcastFacts) =>
    `${appendKoreanParticle(node, '이/가')} 다운되었지만 송신자는 ${sender}입니다.`,
};

const tooLate = {
  summary: '대기 중인 사본이 없음',
  explain: () =>
    '사본을 모두 통과시켜서 이제는 다운되어도 브로드캐스트가 끊기지 않습니다. 새로 실행하고 하나 이상은 남겨 두세요.',
};

export const broadcastLab: typeof text.value = {
  title: '메시지를 끝까지 전하기',
  summary: '송신자를 다운시키고 링크를 끊으면서 브로드캐스트마다 무엇을 보장하는지 알아봅니다.',
  conclusion:
    '[최선 노력 브로드캐스트](bestEffortBroadcast)는 송신자가 살아 있어야 모두에게 전달됩니다. 송신자가 다운되어도 [신뢰성 브로드캐스트](reliableBroadcast)는 반드시, [가십](gossip)은 높은 확률로 한 노드가 전달한 메시지를 나머지도 전달합니다. 순서까지 같게 하는 것은 [원자적 브로드캐스트](atomicBroadcast)뿐이며 과반수가 필요합니다.',
  sendTo: (name) => `${name}에게 보내기`,
  receive: '내 사본 통과시키기',
  bestEffort: {
    title: '최선 노력 브로드캐스트',
    goal: '브로드캐스트 도중에 송신자를 다운시키세요.',
    question: '최선 노력 브로드캐스트 도중 송신자가 다운되면, 사본을 못 받은 노드는 어떻게 될까요?',
    choices: {
      relayed: {
        label: '이미 받은 노드에게서 받는다',
        reply: '최선 노력 브로드캐스트에서는 송신자만 메시지를 보냅니다.',
      },
      network: {
        label: '네트워크가 재전송해 준다',
        reply: '재전송은 송신자가 하는데, 송신자는 다운되었습니다.',
      },
      never: { label: '끝내 받지 못한다', reply: '메시지가 있었다는 사실조차 알 수 없습니다.' },
    },
    goals: crashGoals,
    remarks: crashRemarks,
    verdicts: {
      tooLate,
      partial: {
        summary: '일부 노드만 전달함',
        explain: ({ reached, message, sender, missed }) =>
          `${appendKoreanParticle(reached.join(', '), '은/는')} ${appendKoreanParticle(message, '을/를')} 전달했지만 ${appendKoreanParticle(sender, '은/는')} ${missed.join(', ')}에게 보내기 전에 다운되었습니다. [최선 노력 브로드캐스트](bestEffortBroadcast)는 [일치성](agreement)을 보장하지 않습니다.`,
      },
    },
  },
  reliable: {
    title: '신뢰성 브로드캐스트',
    goal: '신뢰성 브로드캐스트에서도 똑같이 송신자를 다운시켜 보세요.',
    question: '노드 하나가 메시지를 전달한 뒤 송신자가 다운되었습니다. 그다음은 어떻게 될까요?',
    choices: {
      relayed: { label: '그 노드가 중계한다', reply: '송신자의 장애를 의심하는 순간 메시지를 중계합니다.' },
      undone: {
        label: '그 노드가 전달을 취소한다',
        reply: '전달은 되돌릴 수 없으므로 나머지도 전달해야 합니다.',
      },
      waits: { label: '송신자가 돌아오기를 기다린다', reply: '송신자는 영영 돌아오지 않을 수도 있습니다.' },
    },
    goals: {
      ...crashGoals,
      watch: ({ sender, message, missed }) => ({
        body: `${appendKoreanParticle(sender, '은/는')} 그대로 두세요. ${appendKoreanParticle(message, '이/가')} ${missed.join(', ')}에게도 도착할까요?`,
        hint: '나머지 노드는 모두 연결된 채로 살려 두세요. 링크가 끊겼었다면 송신자를 재시작했다가 다시 다운시키세요.',
      }),
    },
    remarks: {
      ...crashRemarks,
      returned: ({ sender }) =>
        `${appendKoreanParticle(sender, '이/가')} 돌아와 중계할 이유가 없어졌습니다. 다시 다운시키세요.`,
    },
    verdicts: {
      tooLate,
      relayed: {
        summary: '수신자가 메시지를 중계함',
        explain: ({ node, message, sender }) =>
          `${appendKoreanParticle(node, '은/는')} ${appendKoreanParticle(message, '을/를')} ${appendKoreanParticle(sender, '이/가')} 아닌 다른 수신자에게서 받았습니다. [신뢰성 브로드캐스트](reliableBroadcast)는 [일치성](agreement)을 보장합니다. 정상 노드 하나가 전달하면 모든 정상 노드가 전달합니다.`,
      },
    },
  },
  gossip: {
    title: '가십',
    goal: '가십에서도 똑같이 송신자를 다운시켜 보세요.',
    question: '송신자가 다운되어도 가십은 동작 중인 모든 노드에 도착할까요?',
    choices: {
      always: {
        label: '클러스터 크기와 상관없이 항상 도착한다',
        reply: '팬아웃보다 노드가 많으면 아무도 고르지 않은 노드가 생길 수 있습니다.',
      },
      probably: {
        label: '대개 도착하지만 보장은 없다',
        reply: '팬아웃을 키우면 빠뜨릴 확률은 줄고 메시지는 늘어납니다.',
      },
      detected: {
        label: '누군가 장애를 감지해야 도착한다',
        reply: '가십은 송신자의 상태와 상관없이 새 메시지를 항상 중계합니다.',
      },
    },
    goals: crashGoals,
    remarks: crashRemarks,
    verdicts: {
      tooLate,
      spread: {
        summary: '가십은 송신자 없이도 퍼짐',
        explain: ({ message, sender }) =>
          `${appendKoreanParticle(message, '을/를')} 받은 노드는 [팬아웃](fanOut)만큼 무작위로 고른 노드에 한 번씩 중계합니다. 이제 보류된 사본이 없으니 ${sender} 없이 어디까지 퍼지는지 로그를 보세요.`,
      },
    },
  },
  order: {
    title: '순서 어긋나게 하기',
    goal: '두 노드가 두 메시지를 서로 다른 순서로 전달하게 하세요.',
    question: '신뢰성 브로드캐스트에서 두 송신자의 메시지를 전달하는 순서는 무엇이 정할까요?',
    choices: {
      clock: { label: '먼저 보낸 순서', reply: '먼저 보낸 메시지가 아직 오는 중인지 노드는 알 수 없습니다.' },
      vote: { label: '노드들의 투표', reply: '노드들은 메시지의 집합만 일치시키고 순서는 맞추지 않습니다.' },
      arrival: { label: '그 노드에 도착한 순서', reply: '도착 순서는 노드마다 다를 수 있습니다.' },
    },
    goals: {
      invert: () => ({
        body: '두 노드가 서로 다른 두 값을 반대 순서로 [전달](deliver)하게 하세요.',
        hint: '송신자는 자기 메시지를 바로 전달합니다. 한 노드의 링크를 끊고 양쪽에서 서로 다른 값을 보낸 뒤 링크를 복구하세요.',
      }),
    },
    remarks: {
      same: () => '아직은 순서가 같습니다. 링크를 끊어 메시지 하나를 늦출 수 있을까요?',
    },
    verdicts: {
      different: {
        summary: '전달 순서가 어긋남',
        explain: ({ node, message, otherMessage, other }) =>
          `${appendKoreanParticle(node, '은/는')} ${appendKoreanParticle(message, '을/를')} ${otherMessage}보다 먼저, ${appendKoreanParticle(other, '은/는')} 그 반대로 전달했습니다. [신뢰성 브로드캐스트](reliableBroadcast)에는 [전체 순서](totalOrder)가 없어 레플리카의 상태가 달라질 수 있습니다.`,
      },
    },
  },
  atomic: {
    title: '원자적 브로드캐스트',
    goal: '원자적 브로드캐스트에서도 순서를 어긋나게 해 보세요.',
    question: '링크가 끊긴 송신자가 브로드캐스트하면 자기 메시지를 언제 전달할까요?',
    choices: {
      atOnce: { label: '즉시', reply: '자기 메시지 앞에 어떤 메시지가 올지 아직 알 수 없습니다.' },
      waits: { label: '다시 연결된 뒤에야', reply: '메시지의 위치에 과반수가 먼저 합의해야 합니다.' },
      timeout: {
        label: '타임아웃이 지난 뒤에',
        reply: '타임아웃이 지나도 다른 노드가 무엇을 전달했는지는 알 수 없습니다.',
      },
    },
    goals: {
      isolate: () => ({
        body: '이번에는 Raft로 보냅니다. 한 노드의 링크를 끊고 그 노드에서 값을 제출하세요.',
        hint: '내 링크 끊기를 누른 다음 값을 누르세요.',
      }),
      other: ({ sender }) => ({
        body: `${sender}의 값은 기다려야 합니다. 이제 다른 노드에서 다른 값을 제출하세요.`,
        hint: '그 노드는 과반수와 연결되어 있어야 합니다.',
      }),
      heal: ({ sender }) => ({
        body: `${sender}의 링크를 복구하고 로그를 비교하세요.`,
        turns: {
          sender: '링크를 복구하고 로그를 비교하세요.',
        },
        hint: `${sender}의 값이 나타나지 않으면 그 노드에서 다시 제출하세요.`,
      }),
    },
    verdicts: {
      same: {
        summary: '송신자도 차례를 기다림',
        explain: ({ sender, message, index }) =>
          `${appendKoreanParticle(sender, '은/는')} 자기가 보낸 ${message}도 [과반수](majority)가 ${index}번 위치에 합의한 뒤에야 전달했습니다. 그래서 [원자적 브로드캐스트](atomicBroadcast)에서는 모든 노드의 순서가 같습니다.`,
      },
    },
  },
};
