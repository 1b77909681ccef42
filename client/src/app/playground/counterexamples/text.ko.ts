import type { CounterexampleText, counterexamplesText } from './text.js';

const retry = {
  violated: '새 리더가 재전송을 새 명령으로 받아들여 pizza가 두 번 실행됐습니다.',
  held: '클라이언트와 일련번호가 같은 재전송이라 pizza는 한 번만 실행됐습니다.',
};
const lostReply: CounterexampleText = {
  steps: [
    'S1이 타임아웃되어 리더로 나섭니다.',
    'S2가 pizza를 제출합니다. 커밋은 되지만 응답이 유실됩니다.',
    'S1이 다운됩니다. S2는 다음 리더에게 pizza를 다시 보냅니다.',
  ],
  ...retry,
};
const choosePizza = 'S1이 pizza를 제안합니다. 메시지는 S2에게만 닿습니다.';
const chooseTea = 'S3이 더 높은 번호로 tea를 제안합니다. 메시지는 S2에게만 닿습니다.';
const commitWithoutS3 = 'S1이 선출되어 S2와 함께 pizza를 커밋합니다. S3은 받지 못합니다.';
const commitWithoutS1 = 'S2가 선출되어 S1과 함께 pizza를 커밋합니다. S3은 받지 못합니다.';

