import { signal } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import { Button } from '../../ui/Button.js';
import { CopyField, copyText } from '../../ui/CopyField.js';
import { isOfflineFile } from '../../ui/platform/routes.js';
import { saveFile } from '../../ui/platform/save.js';
import { commonText } from '../../ui/text/common.text.js';
import { type Stores, useCommands } from '../stores/index.js';
import { figureExportText } from '../text.js';
import { type ExportedFigure, formatEmbedCode, renderPng } from './exported-figure.js';
import './figure-export.css';

type Props = { readonly figure: ExportedFigure };

/** The state at the time when the dialog was opened. The run behind the dialog may continue. */
const exported = signal<ExportedFigure | null>(null);

export function openExportDialog({ navigation }: Stores<'navigation'>, figure: ExportedFigure): void {
  exported.value = figure;
  navigation.overlay.value = 'export-figure';
}

/** Previews a figure, and offers it as a PNG file and as HTML for another page. */
export function ExportDialog() {
  const figure = exported.value;
  if (figure === null) return null;
  return (
    <div class="figure-export">
      <h2>{figureExportText.value.title}</h2>
      {figure.isFromRoom === true && <p class="hint">{figureExportText.value.simulated}</p>}
      <Picture figure={figure} />
      <EmbedCode figure={figure} />
    </div>
  );
}

function Picture({ figure }: Props) {
  const text = figureExportText.value;
  const [result, setResult] = useState<{ readonly file: Blob; readonly url: string } | Error | null>(null);
  const image = result instanceof Error ? null : result;
  const status = result instanceof Error ? result.message : text.drawing;
  useEffect(() => {
    const rendering = new AbortController();
    renderPng(figure, rendering.signal).then(
      (file) => setResult({ file, url: URL.createObjectURL(file) }),
      setResult,
    );
    return () => rendering.abort();
  }, [figure]);
  useEffect(() => (image === null ? undefined : () => URL.revokeObjectURL(image.url)), [image]);
  return (
    <>
      <div class="figure-preview" role="status">
        {image === null ? (
          <p class={result === null ? 'muted' : 'error'}>{status}</p>
        ) : (
          <img src={image.url} alt={figure.title} />
        )}
      </div>
      <div class="buttons">
        <Button
          kind="main"
          disabledReason={image === null ? status : null}
          onClick={() => image && saveFile(`quorate-${figure.name}.png`, image.file)}
        >
          {text.save}
        </Button>
      </div>
    </>
  );
}

function EmbedCode({ figure }: Props) {
  const commands = useCommands();
  const text = figureExportText.value;
  const [isCopied, setCopied] = useState<boolean | null>(null);
  if (isOfflineFile) return <p class="hint">{text.needsSite}</p>;
  if (figure.params.play != null) return <p class="hint">{text.hasCode}</p>;
  const code = formatEmbedCode(figure);
  return (
    <>
      <div class="buttons">
        <Button onClick={() => commands.act(async () => setCopied(await copyText(code)))}>{text.copy}</Button>
        <p class="muted" role="status">
          {isCopied === true && commonText.value.copied}
        </p>
      </div>
      {isCopied !== null && <CopyField label={text.code} text={code} hasFailed={!isCopied} />}
      <p class="hint">{text.loadsFrom(location.host)}</p>
    </>
  );
}
