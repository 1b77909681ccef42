import { formatRoute, type RouteParams } from '../../ui/platform/routes.js';
import { language } from '../../ui/text/language.js';
import { theme } from '../../ui/theme.js';
import { figureExportText } from '../text.js';

/** The size at which every figure is laid out, in CSS pixels. `public/embed.html` has the same size. */
const figureSize = { width: '1280', height: '720' };

/** A state that can be exported. */
export type ExportedFigure = {
  readonly title: string;
  /** The file name, without a prefix or an extension. */
  readonly name: string;
  readonly params: Omit<RouteParams<'figure'>, 'figure'>;
  /** The URL fragment with the playground's run. */
  readonly hash?: string;
  /** Set if the figure is exported from a room. It then shows a simulation instead of the room's own run. */
  readonly isFromRoom?: boolean;
};

/** Returns the URL of a figure, in the current theme and language. */
function getFigureUrl({ params, hash = '' }: ExportedFigure, use: 'png' | 'embed'): URL {
  const link = formatRoute('figure', { ...params, figure: use, theme: theme.value, lang: language.value });
  return new URL(link + hash, location.href);
}

/** Returns the HTML that embeds a figure. The frame takes no input, so a slide show keeps its keys and gestures. */
export function formatEmbedCode(figure: ExportedFigure): string {
  const url = getFigureUrl(figure, 'embed');
  const attributes = {
    src: new URL(`../embed.html${url.search}${url.hash}`, url).href,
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

/** Time limit for drawing a figure, which includes replaying up to an hour of a run. */
const timeoutMs = 180_000;

/** Draws a figure in an invisible frame. Rejects if that fails or if `signal` is aborted. */
export function renderPng(figure: ExportedFigure, signal: AbortSignal): Promise<Blob> {
  const src = getFigureUrl(figure, 'png').href;
  const frame = Object.assign(document.createElement('iframe'), figureSize, { src, inert: true });
  // A frame that is hidden or outside the window gets no animation frames.
  frame.style.cssText = 'position:fixed;top:0;left:0;border:0;opacity:0;scale:0.1;transform-origin:0 0';
  const listeners = new AbortController();
  return new Promise<Blob>((resolve, reject) => {
    const options = { signal: listeners.signal };
    const fail = (): void => reject(new Error(figureExportText.peek().failed));
    const receive = ({ source, data }: MessageEvent<unknown>): void => {
      if (source !== frame.contentWindow) return;
      if (data instanceof Blob) resolve(data);
      else if (data === 'failed') fail();
    };
    addEventListener('message', receive, options);
    for (const each of [signal, AbortSignal.timeout(timeoutMs)])
      each.addEventListener('abort', fail, options);
    // A frame has no error event, so this is how an unreachable server is detected.
    if (location.protocol !== 'file:')
      fetch(location.pathname, { method: 'HEAD', mode: 'no-cors' }).catch(fail);
    document.body.append(frame);
  }).finally(() => {
    listeners.abort();
    frame.remove();
  });
}
