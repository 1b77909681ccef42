import { language } from '../../ui/text/language.js';
import { theme } from '../../ui/theme.js';

/** The size at which every figure is laid out, in CSS pixels. `public/embed.html` has the same size. */
export const figureSize = { width: '1280', height: '720' };

/** A state that can be exported. */
export type ExportedFigure = {
  readonly title: string;
  /** The file name, without a prefix or an extension. */
  readonly name: string;
  /** The query string and fragment that reproduce the state on the standalone page. */
  readonly link: string;
  /** What `link` omits, such as the selected panel. */
  readonly params: { readonly [name: string]: string };
  /** Set if the figure is exported from a room. It then shows a simulation instead of the room's own run. */
  readonly isFromRoom?: boolean;
};

/** Returns the URL of the standalone page, which draws the figure. */
export function getStandalonePage({ isFromRoom }: ExportedFigure): string {
  return isFromRoom === true ? new URL('playground/', location.href).href : location.href;
}

/** Returns the URL of a figure on `page`, in the current theme and language. */
export function formatFigureUrl(
  { link, params }: ExportedFigure,
  use: 'png' | 'embed',
  page: string,
): string {
  const url = new URL(link, page);
  const added = { ...params, figure: use, theme: theme.value, lang: language.value };
  for (const [name, value] of Object.entries(added)) url.searchParams.set(name, value);
  return url.href;
}

/** Returns the HTML that embeds a figure. The frame takes no input, so a slide show keeps its keys and gestures. */
export function formatEmbedCode(figure: ExportedFigure): string {
  const attributes = {
    src: formatFigureUrl(figure, 'embed', new URL('../embed.html', getStandalonePage(figure)).href),
    title: figure.title,
    // With its own origin, the figure needs no CORS headers and can use the browser's cache.
    sandbox: 'allow-scripts allow-same-origin',
    width: '960',
    height: '540',
    tabindex: '-1',
    style: 'max-width:100%;height:auto;aspect-ratio:16/9;border:0;pointer-events:none',
  };
  const pairs = Object.entries(attributes).map(
    ([name, value]) => `${name}="${value.replaceAll('&', '&amp;').replaceAll('"', '&quot;')}"`,
  );
  return `<iframe ${pairs.join(' ')}></iframe>`;
}
