import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const bestEffortLesson: typeof text.value = {
  title: '최선 노력 브로드캐스트',
  summary: '가장 단순한 최선 노력(best-effort) 브로드캐스트에서 송신자가 전송 도중 다운되면 어떻게 될까요?',
  source: 'Cachin, Guerraoui, Rodrigues (2011) 3.2절',
  keyTerms: {
    delivered: ['전달'],
    conclusion: ['최선 노력 브로드캐스트'],
  },
  steps: {
    algorithm: ({ sender, pizza }) => ({
      body: `브로드캐스트는 메시지 하나를 모든 노드에 보내는 것입니다. 최선 노력(best-effort) 브로드캐스트의 송신자는 노드마다 사본을 보내고, 확인 응답(ACK)이 올 때까지 재전송합니다. 수신자는 ACK를 보내고 메시지를 애플리케이션에 [전달(deliver)](deliver)합니다. 이제 ${josa(sender, '이/가')} ${josa(pizza, '을/를')} 브로드캐스트합니다.`,
    }),
    delivered: ({ sender, pizza }) => ({
      body: `${josa(sender, '을/를')} 포함한 모든 노드에 ${josa(pizza, '이/가')} 전달되었습니다. 표는 노드별로 전달된 메시지이고, 노드 안의 숫자는 그 개수입니다. ${sender} 둘레의 링은 재전송 타이머입니다. 사본이 유실되었다면 이 타이머가 끝날 때 다시 보냅니다.`,
    }),
    halfway: ({ sender, one, other, tea }) => ({
      body: `이번에는 ${josa(sender, '이/가')} ${josa(tea, '을/를')} 브로드캐스트합니다. 사본을 모두 보내려면 시간이 걸리는데, 아직 ${josa(one, '과/와')} ${other}에게만 보냈습니다. 점선 칸은 아직 전달되지 않은 메시지입니다. 바로 이때 ${josa(sender, '이/가')} 다운됩니다.`,
    }),
    predict: ({ sender, one, other, tea }) => ({
      body: `${josa(sender, '이/가')} 다운되었습니다. ${josa(one, '과/와')} ${other}에게는 ${josa(tea, '이/가')} 전달되었습니다. 남은 노드는 모두 동작 중이고 서로 간의 링크도 정상입니다.`,
      question: `나머지 노드에도 ${josa(tea, '이/가')} 전달될까요?`,
      choices: {
        relayed: {
          label: `예. ${josa(one, '과/와')} ${josa(other, '이/가')} 보내 줍니다.`,
          reply: '이 알고리즘의 수신자는 ACK를 보내고 애플리케이션에 넘길 뿐, 중계하지 않습니다.',
        },
        never: {
          label: '아니요. 계속 기다려도 오지 않습니다.',
          reply: '메시지를 보내는 노드는 송신자뿐인데, 그 송신자가 다운되었습니다.',
        },
        requested: {
          label: '예. 타임아웃된 뒤 직접 요청합니다.',
          reply: '나머지 노드는 그런 메시지가 있다는 것조차 모르므로 요청할 수 없습니다.',
        },
      },
    }),
    conclusion: ({ tea, seconds }) => ({
      body: `클러스터를 ${seconds}초 더 실행했지만 아무도 ${josa(tea, '을/를')} 보내지 않았습니다. [최선 노력 브로드캐스트](bestEffortBroadcast)는 송신자가 [정상 노드](correctNode)일 때만 전달을 보장합니다. 송신자가 다운되면 메시지가 일부 노드에만 전달되고 끝날 수 있습니다.`,
    }),
  },
};
