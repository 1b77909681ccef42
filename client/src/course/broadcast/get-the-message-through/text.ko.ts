import { appendKoreanParticle } from '../../../ui/text/josa.js';
import type { BroadcastFacts, text } from './text.js';

const crashSteps = {
  broadcast: ({ sender, tea }: BroadcastFacts) => ({
    body: `${appendKoreanParticle(sender, '이/가')} ${appendKoreanParticle(tea, '을/를')} 브로드캐스트합니다. 각 사본은 수신자가 통과시킬 때까지 대기합니다.`,
    turns: { broadcast: `내가 송신자입니다. ${appendKoreanParticle(tea, '을/를')} 브로드캐스트하세요.` },
  }),
  crash: ({ tea, sender }: BroadcastFacts) => ({
    body: `수신자 중 일부만 ${appendKoreanParticle(tea, '을/를')} [전달](deliver)했을 때 ${appendKoreanParticle(sender, '이/가')} 다운되어야 합니다.`,
    turns: {
      receive: `${appendKoreanParticle(sender, '이/가')} 다운되기 전에 일부만 사본을 통과시켜야 합니다. 누가 할지 정하세요.`,
      crash: `수신자 중 일부만 ${appendKoreanParticle(tea, '을/를')} [전달](deliver)했을 때 탭을 닫으세요.`,
    },
    hint: `사본을 하나만 통과시킨 다음 ${sender}의 탭을 닫고 그대로 두세요.`,
  }),
  watch: ({ sender, tea, missed }: BroadcastFacts) => ({
    body: `${appendKoreanParticle(sender, '이/가')} 다운되어 보내지 못한 사본은 사라졌습니다. 그래도 ${appendKoreanParticle(tea, '이/가')} ${missed.join(', ')}에게 도착하는지 지켜보세요.`,
  }),
};

const mistimed = {
  tooEarly: {
    summary: '송신자가 너무 일찍 다운됨',
    explain: ({ tea }: BroadcastFacts) =>
      `동작 중인 노드 중 아무도 ${appendKoreanParticle(tea, '을/를')} 전달하지 않았으니 불일치가 없습니다. 송신자가 다운되기 전에 사본 하나를 통과시키세요.`,
  },
  tooLate: {
    summary: '사본이 모두 도착해 버림',
    explain: ({ tea }: BroadcastFacts) =>
      `동작 중인 노드가 모두 ${appendKoreanParticle(tea, '을/를')} 전달해서 이제는 다운되어도 달라질 것이 없습니다. 사본이 대기 중일 때 송신자가 다운되어야 합니다.`,
  },
};

const deliver = () => ({
  body: '두 메시지를 모두 브로드캐스트했습니다. 노드마다 무엇을 전달하는지 비교하세요.',
  turns: { reconnect: '노드마다 무엇을 전달했는지 비교한 뒤 링크를 복구하세요.' },
  hint: '모든 노드가 두 메시지를 전달하면 끝납니다. 송신자가 다운되었다면 라운드를 다시 시작하세요.',
});

