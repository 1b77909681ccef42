import { appendKoreanParticle as josa } from '../../ui/text/josa.js';
import type { Histories, History, Tally, zabReasonsText } from './reasons.text.js';

const empty = '(0, 0)';

const subject = (word: string | number): string => josa(`${word}`, '이/가');
const topic = (word: string | number): string => josa(`${word}`, '은/는');
const object = (word: string | number): string => josa(`${word}`, '을/를');

function describeEnd(node: string, last: string): string {
  return `${node}의 히스토리는 ${last === empty ? '비어 있습니다' : `zxid ${last}에서 끝납니다`}.`;
}

function describeHistory({ epoch, zxid }: History): string {
  return `현재 에포크 ${epoch}, 마지막 zxid ${zxid}`;
}

function compareHistories({ me, node, epoch, zxid, ownEpoch, ownZxid }: Histories): string {
  if (epoch !== ownEpoch)
    return `현재 에포크가 ${topic(node)} ${epoch}, ${topic(me)} ${ownEpoch}입니다. 이 값을 zxid보다 먼저 비교합니다.`;
  if (zxid === ownZxid) return `두 히스토리는 똑같이 최신입니다(${describeHistory({ epoch, zxid })}).`;
  return `둘 다 현재 에포크가 ${epoch}이고, 마지막 zxid가 ${topic(node)} ${zxid}, ${topic(me)} ${ownZxid}입니다.`;
}

function tally({ count, needed }: Tally, unit = '개'): string {
  return `${unit === '표' ? '자기 표를' : '자신을'} 포함해 ${count}${unit}${count < needed ? '뿐' : ''}입니다. 정족수는 ${needed}${unit}입니다.`;
}

const ignore = (me: string, from: string, what = '메시지'): string =>
  `${subject(me)} ${from}의 ${object(what)} 무시했습니다.`;
const startElection = (me: string): string => `${subject(me)} 리더 선출을 시작했습니다.`;
const giveUp = (me: string): string => `${subject(me)} 리더 자리를 포기하고 선출을 시작했습니다.`;
const nameOrSelf = (node: string, me: string): string => (node === me ? '자신' : node);

