/** Returns the page's root font size in CSS pixels, which is larger in the projector view. */
export function rootFontPx(): number {
  return Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
}

/** The font family for canvases. It must match the style sheet. */
export const fontFamily = "'Inter Variable', 'Noto Sans KR', 'Noto Sans CJK KR', sans-serif";
