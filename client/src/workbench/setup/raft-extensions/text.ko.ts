import type { raftExtensionsText } from './text.js';

export const raftExtensions: typeof raftExtensionsText.value = {
  label: '사전 투표(PreVote)와 CheckQuorum',
  explanation:
    '노드는 선출될 수 있을 때만 임기를 올리고(PreVote), 정족수와 통신하지 못하는 리더는 스스로 물러납니다(CheckQuorum).',
};
