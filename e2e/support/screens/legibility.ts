import { AxeBuilder } from '@axe-core/playwright';
import type { Page } from '@playwright/test';

/* Checks of what a page displays. Each returns a list of problems. */

/** Minimum font size in pixels. Smaller text cannot be read by a person sitting next to the laptop. */
const minFontPx = 13;
/** Minimum font size as a fraction of the projector's height, so that the last row can read it. */
const minProjectedFontFraction = 1 / 32;
/** Boxes may overlap by this many pixels, because of rounding and the blank sides of glyphs. */
const tolerancePx = 1.5;

type Box = { readonly left: number; readonly top: number; readonly right: number; readonly bottom: number };

/** The measurements of a text node. */
type MeasuredText = {
  readonly text: string;
  readonly fontPx: number;
  /**
   * Whether this is SVG text that ends in an ellipsis. Truncated HTML text is detected with `clips` instead.
   */
  readonly isShortened: boolean;
  /** The bounding box of each line of text, without the space above and below the letters. */
  readonly lines: readonly Box[];
  /**
   * The clipping boxes of the page and of the text's ancestors. Text outside any of them is hidden or needs
   * scrolling.
   */
  readonly clips: readonly (Box & { readonly name: string })[];
};

/** Measures the visible text nodes. It runs in the page. */
function measureTexts(): MeasuredText[] {
  const getClips = (element: Element | null): MeasuredText['clips'] => {
    const far = 1e6;
    if (element === null || element === document.body)
      return [{ name: 'the page', left: 0, top: -scrollY, right: innerWidth, bottom: far }];
    const { overflowX, overflowY, display } = getComputedStyle(element);
    const outer = getClips(element.parentElement);
    if (display === 'contents' || display === 'inline') return outer;
    if (overflowX === 'visible' && overflowY === 'visible') return outer;
    const { left, top, right, bottom } = element.getBoundingClientRect();
    const x = overflowX === 'visible' ? { left: -far, right: far } : { left, right };
    const y = overflowY === 'visible' ? { top: -far, bottom: far } : { top, bottom };
    return [{ name: `${element.localName}.${[...element.classList].join('.')}`, ...x, ...y }, ...outer];
  };
  const measured: MeasuredText[] = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    const element = node.parentElement;
    const text = node.textContent?.trim() ?? '';
    // Symbols such as a tick count as graphics.
    if (element === null || !/[\p{L}\p{N}]/u.test(text)) continue;
    if (!element.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;
    // Text for screen readers has no visible size.
    const { width, height } = element.getBoundingClientRect();
    if ((width <= 1 && height <= 1) || element.closest('.visually-hidden, [hidden]') !== null) continue;
    // An SVG may be rendered at a different scale than its font size suggests.
    const scale = element instanceof SVGGraphicsElement ? (element.getScreenCTM()?.a ?? 1) : 1;
    const fontPx = Math.round(Number.parseFloat(getComputedStyle(element).fontSize) * scale * 10) / 10;
    const range = new Range();
    range.selectNodeContents(node);
    const lines = [...range.getClientRects()].map(({ left, right, top, bottom }) => {
      const middle = (top + bottom) / 2;
      return { left, right, top: middle - 0.45 * fontPx, bottom: middle + 0.45 * fontPx };
    });
    const isShortened = element instanceof SVGElement && text.endsWith('…');
    measured.push({ text: text.slice(0, 40), fontPx, isShortened, lines, clips: getClips(element) });
  }
  return measured;
}

function contains(outer: Box, inner: Box): boolean {
  const { left, top, right, bottom } = inner;
  return (
    Math.max(outer.left - left, outer.top - top, right - outer.right, bottom - outer.bottom) <= tolerancePx
  );
}

function overlaps(a: Box, b: Box): boolean {
  const width = Math.min(a.right, b.right) - Math.max(a.left, b.left);
  const height = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
  return Math.min(width, height) > tolerancePx;
}

/** Finds text that is too small for a projector or, if `isProjector` is false, for a laptop or a phone. */
export async function findSmallText(page: Page, isProjector: boolean): Promise<readonly string[]> {
  const minPx = isProjector ? (page.viewportSize()?.height ?? 0) * minProjectedFontFraction : minFontPx;
  const small = (await page.evaluate(measureTexts)).filter(({ fontPx }) => fontPx < minPx);
  return [...new Set(small.map(({ text, fontPx }) => `${text}: ${fontPx} px`))];
}

/** Finds text that is truncated, hidden in a scrolling panel, off the side of the page, or under other text. */
export async function findObscuredText(page: Page): Promise<readonly string[]> {
  const problems = new Set<string>();
  const unclipped: MeasuredText[] = [];
  for (const measured of await page.evaluate(measureTexts)) {
    const { text, isShortened, lines, clips } = measured;
    if (isShortened) problems.add(`"${text}" is truncated`);
    const clip = clips.find((each) => lines.some((line) => !contains(each, line)));
    if (clip !== undefined) {
      problems.add(`"${text}" is clipped by ${clip.name}`);
      continue;
    }
    for (const other of unclipped)
      if (lines.some((line) => other.lines.some((each) => overlaps(line, each))))
        problems.add(`"${text}" overlaps "${other.text}"`);
    unclipped.push(measured);
  }
  return [...problems];
}

/** Finds the accessibility violations that axe rates as serious or critical. */
export async function findSeriousAxeViolations(page: Page): Promise<readonly string[]> {
  // Legacy mode saves opening a second page, which only cross-origin frames need.
  const axe = new AxeBuilder({ page }).setLegacyMode().options({ resultTypes: ['violations'] });
  const { violations } = await axe.analyze();
  return violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .flatMap(({ id, nodes }) =>
      nodes.map(({ html, failureSummary }) => `${id}: ${html.slice(0, 160)} ${failureSummary}`),
    );
}

/** Finds controls that are off the side of the page, covered, or too small for their labels. An open menu or dialog is checked alone. */
export function findUnusableControls(page: Page): Promise<readonly string[]> {
  return page.evaluate((tolerance) => {
    const { clientWidth, scrollWidth } = document.documentElement;
    const layers = document.querySelectorAll('body, dialog[open], .menu:is([open], .context-menu) > .panel');
    const controls =
      [...layers].at(-1)?.querySelectorAll('button, summary, a.button, input, select, textarea') ?? [];
    const findProblem = (control: Element): string | null => {
      const { left, right } = control.getBoundingClientRect();
      if (left < -tolerance || right > clientWidth + tolerance) return 'is off the page';
      const isCut = (part: Element) =>
        part.scrollWidth > part.clientWidth + tolerance ||
        part.scrollHeight > part.clientHeight + 2 * tolerance;
      if (control.matches('button, .button') && [control, ...control.querySelectorAll('.clip')].some(isCut))
        return 'is too small for its label';
      control.scrollIntoView({ block: 'center', behavior: 'instant' });
      const { x, y, width, height } = control.getBoundingClientRect();
      return control.contains(document.elementFromPoint(x + width / 2, y + height / 2)) ? null : 'is covered';
    };
    const problems = [...controls]
      .filter(
        (each) =>
          each.checkVisibility({ visibilityProperty: true }) &&
          !each.closest('svg, .visually-hidden, [inert]'),
      )
      .flatMap((each) => {
        const problem = findProblem(each);
        return problem === null ? [] : [`"${each.ariaLabel ?? each.textContent}" ${problem}`];
      });
    return scrollWidth > clientWidth ? ['the page scrolls sideways', ...problems] : problems;
  }, tolerancePx);
}