export const broadcastLab: typeof text.value = {
  title: '메시지를 끝까지 전하기',
  summary: '송신자를 다운시키고 링크를 끊으면서 브로드캐스트마다 무엇을 보장하는지 알아봅니다.',
  conclusion:
    '[최선 노력 브로드캐스트](bestEffortBroadcast)는 송신자가 살아 있어야 모두에게 전달됩니다. 송신자가 다운되어도 [신뢰성 브로드캐스트](reliableBroadcast)는 반드시, [가십](gossip)은 높은 확률로 한 노드가 전달한 메시지를 나머지도 전달합니다. 순서까지 같게 하는 것은 [원자적 브로드캐스트](atomicBroadcast)뿐이며 과반수가 필요합니다.',
  receive: '내 사본 통과시키기',
  bestEffort: {
    title: '최선 노력 브로드캐스트',
    goal: '사본이 일부만 통과했을 때 송신자의 탭을 닫으세요.',
    question: '송신자가 사본을 일부만 보내고 다운되었습니다. 나머지 노드는 어떻게 될까요?',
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
    steps: crashSteps,
    verdicts: {
      ...mistimed,
      partial: {
        summary: '일부 노드만 전달함',
        explain: ({ reached, tea, missed }) =>
          `${appendKoreanParticle(reached.join(', '), '은/는')} ${appendKoreanParticle(tea, '을/를')} 전달했지만 ${appendKoreanParticle(missed.join(', '), '은/는')} 전달하지 못했습니다. [최선 노력 브로드캐스트](bestEffortBroadcast)는 송신자가 다운되지 않아야 모두에게 도착하며, [일치성](agreement)을 보장하지 않습니다.`,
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
    steps: {
      ...crashSteps,
      detect: ({ sender }) => ({
        body: `[장애 감지기](failureDetector)가 아직 ${appendKoreanParticle(sender, '을/를')} 의심하지 않습니다. 탭을 닫은 채로 기다리세요.`,
      }),
    },
    verdicts: {
      ...mistimed,
      relayed: {
        summary: '수신자가 메시지를 중계함',
        explain: ({ reached, sender, tea }) =>
          `${appendKoreanParticle(reached.join(', '), '이/가')} ${sender}의 장애를 의심하고 ${appendKoreanParticle(tea, '을/를')} 중계했습니다. [신뢰성 브로드캐스트](reliableBroadcast)는 [일치성](agreement)을 보장합니다. 정상 노드 하나가 전달하면 모든 정상 노드가 전달합니다.`,
      },
      returned: {
        summary: '송신자가 너무 빨리 돌아옴',
        explain: ({ sender }) =>
          `[장애 감지기](failureDetector)가 의심하기 전에 ${appendKoreanParticle(sender, '이/가')} 돌아왔습니다. 결과가 나올 때까지 송신자의 탭을 닫아 두세요.`,
      },
    },
  },
  gossip: {
    title: '가십',
    goal: '노드마다 무작위로 고른 몇 곳에 중계하는 가십에서도 송신자를 다운시켜 보세요.',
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
    steps: crashSteps,
    verdicts: {
      ...mistimed,
      spread: {
        summary: '가십이 모든 노드에 도착함',
        explain: ({ targets, tea }) =>
          `수신자마다 무작위로 고른 최대 ${targets.length}개 노드에 ${appendKoreanParticle(tea, '을/를')} 한 번씩 중계했습니다. 이 수가 [팬아웃](fanOut)입니다. [가십](gossip)에는 장애 감지기가 필요 없지만, 클러스터가 크면 우연히 빠지는 노드가 생길 수 있습니다.`,
      },
      missed: {
        summary: '가십이 우연히 노드를 빠뜨림',
        explain: ({ targets, tea, missed }) =>
          `수신자마다 무작위로 고른 ${targets.length}개 노드에 ${appendKoreanParticle(tea, '을/를')} 중계했지만 아무도 ${appendKoreanParticle(missed.join(', '), '을/를')} 고르지 않았습니다. [가십](gossip)은 확률적입니다. 실제 시스템은 [팬아웃](fanOut)을 키우고 빠진 메시지를 나중에 복구합니다.`,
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
    steps: {
      broadcast: ({ sender, pizza, otherSender, tea }) => ({
        body: `${appendKoreanParticle(sender, '은/는')} ${appendKoreanParticle(pizza, '을/를')}, ${appendKoreanParticle(otherSender, '은/는')} ${appendKoreanParticle(tea, '을/를')} 브로드캐스트합니다. 링크를 끊으면 순서가 어긋날까요?`,
        turns: {
          [`broadcast ${sender}`]: `나는 ${appendKoreanParticle(pizza, '을/를')}, ${appendKoreanParticle(otherSender, '은/는')} ${appendKoreanParticle(tea, '을/를')} 보냅니다. 누구의 링크를 끊을지 먼저 정하세요.`,
          broadcast: `나는 ${appendKoreanParticle(tea, '을/를')}, ${appendKoreanParticle(sender, '은/는')} ${appendKoreanParticle(pizza, '을/를')} 보냅니다. 누구의 링크를 끊을지 먼저 정하세요.`,
        },
        hint: `송신자는 자기 메시지를 바로 전달합니다. 메시지를 보내기 전에 ${sender}의 링크를 끊으세요.`,
      }),
      deliver,
    },
    verdicts: {
      different: {
        summary: '전달 순서가 어긋남',
        explain: ({ pizza, tea }) =>
          `어떤 노드는 ${appendKoreanParticle(pizza, '을/를')}, 어떤 노드는 ${appendKoreanParticle(tea, '을/를')} 먼저 전달했습니다. [신뢰성 브로드캐스트](reliableBroadcast)에는 [전체 순서](totalOrder)가 없어서, 이 메시지를 적용한 레플리카들의 상태가 달라질 수 있습니다.`,
      },
      same: {
        summary: '전달 순서가 우연히 같았음',
        explain: () =>
          '모든 노드에 같은 메시지가 먼저 도착했습니다. 둘 다 브로드캐스트할 때까지 첫 메시지가 다른 송신자에게 가지 못하게 하세요.',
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
    steps: {
      cut: ({ sender, otherSender }) => ({
        body: `이번에는 Raft로 메시지를 보냅니다. 송신자는 ${appendKoreanParticle(sender, '과/와')} ${otherSender}입니다. 먼저 둘을 갈라놓으세요.`,
        turns: {
          [`cut ${sender}`]: `이번에는 Raft로 보냅니다. 먼저 다른 송신자인 ${appendKoreanParticle(otherSender, '과/와')} 연결을 끊으세요.`,
        },
        hint: `${sender}의 링크를 끊으세요.`,
      }),
      broadcast: ({ sender, pizza, otherSender, tea }) => ({
        body: `이제 ${appendKoreanParticle(sender, '은/는')} ${appendKoreanParticle(pizza, '을/를')}, ${appendKoreanParticle(otherSender, '은/는')} ${appendKoreanParticle(tea, '을/를')} 브로드캐스트합니다.`,
        turns: {
          [`broadcast ${sender}`]: `${appendKoreanParticle(pizza, '을/를')} 브로드캐스트하세요.`,
          broadcast: `${appendKoreanParticle(tea, '을/를')} 브로드캐스트하세요.`,
        },
      }),
      deliver,
    },
    verdicts: {
      same: {
        summary: '모든 노드에서 순서가 같음',
        explain: () =>
          '[원자적 브로드캐스트](atomicBroadcast)는 [과반수](majority)가 위치에 합의한 메시지만 전달하므로 [전체 순서](totalOrder)가 생깁니다. 그 대신 파티션에 고립된 노드는 기다려야 합니다.',
      },
      different: {
        summary: '전달 순서가 어긋남',
        explain: () =>
          '다운이나 링크 단절로는 생길 수 없는 결과입니다. 프로토콜을 따르지 않은 노드가 있으며, Raft는 [비잔틴 노드](byzantine)를 견디지 못합니다.',
      },
    },
  },
};
