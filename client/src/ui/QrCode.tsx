import { useEffect, useState } from 'preact/hooks';
import type { QrDrawing } from './qr-drawing.js';

const empty: QrDrawing = { size: 1, path: '' };

/**
 * Renders a QR code, loading the encoder on first use. It is dark on white in every theme, because some
 * cameras cannot read inverted codes.
 */
export function QrCode({ text }: { readonly text: string }) {
  const [{ size, path }, setDrawing] = useState(empty);
  useEffect(() => {
    let isShown = true;
    import('./qr-drawing.js').then(
      ({ drawQr }) => {
        if (isShown) setDrawing(drawQr(text));
      },
      // Only log the failure, because the link is also shown as text.
      (cause: unknown) => console.warn('The QR code could not be loaded:', cause),
    );
    return () => {
      isShown = false;
    };
  }, [text]);
  return (
    <svg class="qr" viewBox={`0 0 ${size} ${size}`} role="img" aria-label={text} shape-rendering="crispEdges">
      <rect width={size} height={size} fill="#fff" />
      <path d={path} fill="#1c2229" />
    </svg>
  );
}
