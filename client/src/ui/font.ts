/** Returns the page's root font size in CSS pixels, which is larger in the projector view. */
export function rootFontPx(): number {
  return Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
}

/** Returns the size of the smallest text in CSS pixels. */
export function smallFontPx(): number {
  const rem = getComputedStyle(document.documentElement).getPropertyValue('--font-size-sm');
  return Number.parseFloat(rem) * rootFontPx();
}

/** The page's font family. It must match the style sheet. */
export const fontFamily = "'Inter Variable', 'Noto Sans KR', 'Noto Sans CJK KR', sans-serif";
