/**
 * @typedef {object} SiteTranslation The site's own labels in one language. A label that is omitted appears in English.
 * @property {string} name the language's name, written in that language
 * @property {Readonly<Record<string, string>>} [navigation] the sidebar's sections and the link to the app, by English text
 * @property {import('vitepress').DefaultTheme.Config} [theme]
 * @property {object} [search]
 */

/**
 * The languages of the documentation other than English, by code. A language's pages are in `docs/CODE`.
 * @type {Readonly<Record<string, SiteTranslation>>}
 */
export const translations = {
  ko: {
    name: '한국어',
    navigation: {
      'Open the app': '앱 열기',
      Teach: '가르치기',
      Learn: '공부하기 (영어)',
      Course: '학습 과정',
      Playground: '자유 실험',
      'Write a protocol': '프로토콜 작성 (영어)',
      Host: '운영하기 (영어)',
      Reference: '레퍼런스 (영어)',
      Contribute: '기여하기 (영어)',
    },
    theme: {
      outline: { label: '이 문서의 내용' },
      docFooter: { prev: '이전', next: '다음' },
      sidebarMenuLabel: '목차',
      returnToTopLabel: '맨 위로',
      skipToContentLabel: '본문으로 건너뛰기',
      langMenuLabel: '언어 선택',
      darkModeSwitchLabel: '화면 테마',
      darkModeSwitchTitle: '어두운 화면으로 바꾸기',
      lightModeSwitchTitle: '밝은 화면으로 바꾸기',
    },
    search: {
      button: { buttonText: '검색', buttonAriaLabel: '검색' },
      modal: {
        displayDetails: '자세히 보기',
        resetButtonTitle: '검색어 지우기',
        backButtonTitle: '닫기',
        noResultsText: '검색 결과가 없습니다:',
        footer: { selectText: '선택', navigateText: '이동', closeText: '닫기' },
      },
    },
  },
};
