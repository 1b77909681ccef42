import { useState } from 'preact/hooks';
import { Button } from '../../ui/Button.js';
import { CopyField, copyText } from '../../ui/CopyField.js';
import { editorText } from '../text.js';
import '../replay/replay.css';

type Props = { readonly label: string; readonly note: string; readonly formatLink: () => string };

/** A button that copies a link, and then shows it with a note on what it contains. */
export function CopyLink({ label, note, formatLink }: Props) {
  const text = editorText.value;
  const [copy, setCopy] = useState<{ readonly link: string; readonly isCopied: boolean } | null>(null);
  const copyLink = async (): Promise<void> => {
    const link = formatLink();
    setCopy({ link, isCopied: await copyText(link) });
  };
  return (
    <>
      <Button kind="quiet" onClick={copyLink}>
        {text.copyLink}
      </Button>
      {copy !== null && (
        <div class="run-copied">
          <CopyField label={label} text={copy.link} hasFailed={!copy.isCopied} />
          <p class="muted" role="status">
            {copy.isCopied && text.copied} {note}
          </p>
        </div>
      )}
    </>
  );
}