export const zabReasons: typeof zabReasonsText.value = {
  'own-promise-unsaved': ({ me, epoch }) => ({
    did: `${subject(me)} 약속을 세기 전에 디스크 쓰기를 기다립니다.`,
    because: `에포크 ${epoch}에 대한 자신의 약속이 아직 저장되지 않았습니다.`,
  }),
  'still-looking': ({ me, from }) => ({
    did: ignore(me, from),
    because: `${topic(me)} 선출 중이어서 리더도 팔로워도 아닙니다.`,
  }),
  'not-my-leader': ({ me, from, leader }) => ({
    did: ignore(me, from),
    because: `${topic(me)} ${object(leader)} 따르고 있어 그 노드의 메시지만 처리합니다.`,
  }),
  'other-epoch': ({ me, from, epoch, ownEpoch }) => ({
    did: ignore(me, from),
    because: `에포크 ${epoch}의 메시지인데, ${topic(me)} ${ownEpoch === 0 ? '선출이 끝난 뒤 아직 에포크가 정해지지 않았습니다' : `에포크 ${ownEpoch}에 있습니다`}.`,
  }),
  'wrong-role': ({ me, from, isLeader }) => ({
    did: ignore(me, from),
    because: isLeader
      ? `팔로워가 받는 메시지인데 ${topic(me)} 리더입니다.`
      : `리더가 받는 메시지인데 ${topic(me)} 팔로워입니다.`,
  }),
  started: ({ me }) => ({ did: startElection(me), because: '방금 시작해서 아는 리더가 없습니다.' }),
  'leader-silent': ({ me, leader }) => ({
    did: startElection(me),
    because: `${leader}에게서 리더의 메시지가 오지 않은 채 타임아웃이 지났습니다.`,
  }),
  'leader-gone': ({ me, leader }) => ({
    did: startElection(me),
    because: `리더 ${josa(leader, '과/와')}의 연결이 끊겼습니다.`,
  }),
  'leader-looking': ({ me, from, round, ownRound }) => ({
    did: `${subject(me)} ${object(from)} 더 따르지 않고 선출에 참여했습니다.`,
    because: `${from}도 라운드 ${round}에서 리더를 찾고 있습니다. ${subject(me)} 알던 마지막 라운드는 ${ownRound}입니다.`,
  }),
  'no-quorum': (values) => ({
    did: giveUp(values.me),
    because: `최근에 연락이 닿은 노드가 ${tally(values)}`,
  }),
  'discovery-stalled': ({ me }) => ({
    did: giveUp(me),
    because: '정족수의 약속을 모으기 전에 타임아웃이 지났습니다.',
  }),
  voted: (values) => ({
    did: `${subject(values.me)} ${values.node}에게 투표했습니다.`,
    because:
      values.epoch === values.ownEpoch && values.zxid === values.ownZxid
        ? `${compareHistories(values)} 그런 후보 가운데 ${values.node}의 ID가 가장 높습니다.`
        : `${values.node}의 히스토리가 더 최신입니다. ${compareHistories(values)}`,
  }),
  'voted-for-self': (values) => ({
    did: `${subject(values.me)} 자신에게 투표했습니다.`,
    because: `자신(${describeHistory(values)})보다 앞서지 않은 노드가 정족수를 이루고, 더 나은 후보도 알지 못합니다.`,
  }),
  'vote-kept': (values) => ({
    did: `${subject(values.me)} ${values.node}에게 준 표를 유지합니다.`,
    because: `서로 연락이 닿는 후보 가운데 ${values.node}(${describeHistory(values)})보다 나은 후보가 없습니다.`,
  }),
  'no-candidate': ({ me, from }) => ({
    did: `${subject(me)} ${from}의 히스토리를 확인했고, 아직 투표하지 않았습니다.`,
    because: '자신은 아직 후보가 될 수 없고, 자신만큼 최신이면서 서로 연락이 닿는 후보도 없습니다.',
  }),
  'too-few-votes': (values) => ({
    did: `${subject(values.me)} 표를 더 기다립니다.`,
    because: `받은 표가 ${tally(values, '표')}`,
  }),
  'awaiting-better-candidate': (values) => ({
    did: `${topic(values.me)} 표가 충분하지만 더 나은 후보가 있는지 잠시 기다립니다.`,
    because: `연결된 노드 가운데 아직 표를 주지 않은 노드가 있습니다. 받은 표는 ${tally(values, '표')}`,
  }),
  elected: (values) => ({
    did: `${subject(values.me)} 예비 리더가 되었습니다.`,
    because: `받은 표가 ${tally(values, '표')}`,
  }),
  'leadership-announced': ({ me, from }) => ({
    did: `${subject(me)} ${from}에게 자신을 따르라고 알렸습니다.`,
    because: `${topic(from)} 리더를 찾고 있었고, ${topic(me)} 이미 선출되었습니다.`,
  }),
  'leader-found': ({ me, from }) => ({
    did: `${subject(me)} 선출을 끝내고 ${object(from)} 따르겠다고 요청합니다.`,
    because: `${subject(from)} 자신이 선출되었다고 알려 왔습니다.`,
  }),
  'election-over': ({ me, from, leader }) => ({
    did: ignore(me, from, '선출 메시지'),
    because: `${topic(me)} 이미 ${leader === me ? '선출되었습니다' : `${object(leader)} 따르고 있습니다`}.`,
  }),
  'older-round': ({ me, from, round, ownRound }) => ({
    did: `${subject(me)} ${from}의 메시지를 세지 않고 자신의 라운드를 알렸습니다.`,
    because: `선출 라운드 ${round}의 메시지인데, ${topic(me)} 이미 라운드 ${ownRound}에 있습니다.`,
  }),
  'sender-disconnected': ({ me, from }) => ({
    did: ignore(me, from, '선출 메시지'),
    because: `지금은 ${josa(from, '과/와')} 연결되어 있지 않습니다.`,
  }),
  'candidate-gone': ({ me, node }) => ({
    did: `${subject(me)} 새 선출 라운드를 시작했습니다.`,
    because: `표를 준 후보 ${josa(node, '과/와')}의 연결이 끊겼습니다.`,
  }),
  'round-expired': ({ me, node }) => ({
    did: `${subject(me)} 새 선출 라운드를 시작했습니다.`,
    because:
      node === me
        ? '자신에게 투표했지만 제때 당선되지 못했습니다.'
        : `표를 준 후보 ${node}에게서 너무 오래 소식이 없습니다.`,
  }),
  'first-epoch': ({ me, leader }) => ({
    did: `${subject(me)} 선출 없이 ${nameOrSelf(leader, me)}에게 에포크 1을 약속했습니다.`,
    because: `아직 약속한 에포크가 없고, 클러스터의 첫 노드가 ${leader}입니다.`,
  }),
  'winner-predicted': (values) => ({
    did: `${subject(values.me)} 표를 세지 않고 ${object(nameOrSelf(values.node, values.me))} 예비 리더로 골랐습니다.`,
    because: `연결된 노드가 모두 보고했고, 자신과 합쳐 정족수를 이룹니다. 그중 ${subject(values.node)} 1순위입니다(${describeHistory(values)}).`,
  }),
  'too-few-followers': (values) => ({
    did: `${subject(values.me)} 에포크를 정하기 전에 팔로워를 더 기다립니다.`,
    because: `마지막으로 약속한 에포크를 알려 온 노드가 ${tally(values)}`,
  }),
  'epoch-proposed': (values) => ({
    did: `${subject(values.me)} 에포크 ${object(values.epoch)} 제안했습니다.`,
    because: `보고받은 가장 높은 약속보다 하나 높은 에포크입니다. 보고한 노드는 ${tally(values)}`,
  }),
  'later-epoch': ({ me, from, epoch, promised }) => ({
    did: giveUp(me),
    because: `${subject(from)} ${me}의 에포크 ${epoch}보다 높은 에포크 ${object(promised)} 이미 약속했습니다.`,
  }),
  'epoch-promised': ({ me, from, epoch, promised }) => ({
    did: `${subject(me)} ${from}에게 에포크 ${object(epoch)} 약속했습니다.`,
    because:
      promised === 0
        ? '그 전에는 약속한 에포크가 없었습니다.'
        : `${topic(epoch)} 그 전에 마지막으로 약속한 에포크 ${promised}보다 높습니다.`,
  }),
  'promise-repeated': ({ me, from, epoch }) => ({
    did: `${subject(me)} ${from}에게 약속을 다시 보냈습니다.`,
    because: `에포크 ${topic(epoch)} 이미 같은 리더에게 약속했습니다.`,
  }),
  'joined-without-promise': ({ me, from, epoch }) => ({
    did: `${subject(me)} ${from}에게 히스토리만 알리고 약속은 하지 않았습니다.`,
    because: `에포크 ${topic(epoch)} 이미 수락했지만 ${from}에게 약속한 것은 아닙니다. ${subject(from)} 다른 노드들로 정족수를 채워야 따를 수 있습니다.`,
  }),
  'epoch-refused': ({ me, from, epoch, promised }) => ({
    did: `${subject(me)} ${from}의 에포크 ${object(epoch)} 거절했습니다.`,
    because: `더 높은 에포크 ${object(promised)} 이미 약속했습니다.`,
  }),
  'older-proposal': ({ me, from, epoch, promised }) => ({
    did: ignore(me, from, '제안'),
    because: `에포크 ${epoch}에서 보낸 제안인데, ${topic(me)} 더 높은 에포크 ${object(promised)} 이미 약속했습니다.`,
  }),
  'older-epoch-unchecked': ({ me, from, epoch, promised }) => ({
    did: `${subject(me)} 이전 에포크 ${epoch}에서 온 ${from}의 메시지를 받아들였습니다.`,
    because: `에포크 ${object(promised)} 약속했지만, 이전 에포크를 거절하는 규칙이 꺼져 있습니다.`,
  }),
  'too-few-promises': (values) => ({
    did: `${subject(values.me)} 약속을 더 기다립니다.`,
    because: `에포크 ${values.epoch}에 쓸 수 있는 약속이 ${tally(values)}`,
  }),
  'not-a-promise': ({ me, from, epoch }) => ({
    did: `${subject(me)} ${from}의 응답을 약속으로 세지 않았습니다.`,
    because: `${topic(from)} 에포크 ${object(epoch)} 이미 수락했지만 ${me}에게 약속한 것은 아닙니다.`,
  }),
  'quorum-promised': (values) => ({
    did: `${subject(values.me)} 팔로워들을 자기 히스토리에 맞춰 동기화하기 시작했습니다.`,
    because: `에포크 ${object(values.epoch)} 약속한 노드가 ${tally(values)} 그중 히스토리가 더 최신인 노드는 없습니다.`,
  }),
  'quorum-unreachable': (values) => ({
    did: giveUp(values.me),
    because: `에포크 ${object(values.epoch)} 더 약속해 줄 수 있는 연결된 노드가 모자랍니다. 받은 약속은 ${tally(values)}`,
  }),
  'follower-ahead': (values) => ({
    did: `${subject(values.me)} ${object(values.node)} 정족수에 세지 않았습니다.`,
    because: `${values.node}의 히스토리가 더 최신입니다. ${compareHistories(values)}`,
  }),
  'behind-followers': (values) => ({
    did: giveUp(values.me),
    because: `자신보다 앞선 노드를 빼면 정족수를 채울 수 없습니다. ${compareHistories(values)}`,
  }),
  'history-unchecked': (values) => ({
    did: `${values.node}의 히스토리가 더 최신인데도 ${subject(values.me)} 자기 히스토리로 에포크를 시작합니다.`,
    because: `이를 막는 규칙이 꺼져 있습니다. ${compareHistories(values)}`,
  }),
  'vote-unchecked': (values) => ({
    did: `${subject(values.me)} 히스토리를 비교하지 않고 ${nameOrSelf(values.node, values.me)}에게 투표했습니다.`,
    because: `그 규칙이 꺼져 있어 ID가 가장 높은 후보가 이깁니다.${values.node === values.me ? '' : ` ${compareHistories(values)}`}`,
  }),
  'diff-sent': ({ me, from, last, lacks }) => ({
    did: `${subject(me)} ${from}에게 DIFF를 보냈습니다.`,
    because: `${describeEnd(from, last)} 지울 트랜잭션은 없고, ${lacks === 0 ? '모자란 것도 없습니다' : `${lacks}개가 모자랍니다`}.`,
  }),
  'trunc-sent': ({ me, from, last, keep }) => ({
    did: `${subject(me)} ${from}에게 ${keep === empty ? '모든' : `zxid ${keep} 뒤의`} 트랜잭션을 지우라는 TRUNC를 보냈습니다.`,
    because: `${from}의 마지막 zxid ${topic(last)} ${me}의 히스토리에 없습니다.`,
  }),
  'snap-sent': ({ me, from, last, compacted }) => ({
    did: `${subject(me)} ${from}에게 스냅샷(SNAP)을 보냈습니다.`,
    because: `${describeEnd(from, last)} ${me}에게 ${compacted}까지의 트랜잭션은 스냅샷으로만 남아 있습니다.`,
  }),
  'history-kept': ({ me, from, last }) => ({
    did: `${subject(me)} 히스토리를 그대로 두고 ${from}의 트랜잭션을 받을 준비를 마쳤습니다.`,
    because: `${describeEnd(me, last)} ${from}의 히스토리와 어긋나는 트랜잭션은 없습니다(DIFF).`,
  }),
  'history-truncated': ({ me, from, last, keep }) => ({
    did: `${subject(me)} ${keep === empty ? '모든' : `zxid ${keep} 뒤의`} 트랜잭션을 지웠습니다.`,
    because: `zxid ${last}까지 가지고 있었지만, 리더 ${from}에게는 없는 트랜잭션입니다(TRUNC).`,
  }),
  'snapshot-accepted': ({ me, from, last, zxid }) => ({
    did: `${subject(me)} 히스토리를 ${from}의 스냅샷으로 바꿉니다.`,
    because: `스냅샷은 zxid ${zxid}까지 담고 있고, ${describeEnd(me, last)}`,
  }),
  'already-synchronizing': ({ me, from }) => ({
    did: ignore(me, from),
    because: '어디까지 남길지는 이미 전달받았습니다. 중복되거나 늦게 온 메시지입니다.',
  }),
  'history-changed': ({ me, from, last, reported }) => ({
    did: ignore(me, from),
    because: `${reported === empty ? '빈' : `zxid ${reported}에서 끝나는`} 히스토리에 맞춘 메시지인데, 지금 ${describeEnd(me, last)}`,
  }),
  'history-diverged': ({ me, from, keep }) => ({
    did: `${topic(me)} ${josa(from, '과/와')} 동기화할 수 없습니다.`,
    because: `zxid ${keep}까지 남기라고 하는데 그 자리에 그 트랜잭션이 없습니다. 규칙을 껐거나 디스크 유실 또는 비잔틴 노드가 있어야 생기는 일입니다.`,
  }),
  'committed-transaction-kept': ({ me, from, keep }) => ({
    did: `${subject(me)} 커밋된 트랜잭션을 지우라는 ${from}의 요청을 따르지 않았습니다.`,
    because: `히스토리를 zxid ${keep}까지만 남기라는 요청입니다. 디스크 유실, 규칙 변경 또는 비잔틴 노드가 있어야 생기는 일이며, ZAB는 이를 복구하지 못합니다.`,
  }),
  'not-synchronized': ({ me, from }) => ({
    did: `${subject(me)} ${from}의 메시지를 처리하지 않았습니다.`,
    because: `아직 DIFF, TRUNC, SNAP 중 하나를 기다리고 있어 히스토리가 ${josa(from, '과/와')} 다를 수 있습니다.`,
  }),
  'history-incomplete': ({ me, from, index, ownIndex }) => ({
    did: `${subject(me)} ${from}의 에포크를 아직 현재 에포크로 삼지 않았습니다.`,
    because: `이 에포크는 트랜잭션 ${index}개로 시작하는데, ${me}에게는 ${ownIndex === 0 ? '하나도 없습니다' : `${ownIndex}개뿐입니다`}.`,
  }),
  'epoch-adopted': ({ me, from, epoch, index }) => ({
    did: `${subject(me)} 에포크 ${object(epoch)} 현재 에포크로 삼고 NEWLEADER에 ACK를 보냅니다.`,
    because:
      index === 0
        ? `${from}의 에포크는 빈 히스토리로 시작하므로 모자란 것이 없습니다.`
        : `${from}의 시작 히스토리인 트랜잭션 ${index}개를 모두 가지고 있습니다.`,
  }),
  'already-adopted': ({ me, epoch }) => ({
    did: `${subject(me)} 에포크 ${epoch}의 팔로워임을 다시 알렸습니다.`,
    because: '이 에포크에서 이미 동기화한 적이 있어 시작 히스토리를 가지고 있습니다.',
  }),
  'too-few-synchronized': ({ me, from, epoch, count, needed }) => ({
    did: `${subject(me)} ${from}의 동기화를 확인했지만 아직 리더가 될 수 없습니다.`,
    because: `에포크 ${josa(`${epoch}`, '과/와')} 그 히스토리를 저장했다고 확인된 노드가 ${count}개뿐입니다. 정족수는 ${needed}개입니다.`,
  }),
  established: ({ me, epoch, count, needed }) => ({
    did: `${subject(me)} 에포크 ${epoch}의 리더가 되었습니다.`,
    because: `노드 ${count}개가 이 에포크와 시작 히스토리를 저장했습니다. 정족수는 ${needed}개입니다.`,
  }),
  'proposal-stored': ({ me, from, zxid, last }) => ({
    did: `${subject(me)} ${from}의 제안을 zxid ${zxid}까지 저장하고 ACK를 보냅니다.`,
    because:
      last === empty
        ? `히스토리의 맨 처음에 오는 제안이고, ${me}의 히스토리는 비어 있었습니다.`
        : `${me}의 마지막 zxid ${last} 뒤에 빈틈없이 이어집니다.`,
  }),
  'proposal-known': ({ me, from, last }) => ({
    did: `${subject(me)} ${from}의 제안에 응답만 하고 아무것도 저장하지 않았습니다.`,
    because: `그 자리에는 이미 트랜잭션이 있습니다. ${describeEnd(me, last)}`,
  }),
  'proposal-gap': ({ me, from, missing, last }) => ({
    did: ignore(me, from, '제안'),
    because: `${describeEnd(me, last)} 이 제안보다 먼저 와야 할 트랜잭션 ${missing}개가 없습니다.`,
  }),
  'zxid-out-of-order': ({ me, from, last }) => ({
    did: ignore(me, from, '제안'),
    because: `제안의 zxid가 번호를 건너뛰거나, 거꾸로 가거나, 미래의 에포크를 가리킵니다. ${describeEnd(me, last)}`,
  }),
  'too-few-acks': ({ me, from, zxid, count, needed }) => ({
    did: `${subject(me)} zxid ${zxid}에 대한 ${from}의 ACK를 셌지만 아직 커밋할 수 없습니다.`,
    because: `디스크에 저장했다고 확인된 노드가 ${count}개뿐입니다. 정족수는 ${needed}개입니다.`,
  }),
  committed: ({ me, zxid, count, needed }) => ({
    did: `${subject(me)} zxid ${zxid}까지 커밋했습니다.`,
    because: `노드 ${count}개가 디스크에 저장했습니다. 정족수는 ${needed}개입니다.`,
  }),
  'nothing-new': ({ me, from }) => ({
    did: `${subject(me)} ${from}의 ACK를 확인했고, 새로 커밋할 것은 없습니다.`,
    because: '이 ACK가 가리키는 트랜잭션은 모두 이미 커밋되었습니다.',
  }),
  'ack-not-counted': ({ me, from, epoch }) => ({
    did: `${subject(me)} ${from}의 진행 상황을 확인했지만 아직 정족수에 세지 않습니다.`,
    because: `${subject(from)} 에포크 ${josa(`${epoch}`, '과/와')} 그 히스토리를 저장했다고 아직 확인해 주지 않았습니다.`,
  }),
  'commit-learned': ({ me, from, zxid }) => ({
    did: `${subject(me)} zxid ${zxid}까지의 트랜잭션을 전달합니다.`,
    because: `리더 ${subject(from)} 커밋했고, ${me}도 모두 가지고 있습니다.`,
  }),
  'commit-known': ({ me, from }) => ({
    did: `${topic(me)} ${from}의 COMMIT을 받았지만 할 일이 없습니다.`,
    because: '그 트랜잭션들이 커밋되었다는 것을 이미 알고 있습니다.',
  }),
  'commit-ahead': ({ me, from, missing }) => ({
    did: `${topic(me)} ${from}의 COMMIT을 받았지만 아직 전달할 것이 없습니다.`,
    because: `커밋된 트랜잭션 가운데 마지막 ${missing}개를 아직 받지 못했습니다.`,
  }),
  'epoch-offered': ({ me, from, epoch }) => ({
    did: `${subject(me)} ${from}에게 자신의 에포크 ${object(epoch)} 알렸습니다.`,
    because: `에포크는 이미 정해졌고, ${topic(from)} 그보다 높은 약속을 보고하지 않았습니다.`,
  }),
  'follower-unknown': ({ me, from }) => ({
    did: `${subject(me)} ${from}의 메시지를 새로 따르겠다는 요청으로 처리했습니다.`,
    because: `${subject(from)} 팔로워라는 기록이 없습니다. 연결이 끊겼다 이어지면 생기는 일입니다.`,
  }),
  'follower-joined': ({ me, from, epoch }) => ({
    did: `${subject(me)} 이제부터 ${from}의 ACK를 셉니다.`,
    because: `${subject(from)} 에포크 ${josa(`${epoch}`, '과/와')} 시작 히스토리를 저장했습니다.`,
  }),
  ping: ({ me, from }) => ({
    did: `${subject(me)} 하트비트에 응답하고 타임아웃을 다시 시작했습니다.`,
    because: `리더 ${subject(from)} 아직 살아 있다는 뜻입니다.`,
  }),
  'snapshot-in-transit': ({ me, from }) => ({
    did: `${subject(me)} ${from}에게 새로 보낸 것이 없습니다.`,
    because: `${from}에게 보내는 스냅샷이 아직 전송 중입니다.`,
  }),
  'snapshot-stale': ({ me, from, index, commitIndex }) => ({
    did: `${subject(me)} ${from}의 스냅샷을 설치하지 않았습니다.`,
    because: `스냅샷에는 트랜잭션 ${index}개가 담겨 있는데, ${topic(me)} 이미 ${commitIndex}개를 커밋했습니다.`,
  }),
  'busy-with-snapshot': ({ me }) => ({
    did: `${topic(me)} 스냅샷 작업만 계속하고 다른 것은 바꾸지 않습니다.`,
    because: '설치하거나 저장하던 스냅샷부터 끝내야 합니다.',
  }),
  'writes-too-early': ({ me, count }) => ({
    did: `${subject(me)} 클라이언트에게 쓰기 ${count}개를 다시 보내라고 했습니다.`,
    because: '같은 클라이언트가 먼저 보낸 쓰기를 아직 제안하지 않았습니다.',
  }),
  'epoch-implausible': ({ me, from, epoch, promised }) => ({
    did: `${subject(me)} ${from}의 에포크를 거절했습니다.`,
    because: `${topic(epoch)} 마지막으로 약속한 에포크 ${promised}보다 터무니없이 높습니다.`,
  }),
  'no-epoch-left': ({ me }) => ({
    did: `${topic(me)} 새 에포크를 제안할 수 없습니다.`,
    because: '쓸 수 있는 가장 높은 에포크를 이미 약속했습니다.',
  }),
  'epoch-not-reached': ({ me, from }) => ({
    did: `${subject(me)} ${from}의 메시지를 처리하지 않았습니다.`,
    because: '아직 시작되지 않은 에포크를 가리키므로 정상 노드가 보냈을 리 없습니다.',
  }),
  'ack-beyond-history': ({ me, from, index, ownIndex }) => ({
    did: `${subject(me)} ${from}의 ACK를 세지 않았습니다.`,
    because: `트랜잭션 ${index}개를 저장했다는데, ${me}에게는 ${ownIndex}개뿐입니다.`,
  }),
};
