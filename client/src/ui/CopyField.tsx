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