export const counterexamples: typeof counterexamplesText.value = {
  title: '반례',
  play: (step, count) => `재생 ${step}/${count}`,
  playing: (step, count) => `재생 중 ${step}/${count}`,
  takenOver: '직접 조작했으므로 반례 재생을 멈췄습니다.',
  startAgain: '처음부터',
  again: {
    rule: { standard: '규칙 켜고 다시', changed: '규칙 끄고 다시' },
    quorum: { standard: '표준 크기로 다시', changed: '작은 크기로 다시' },
    disk: { standard: '디스크 두고 다시', changed: '디스크 잃고 다시' },
  },
  stories: {
    raft: {
      'election-restriction': {
        steps: [commitWithoutS3, 'S1이 다운됩니다. 로그가 빈 S3이 타임아웃되고 tea를 제출합니다.'],
        violated: '커밋된 pizza가 없는 로그에 S2가 투표해서, tea가 pizza를 덮어썼습니다.',
        held: 'S3의 로그에 pizza가 없어서 S2가 투표를 거부했습니다.',
      },
      'commit-current-term-only': {
        steps: [
          'Figure 8: S1이 선출되어 임기 2의 pizza를 S3에 복제합니다.',
          'S1이 다운됩니다. 임기 3의 tea를 가진 S5가 선출되어 rice를 제출합니다.',
        ],
        violated: '복사본 3개로 pizza를 커밋했지만, 임기가 더 늦은 S5가 덮어썼습니다.',
        held: 'pizza는 덮어써졌지만, 이전 임기의 엔트리라 커밋된 적이 없습니다.',
      },
      'log-consistency-check': {
        steps: [
          'S2가 선출됩니다. S1에는 tea 자리에 커밋되지 않은 pizza가 있습니다.',
          'S2가 soup를 제출합니다.',
        ],
        violated: 'S1이 엔트리 1을 확인하지 않아서, 혼자 tea 대신 pizza를 실행했습니다.',
        held: 'S1은 pizza가 tea로 바뀔 때까지 AppendEntries를 거부했습니다.',
      },
      deduplication: lostReply,
      'save-vote': {
        steps: [
          'S1이 타임아웃되고, S2가 임기 1에서 S1에 투표합니다. S3은 모릅니다.',
          'S2가 다운됐다가 재시작합니다.',
          'S3이 타임아웃되어 S2에게 임기 1의 표를 요청합니다.',
        ],
        violated: 'S2가 투표한 것을 잊고 또 투표해서, 임기 1의 리더가 둘입니다.',
        held: 'S2가 디스크에서 투표 기록을 읽고 S3을 거부했습니다.',
      },
      'confirm-reads': {
        steps: [
          'S1이 선출되어 /lunch에 pizza를 씁니다.',
          'S1이 분할됩니다. S2가 선출되어 /lunch에 tea를 씁니다.',
          '아직 이전 임기의 리더인 S1에서 /lunch를 읽습니다.',
        ],
        violated: 'tea가 이미 커밋됐는데, S1은 리더인지 확인하지 않고 pizza라고 답했습니다.',
        held: '과반수가 리더임을 확인해 주지 않아서 S1이 읽기를 보류합니다.',
      },
      quorum: {
        steps: ['네트워크가 반으로 나뉩니다. S1이 타임아웃됩니다.', '반대쪽에서 S3이 타임아웃됩니다.'],
        violated: '크기 2인 정족수는 겹치지 않을 수 있어서, 양쪽이 임기 1의 리더를 뽑았습니다.',
        held: '어느 쪽도 3표를 얻지 못합니다. 클러스터는 멈추지만 안전합니다.',
      },
      'empty-disk': {
        steps: [
          commitWithoutS3,
          'S1이 다운되고, S2는 빈 디스크로 재시작합니다.',
          'S3이 타임아웃되고 tea를 제출합니다.',
        ],
        keptDisk: 'S1이 다운되고, S2는 디스크를 그대로 두고 재시작합니다.',
        violated: 'pizza를 잊은 S2가 S3에 투표해서, 커밋된 엔트리가 사라졌습니다.',
        held: 'pizza가 남아 있는 S2가, pizza 없는 로그에는 투표하지 않았습니다.',
      },
    },
    paxos: {
      'adopt-accepted-value': {
        steps: [choosePizza, chooseTea],
        violated: 'S2가 pizza를 보고했는데도 S3이 자기 값을 제안해서, 두 값이 선택됐습니다.',
        held: 'S2가 pizza를 보고했으므로 S3도 pizza를 제안해야 했습니다.',
      },
      'keep-promise': {
        steps: [
          'S1이 pizza를 제안합니다. S2가 약속하지만 Accept가 지연됩니다.',
          chooseTea,
          'S1의 예전 Accept가 S2에 도착합니다.',
        ],
        violated: 'S2가 약속보다 낮은 번호를 수락해서, 두 값이 선택됐습니다.',
        held: 'S2가 S3에게 한 약속을 지켜 예전 Accept를 거부했습니다.',
      },
      'save-promises': {
        steps: [
          'S2가 S1(pizza)에 이어 S3(tea)에 약속합니다. Accept는 둘 다 유실됩니다.',
          'S2가 다운됐다가 재시작합니다.',
          'S1과 S3이 차례로 Accept를 다시 보냅니다.',
        ],
        violated: 'S2가 S3에게 한 약속을 잊고 둘 다 수락해서, 두 값이 선택됐습니다.',
        held: 'S2가 디스크에서 약속을 읽고 S1의 Accept를 거부했습니다.',
      },
      quorum: {
        steps: [choosePizza, chooseTea],
        violated: 'S3은 자기 약속만으로 1단계를 끝내 pizza를 놓쳤습니다. 1 + 2는 3보다 크지 않습니다.',
        held: 'S3은 S2의 약속도 받아야 했고, S2가 pizza를 보고했습니다.',
      },
      'empty-disk': {
        steps: [choosePizza, 'S2가 다운됐다가 빈 디스크로 재시작합니다.', chooseTea],
        keptDisk: 'S2가 다운됐다가 디스크를 그대로 두고 재시작합니다.',
        violated: 'pizza를 잊은 S2가 아무 값도 보고하지 않아서, 두 값이 선택됐습니다.',
        held: 'S2가 디스크의 pizza를 보고했으므로 S3도 pizza를 제안해야 했습니다.',
      },
    },
    'multi-paxos': {
      deduplication: lostReply,
      'empty-disk': {
        steps: [
          commitWithoutS3,
          'S1이 다운되고, S2는 빈 디스크로 재시작합니다.',
          'S2와 S3이 리더를 뽑고, S3이 tea를 제출합니다.',
        ],
        keptDisk: 'S1이 다운되고, S2는 디스크를 그대로 두고 재시작합니다.',
        violated: '어느 약속도 pizza를 보고하지 않아서, 같은 슬롯에 tea가 선택됐습니다.',
        held: 'S2에 pizza가 남아 있어서 tea는 다음 슬롯에 들어갔습니다.',
      },
    },
    zab: {
      'most-recent-history': {
        steps: [commitWithoutS1, 'S2가 다운됩니다. S1과 S3이 리더를 뽑고, tea가 제출됩니다.'],
        violated: '새 에포크가 S3의 빈 히스토리에서 시작해서, 커밋된 pizza가 사라졌습니다.',
        held: '새 에포크가 pizza가 있는 S1의 히스토리에서 시작했습니다.',
      },
      'reject-older-epochs': {
        steps: [
          'S2가 선출되어 pizza를 제안합니다. 제안이 지연됩니다.',
          'S1과 S3이 타임아웃되고, S3의 새 에포크를 받아들입니다.',
          'S2의 예전 제안이 S1에 도착합니다.',
          'S3이 S1을 자기 히스토리로 동기화하고 tea를 제출합니다.',
        ],
        violated: 'S1이 이전 에포크에 ACK해서 pizza가 커밋됐지만, 새 히스토리에는 없습니다.',
        held: 'S1이 이전 에포크의 제안을 거부해서 pizza는 커밋되지 않았습니다.',
      },
      deduplication: {
        steps: [
          '노드들이 S2를 선출합니다.',
          'S3이 pizza를 제출합니다. 커밋은 되지만 응답이 유실됩니다.',
          'S2가 다운됩니다. S3은 다음 에포크에 pizza를 다시 보냅니다.',
        ],
        ...retry,
      },
      'empty-disk': {
        steps: [
          commitWithoutS1,
          'S2가 다운되고, S1은 빈 디스크로 재시작합니다.',
          'S1과 S3이 리더를 뽑고, tea가 제출됩니다.',
        ],
        keptDisk: 'S2가 다운되고, S1은 디스크를 그대로 두고 재시작합니다.',
        violated: '어느 히스토리에도 pizza가 남지 않아서, 커밋된 트랜잭션이 사라졌습니다.',
        held: '새 에포크가 pizza가 있는 S1의 히스토리에서 시작했습니다.',
      },
    },
    pbft: {
      quorum: {
        steps: [
          '프라이머리 S1이 비잔틴이 됩니다. pizza와 tea가 제출됩니다.',
          'S1이 PRE-PREPARE와 COMMIT으로 S2에는 pizza를, S3에는 tea를 보냅니다.',
        ],
        violated: '두 정족수가 비잔틴인 S1에서만 겹칩니다. S2는 pizza를, S3은 tea를 실행했습니다.',
        held: '어느 값도 3표가 안 됩니다. 크기 3인 정족수는 정상 레플리카에서 겹칩니다.',
      },
      'commit-phase': {
        steps: [
          'S1이 pizza를 제안합니다. 메시지가 유실되어 S3만 prepared가 됩니다.',
          'S3을 뺀 나머지가 뷰를 바꾸고 S2가 tea를 제안합니다.',
        ],
        violated: 'S3은 혼자만 prepared인 pizza를 실행했고, 새 뷰는 그것을 몰랐습니다.',
        held: 'S3은 COMMIT 3개를 기다렸습니다. 그래야 어느 뷰 변경에서도 pizza가 보고됩니다.',
      },
      'check-new-view': {
        steps: [
          'S2는 비잔틴입니다. 나머지가 pizza를 준비하고, COMMIT은 S1에만 모입니다.',
          'tea가 제출됩니다. S1 없이 백업들이 S2에게 뷰 1을 요청합니다.',
          'S2가 인증서를 어기고 pizza 자리에 tea를 제안합니다.',
        ],
        violated: '백업들이 NEW-VIEW를 그대로 믿었습니다. S1은 pizza를, 나머지는 tea를 실행했습니다.',
        held: '백업들이 NEW-VIEW를 서명된 인증서와 대조하고 거부했습니다.',
      },
      'empty-disk': {
        steps: [
          'S1, S2, S3이 pizza를 실행합니다. S4는 받지 못합니다.',
          'S1과 S2가 빈 디스크로 재시작합니다.',
          'S1이 tea를 제안합니다. S3은 받지 못합니다.',
        ],
        keptDisk: 'S1과 S2가 디스크를 그대로 두고 재시작합니다.',
        violated: '잃은 디스크 둘은 장애 둘인데 f는 1입니다. tea가 pizza의 순번을 차지했습니다.',
        held: 'S1과 S2가 pizza를 기억하므로 tea는 그 순번을 차지하지 못합니다.',
      },
    },
  },
};
