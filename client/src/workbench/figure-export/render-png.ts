import { type ExportedFigure, figureSize, getFigureUrl } from './figure-url.js';
import { figureExportText } from './text.js';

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
