import { appendKoreanParticle } from '../../../ui/text/josa.js';
import type { text } from './three-phases.text.js';

export const pbftByHand: typeof text.value = {
  round: {
    title: 'PBFT 직접 해 보기',
    goal: 'PBFT의 네 노드를 레플리카(replica)라고 하며, 그중 프라이머리(primary)가 요청의 순서를 제안합니다. 메시지가 유실되는 가운데 레플리카의 결정을 직접 내려 보세요.',
    question: '레플리카는 언제 요청을 실행해도 될까요?',
    choices: {
      proposed: {
        label: '프라이머리가 제안했을 때',
        reply: '비잔틴 프라이머리는 레플리카마다 다른 요청을 제안할 수 있습니다.',
      },
      prepared: {
        label: '레플리카 셋이 수락했을 때',
        reply: '그 사실을 하나만 안다면 뷰 변경에서 요청이 바뀔 수 있습니다.',
      },
      commits: { label: '셋이 수락했음을 셋이 확인해 줬을 때', reply: 'COMMIT 3개가 바로 그 뜻입니다.' },
    },
    goals: {},
    verdicts: {
      committed: {
        summary: '세 단계를 거쳐 커밋됨',
        explain: () =>
          '피자는 [준비된](prepared) 레플리카가 하나뿐이라 [뷰 변경](viewChange)에서 빠졌습니다. COMMIT 3개는 셋이 준비되었다는 증거이고, 어떤 뷰 변경에도 그중 정상 레플리카가 하나는 참여합니다. 그래서 녹차는 계속 1번입니다.',
      },
    },
  },
  roles: { primary: (view) => `프라이머리, 뷰 ${view}`, backup: (view) => `백업, 뷰 ${view}` },
  states: {
    proposed: 'PRE-PREPARE 보냄',
    accepted: 'PREPARE 보냄',
    prepared: '준비됨, COMMIT 보냄',
    executed: '실행함',
    earlier: '뷰 0에서 수락함',
  },
  reported: (count) => `준비된 요청 ${count}개`,
  stories: {
    prepare: (request) =>
      `[백업](backup)들이 ${appendKoreanParticle(request, '을/를')} 1번으로 수락할지 결정합니다.`,
    commit: '레플리카마다 받은 PREPARE를 셉니다.',
    execute: '레플리카마다 받은 COMMIT을 셉니다.',
  },
  propose: {
    story: (primary) =>
      `피자 요청이 들어왔습니다. [프라이머리](primary)인 ${appendKoreanParticle(primary, '이/가')} 먼저 결정합니다.`,
    sentence: '내가 [프라이머리](primary)입니다. 피자 요청이 들어왔습니다.',
    question: '정상 프라이머리는 어떻게 할까요?',
    choices: { execute: '피자 실행', propose: '1번으로 제안' },
    rule: '순서에 합의하기 전에는 어떤 레플리카도 요청을 실행하지 않습니다.',
    reason: 'PRE-PREPARE로 피자를 순번 1에 제안합니다. 이 메시지가 내 표이기도 합니다.',
  },
  prepare: {
    sentence: (primary, view, request) =>
      `[뷰](view) ${view}의 프라이머리 ${appendKoreanParticle(primary, '이/가')} ${appendKoreanParticle(request, '을/를')} 1번으로 제안합니다.`,
    question: '정상 백업은 어떻게 할까요?',
    choices: { prepare: 'PREPARE 전송', execute: '실행', refuse: '거절' },
    rule: '백업은 뷰마다 그 순번의 첫 제안을 수락합니다. 남들은 다른 제안을 받았을 수 있어 아직 실행하지는 못합니다.',
    reasons: {
      first: '프라이머리가 서로 다른 제안을 보냈을 수 있으므로, 내가 받은 것을 PREPARE로 모두에게 알립니다.',
      again: '뷰 0에서 피자를 수락했지만 실행하지는 않았습니다. 뷰 1에서는 녹차가 1번의 첫 제안입니다.',
    },
  },
  commit: {
    sentence: (count) =>
      `PREPARE가 ${count === 0 ? '오지 않습니다' : `${count}개 왔습니다`}. 셋이 수락했음을 아는, [준비된](prepared) 상태인가요?`,
    question: '정상 레플리카는 이제 어떻게 할까요?',
    choices: { wait: '대기', commit: 'COMMIT 전송', execute: '실행' },
    rule: 'PRE-PREPARE와 PREPARE 2개(내 것 포함)가 있으면 준비되어 COMMIT을 보냅니다. 아직 실행하지는 않습니다.',
    reasons: {
      wait: '아는 표는 PRE-PREPARE와 내 PREPARE뿐입니다. 준비되려면 3표가 필요합니다.',
      commit: 'PRE-PREPARE와 PREPARE 2개로 준비되었습니다. 남들은 내 COMMIT을 받아야 그 사실을 압니다.',
    },
  },
  viewChange: {
    story: '프라이머리가 고립되어 백업들이 [뷰 변경](viewChange)을 시작합니다.',
    sentence: (primary) =>
      `${primary}의 메시지가 끊겼습니다. 타임아웃이 나서 [뷰 변경](viewChange)을 시작합니다.`,
    question: '다음 프라이머리에게 어떤 요청을 보고할까요?',
    choices: { pizza: '피자 보고', nothing: '보고할 것 없음' },
    rule: 'VIEW-CHANGE에는 준비된 요청만, 서명된 3표를 증거로 붙여 보고합니다.',
    reason: '피자를 수락했지만 준비되지는 않았습니다. 프라이머리가 준비되었는지는 알 수 없습니다.',
  },
  newView: {
    story: (next, former) =>
      `${appendKoreanParticle(next, '이/가')} VIEW-CHANGE 3개로 뷰 1을 시작합니다. 고립된 ${former}의 보고는 없습니다.`,
    sentence: '내가 새 프라이머리입니다. VIEW-CHANGE는 내 것까지 3개이고, 녹차 요청이 들어왔습니다.',
    question: '1번을 녹차에 줘도 될까요?',
    choices: { tea: '녹차 제안', pizza: '피자 유지', wait: '네 번째 보고 대기' },
    rule: '준비되었다고 보고된 요청만 순번을 유지합니다. 네 번째 보고는 영영 안 올 수 있어 3개로 결정합니다.',
    reason:
      '셋 다 준비되지 않았으므로 1번은 비어 있습니다. 이전 프라이머리가 무엇을 받았는지는 알 수 없습니다.',
  },
  execute: {
    sentence: (count) =>
      `나는 준비되었습니다. 다른 레플리카의 COMMIT이 ${count === 0 ? '오지 않습니다' : `${count}개 왔습니다`}.`,
    question: '요청을 실행해도 될까요?',
    choices: { execute: '실행', wait: '대기' },
    rule: '일치하는 COMMIT이 내 것을 포함해 3개 모이면 실행합니다.',
    reasons: {
      wait: 'COMMIT이 내 것까지 3개 필요합니다. 준비된 레플리카가 그보다 적으면 뷰 변경에서 요청이 빠질 수 있습니다.',
      execute:
        '내 것까지 COMMIT 3개는 셋이 준비되었다는 증거입니다. 어떤 뷰 변경에서도 이 요청은 빠지지 않습니다.',
    },
  },
  explain: {
    sentence: (name) =>
      `COMMIT이 모두 도착해 1번은 녹차입니다. 그런데 뷰 0에서는 ${name} 혼자 피자로 준비되었습니다.`,
    question: (name) =>
      `커밋 단계가 없다면 ${appendKoreanParticle(name, '은/는')} 그때 피자를 실행했을 것입니다. 나머지는 1번으로 무엇을 실행할까요?`,
    choices: { agree: '똑같이 피자', disagree: '녹차', stuck: '실행 못 함' },
    rule: '나머지가 받는 메시지는 그대로이고, 그중 누구도 피자로 준비되지 않았습니다.',
    reason: (name) =>
      `${name}만 영영 어긋납니다. 그래서 COMMIT 3개를 기다립니다. 그러면 어떤 뷰 변경에서도 요청이 유지됩니다.`,
  },
};
