import { formatNumber } from '../../../ui/text/sentence.js';
import { object, subject, topic } from './particles.js';
import type { paxosSentences as english } from './paxos.text.js';

export const paxosSentences: typeof english.value = {
  'nothing-chosen': '아직 선택된 값이 없습니다.',
  'any-may-propose':
    '어느 노드든 값을 제안할 수 있습니다. 하나만 선택(chosen)되어야 하고, 그 뒤로는 바뀌면 안 됩니다.',
  'silent-proposer': '침묵하는 노드는 자신의 제안조차 보내지 않습니다.',
  'no-proposer': '지금은 제안자가 없습니다. 다음 제안자는 1단계에서 이미 수락된 값이 있는지부터 확인합니다.',
  prepares: ({ node }) => `1단계: ${subject(node)} Prepare를 보냅니다.`,
  'prepares-higher': ({ node, other }) =>
    `1단계: ${subject(node)} ${other}보다 큰 번호로 Prepare를 보냅니다.`,
  promised: ({ count, of, epoch }) =>
    `수락자 ${of}개 중 ${count}개가 ${formatNumber(epoch)}보다 작은 제안 번호(ballot)는 거절하겠다고 약속했습니다.`,
  'sends-accept': ({ node }) => `2단계: ${subject(node)} Accept를 보냅니다.`,
  proposes: ({ node, value }) => `2단계: ${subject(node)} ${object(`“${value}”`)} 제안합니다.`,
  'must-propose': ({ node, value }) => `2단계: ${topic(node)} ${object(`“${value}”`)} 제안해야 합니다.`,
  acceptances: ({ count, needed, of }) =>
    count < needed
      ? `수락자 ${of}개 중 ${count}개가 수락(accept)했습니다. 정족수는 ${needed}개입니다.`
      : `수락자 ${of}개 중 ${count}개가 수락해 정족수를 채웠지만, 아직 이를 학습한 노드는 없습니다.`,
  'may-be-chosen': ({ count, of }) =>
    `누군가 먼저 수락한 값이라 이미 선택되었을 수도 있습니다. 지금은 ${of}개 중 ${count}개가 수락했습니다.`,
  accepted: ({ value }) => `${object(`“${value}”`)} 수락한 노드가 있습니다.`,
  chosen: ({ node, value, origin }) =>
    `${{ user: `${node}의 `, lab: '실습 스크립트의 ', situation: '' }[origin]}${subject(`“${value}”`)} 선택되었습니다.`,
  'quorum-accepted': '2단계에서 정족수가 수락했습니다.',
  'majority-accepted': ({ count, of }) =>
    `${count === of ? `수락자 ${of}개가 모두` : `과반수(${of}개 중 ${count}개)가`} 수락했습니다. 다음 제안자도 1단계에서 이 값을 알게 되어 그대로 제안합니다.`,
  outbid: ({ node, epoch, other, otherEpoch }) =>
    `${other}의 제안 번호 ${subject(formatNumber(otherEpoch))} ${node}의 ${formatNumber(epoch)}에 밀렸습니다. 수락자는 더 작은 번호를 거절합니다.`,
  'too-late': ({ node, epoch, value }) =>
    `${node}의 제안 번호(${formatNumber(epoch)})가 더 컸지만, 과반수가 이미 ${object(`“${value}”`)} 수락한 뒤였습니다.`,
  adopted: ({ node }) => `${node}의 제안 번호가 더 컸지만, 이미 수락된 이 값을 이어받아 제안해야 했습니다.`,
  inherited: ({ node }) =>
    `약속에 실려 온 값 중 이 값의 번호가 가장 높아서 ${topic(node)} 이 값을 제안해야 했습니다.`,
};
