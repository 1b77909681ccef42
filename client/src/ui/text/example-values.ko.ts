export const koreanValues = {
  pizza: '피자',
  tea: '녹차',
  soup: '국밥',
  rice: '덮밥',
  bulgogi: '불고기',
  kimbap: '김밥',
  hello: '안녕',
  lunch: '점심은?',
  red: '빨강',
};
