import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const atomicBroadcastLesson: typeof text.value = {
  title: '원자적 브로드캐스트',
  summary: '송신자가 둘일 때의 FIFO 순서, 인과 순서, 전체 순서(total order), 그리고 전부 아니면 전무 전달.',
  source: 'Cachin, Guerraoui, Rodrigues (2011) 3.9절, 6.1절',
  keyTerms: {
    fifo: ['FIFO 순서'],
    different: ['노드마다 다른 전달 순서', '인과 순서'],
    same: ['원자적 브로드캐스트', '전체 순서'],
    conclusion: ['전부 아니면 전무'],
  },
  steps: {
    fifo: ({ top }) => ({
      headline: 'FIFO 순서: 한 송신자의 메시지는 보낸 순서대로 전달됩니다.',
      body: `[신뢰성 브로드캐스트](reliableBroadcast)는 순서를 보장하지 않습니다. [FIFO 순서](fifoOrder)를 지키려면 송신자마다 메시지에 번호를 붙입니다. ${josa(top, '은/는')} 먼저 온 2번을 보류했다가 재전송된 1번이 도착하면 차례로 전달합니다.`,
    }),
    predict: ({ top, first, second, pizza, tea }) => ({
      headline: `${josa(first, '은/는')} ${josa(pizza, '을/를')}, ${josa(second, '은/는')} ${josa(tea, '을/를')} 동시에 브로드캐스트합니다.`,
      body: '새 실행에서도 FIFO 순서를 지킵니다. 각 노드는 값 하나의 레플리카이고, 메시지가 [전달](deliver)될 때마다 값을 덮어씁니다. 사본 세 개가 지연되고 있지만 모두 도착합니다.',
      question: `전달될 때마다 값을 덮어쓰면, 마지막에 누구에게 ${josa(tea, '이/가')} 남을까요?`,
      choices: {
        unchanged: {
          label: `${josa(top, '과/와')} ${second}`,
          reply: `지금은 그렇지만 곧 ${josa(pizza, '이/가')} 덮어씁니다.`,
        },
        first: {
          label: `${first}만`,
          reply: `${josa(tea, '이/가')} 나중에 전달되는 노드는 ${first}뿐입니다.`,
        },
        second: { label: `${second}만`, reply: '자기가 보낸 값도 똑같이 덮어씁니다.' },
        all: { label: '셋 모두', reply: '두 메시지가 모두에게 전달되지만 순서를 맞춰 주는 장치는 없습니다.' },
      },
    }),
    different: () => ({
      headline: '메시지는 같아도 순서가 달라 레플리카의 값이 어긋납니다.',
      body: 'FIFO 순서는 다른 송신자의 메시지를 기다리지 않습니다. [인과 순서(causal order)](causalOrder)는 송신자가 보내기 전에 전달받은 메시지까지 기다립니다. 하지만 여기서는 둘 다 상대의 메시지를 받기 전에 보냈으므로 그것으로도 부족합니다.',
    }),
    same: ({ top }) => ({
      headline: `원자적 브로드캐스트에서는 ${josa(top, '이/가')} 모두의 순서를 정합니다.`,
      body: `[원자적(atomic) 브로드캐스트](atomicBroadcast)는 FIFO·인과 순서와는 별개인 [전체 순서](totalOrder)를 보장합니다. 새 실행에서는 [리더](leader)인 ${josa(top, '이/가')} 메시지에 번호를 붙입니다. [과반수](majority)가 저장하기 전에는 송신자 자신에게도 전달되지 않습니다.`,
    }),
    explore: () => ({
      headline: '전체 순서가 있을 때와 없을 때, 느린 링크는 무엇을 바꿀까요?',
      body: '보장할 순서와, 위쪽 레플리카로 가는 링크가 느린 송신자를 고르세요. 마지막에 남는 세 값을 비교해 보세요.',
    }),
    crash: ({ top, first, soup }) => ({
      headline: `${josa(first, '이/가')} 보낸 ${josa(soup, '은/는')} 아직 ${top}만 저장했습니다.`,
      body: `${josa(soup, '은/는')} 리더의 순서에서 세 번째이지만 아직 전달되지 않았습니다. 이제 ${josa(first, '이/가')} 다운됩니다.`,
    }),
    conclusion: ({ soup }) => ({
      headline: '모든 정상 레플리카에 같은 메시지가 같은 순서로 전달됩니다.',
      body: `두 [정상 노드](correctNode) 모두에 ${josa(soup, '이/가')} 전달되었습니다. 리더에 도착하지 못했다면 둘 다 받지 못했을 것입니다. 리더가 다운되어도 모두가 같은 순서를 지키는 문제는 [합의](consensus)와 동치입니다. 여기서는 다음 단원의 주제인 Raft를 썼습니다.`,
    }),
  },
  experiment: ([top, first, second]) => ({
    label: '순서 보장과 느린 송신자',
    formatValue: (choice) =>
      `${choice.startsWith('total') ? '전체' : 'FIFO'}, ${choice.endsWith('first') ? first : second} 느림`,
    describe: ({ isViolation, values }) => ({
      summary: values.join(', '),
      headline: isViolation
        ? `값이 어긋납니다: ${top} ${values[0]}, ${first} ${values[1]}, ${second} ${values[2]}.`
        : `리더에 나중에 도착한 ${josa(values[0] ?? '', '이/가')} 모든 레플리카에 남습니다.`,
    }),
  }),
  figure: {
    holdsBack: (number) => `#${number} 보류`,
    delivers: (message) => `${message} 전달`,
    slower: '(느림)',
    diverged: '값이 다름',
  },
};
