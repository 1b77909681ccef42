import type { panelsText } from './text.js';

export const panels: typeof panelsText.value = {
  choose: '패널',
  names: { logs: '로그', messages: '메시지', store: '저장소', safety: '안전성' },
  empty: '아직 저장된 값이 없습니다.',
};
