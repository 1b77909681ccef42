import { useEffect, useRef } from 'preact/hooks';
import { commonText } from './text/common.text.js';

type Props = { readonly label: string; readonly text: string; readonly hasFailed: boolean };

/** Shows text for copying by hand, and says so if the Copy button has failed. */
export function CopyField({ label, text, hasFailed }: Props) {
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (hasFailed) ref.current?.scrollIntoView({ block: 'nearest' });
  }, [hasFailed]);
  return (
    <div class="copy-field" ref={ref}>
      <textarea
        readOnly
        rows={2}
        aria-label={label}
        value={text}
        onFocus={({ currentTarget }) => currentTarget.select()}
      />
      {hasFailed && (
        <p class="error" role="alert">
          {commonText.value.notCopied}
        </p>
      )}
    </div>
  );
}

/**
 * Copies text to the clipboard. Resolves to false if the browser refuses, in which case the caller must show
 * the text for copying by hand.
 */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    // The Clipboard API is missing on plain HTTP, and denied in frames without `allow="clipboard-write"`.
    return copySelection(text);
  }
}

function copySelection(text: string): boolean {
  const focused = document.activeElement;
  const field = Object.assign(document.createElement('textarea'), {
    value: text,
    className: 'visually-hidden',
    readOnly: true,
  });
  // A modal dialog makes the rest of the page inert, and inert text cannot be selected.
  (document.querySelector('dialog[open]') ?? document.body).append(field);
  field.select();
  const isCopied = document.execCommand('copy');
  field.remove();
  if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
  return isCopied;
}
