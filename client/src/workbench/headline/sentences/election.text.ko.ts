import { summarizeNames } from '../../../ui/text/lists.ko.js';
import { formatNumber } from '../../../ui/text/sentence.js';
import type { electionSentences as english } from './election.text.js';
import { object, subject, topic } from './particles.js';

export const electionSentences: typeof english.value = {
  'election-timeout': ({ seconds }) =>
    seconds === null
      ? '하트비트가 끊기면, 가장 먼저 타임아웃된 노드가 선거를 시작합니다.'
      : `하트비트가 계속 없으면 ${seconds}초 뒤 한 노드가 타임아웃되어 선거에 나섭니다.`,
  'pre-voting': ({ nodes }) => `${subject(nodes)} 타임아웃되어 사전 투표를 시작했습니다.`,
  'pre-vote-quorum': ({ needed, of }) =>
    `후보가 되려면 먼저 사전 투표(PreVote)에서 ${of}표 중 ${needed}표를 얻어야 합니다.`,
  'timed-out': ({ nodes }) => `${subject(nodes)} 타임아웃되어 후보가 되었습니다.`,
  'vote-quorum': ({ epoch, needed, of }) =>
    `임기(term) ${formatNumber(epoch)}의 선거입니다. 노드마다 한 표씩, ${of}표 중 ${needed}표(정족수)를 얻으면 당선됩니다.`,
  'became-candidate': ({ node }) => `${subject(node)} 후보가 되었습니다.`,
  'transfer-requested': ({ epoch }) =>
    `리더가 역할을 넘기려고 TimeoutNow를 보내 임기(term) ${formatNumber(epoch)}의 선거가 시작되었습니다.`,
  're-election': ({ epoch }) =>
    `돌아온 노드의 임기(term)가 더 높아서 리더가 임기 ${formatNumber(epoch)}의 선거에 다시 나섭니다.`,
  'split-vote': ({ nodes }) => `표 분산(split vote): ${summarizeNames(nodes)}에게 표가 갈렸습니다.`,
  'no-winner': ({ epoch, needed }) =>
    `임기 ${formatNumber(epoch)}에서는 어느 후보도 ${needed}표를 얻을 수 없습니다. 먼저 타임아웃되는 노드가 다음 임기의 선거를 엽니다.`,
  'vote-refused': ({ node, other }) => `${other}의 로그가 뒤처져 있어 ${topic(node)} 표를 주지 않습니다.`,
  'failed-elections': ({ count, needed }) =>
    `선거가 ${count}차례 연달아 실패했습니다. 후보는 다른 노드가 타임아웃되기 전에 ${needed}표를 모아야 합니다.`,
  'isolated-candidates': ({ nodes, epoch }) =>
    `정족수가 있는 쪽은 계속 동작합니다. 고립된 ${topic(nodes)} 선거만 되풀이하다 임기가 ${formatNumber(epoch)}까지 올랐습니다.`,
  'removed-candidate': ({ node }) =>
    `${subject(node)} 구성에서 빠진 줄 모르고 선거를 열어 리더가 자꾸 물러납니다. 이 노드를 다운시키거나 CheckQuorum을 켜고 실행하세요.`,
  'won-term': ({ node, epoch, count, needed, of }) =>
    `${subject(node)} 임기(term) ${formatNumber(epoch)}의 선거에서 ${count >= needed ? `${of}표 중 ${count}표` : '정족수의 표'}를 얻어 당선되었습니다.`,
  'won-with-no-op': ({ node, epoch }) =>
    `임기 ${formatNumber(epoch)}의 리더가 된 ${subject(node)} 이전 임기의 엔트리까지 커밋하려고 빈 엔트리(no-op)를 추가했습니다.`,
  'lost-quorum': ({ node }) =>
    `${topic(node)} 응답하는 노드가 정족수보다 적어 리더에서 물러났습니다(CheckQuorum).`,
  'saw-higher-term': ({ node, other }) =>
    `${topic(node)} ${other}의 메시지에서 더 높은 임기를 보고 리더에서 물러났습니다.`,
  'handed-over': ({ node, other }) => `${subject(node)} ${other}에게 리더 역할을 넘겼습니다.`,
  succeeded: ({ node, epoch, nodes: [behind] }) =>
    `${behind === undefined ? '' : `로그가 뒤처진 ${behind} 대신 `}${subject(node)} 임기 ${formatNumber(epoch)}의 리더가 되었습니다.`,

  'ballot-timeout': ({ seconds }) =>
    seconds === null
      ? '먼저 타임아웃된 노드가 더 큰 제안 번호로 1단계(준비)를 시작합니다.'
      : `${seconds}초 뒤 한 노드가 타임아웃되어 더 큰 제안 번호로 1단계를 시작합니다.`,
  'promise-quorum': ({ epoch, needed, of }) =>
    `노드 ${of}개 중 ${needed}개(정족수)가 제안 번호(ballot) ${formatNumber(epoch)}에 약속해야 합니다.`,
  'blocked-proposer': ({ node, needed }) =>
    `지금의 장애가 이어지는 동안 ${topic(node)} 약속 ${needed}개를 모을 수 없습니다.`,
  'rejected-proposer': ({ node, other }) =>
    `${subject(node)} 리더가 되려 하지만, ${other}의 하트비트를 받는 노드들이 거절합니다.`,
  'won-ballot': ({ node, epoch }) =>
    `과반수가 ${node}에게 ${formatNumber(epoch)}보다 작은 제안 번호(ballot)는 거절하겠다고 약속했습니다.`,

  'leader-timeout': ({ seconds }) =>
    seconds === null
      ? '리더를 잃은 노드는 히스토리(zxid)가 가장 최신인 노드에게 투표합니다.'
      : `하트비트가 없으면 ${seconds}초 뒤 팔로워가 타임아웃되어 선출을 시작합니다.`,
  discovery: ({ node }) => `디스커버리 단계: ${subject(node)} 예비 리더입니다.`,
  'discovery-quorum': ({ needed, of }) =>
    `정족수(${of}개 중 ${needed}개)가 예비 리더의 새 에포크(epoch)를 수락해야 합니다.`,
  synchronization: ({ node }) => `동기화 단계: ${subject(node)} 히스토리를 보냅니다.`,
  'synchronization-quorum': ({ epoch, needed, of }) =>
    `정족수(${of}개 중 ${needed}개)가 예비 리더의 히스토리를 받아들이면 에포크 ${subject(formatNumber(epoch))} 시작됩니다.`,
  'blocked-election': ({ nodes }) =>
    `${summarizeNames(nodes)} 쪽은 정족수가 모자라므로, 표가 그쪽에 몰리는 한 선출이 끝나지 않습니다.`,
  'won-by-history': ({ node }) =>
    `과반수가 자기보다 로그가 뒤처지지 않은 ${object(node)} 뽑았습니다. 로그가 같으면 노드 ID로 정합니다.`,

  'view-timeout': ({ seconds }) =>
    seconds === null
      ? '백업은 명령이 제때 실행되지 않을 때만 프라이머리를 바꿉니다(뷰 변경).'
      : `${seconds}초 뒤 백업이 뷰 변경을 요청합니다.`,
  'view-change': ({ count }) => `뷰 변경: 레플리카 ${count}개가 프라이머리를 바꾸려 합니다.`,
  'view-change-quorum': ({ epoch, needed, of }) =>
    `${of}개 중 ${needed}개(정족수)가 VIEW-CHANGE를 보내면 NEW-VIEW로 뷰 ${object(formatNumber(epoch))} 시작합니다.`,
  'lone-view-change': ({ nodes }, { isOwn }) =>
    `${topic(isOwn ? '내 노드' : nodes)} 혼자 뷰 변경을 시작해서, 다른 노드가 따라올 때까지 투표하지 못합니다.`,
  'first-view': ({ count, of }) =>
    `한 프라이머리가 명령의 순서를 정하는 기간을 뷰(view)라고 합니다. 노드 ${of}개 중 ${count}개는 규칙을 어기는 비잔틴 노드여도 됩니다.`,
  'won-view': ({ node, epoch }) =>
    `뷰 변경(view change)으로 ${subject(node)} 뷰 ${formatNumber(epoch)}의 프라이머리가 되었습니다.`,
};
