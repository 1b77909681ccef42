import { useRef } from 'preact/hooks';
import { Button } from '../../../ui/Button.js';
import { Menu } from '../../../ui/Menu.js';
import { formatEditorUrl } from '../../../ui/platform/page-urls.js';
import { saveFile } from '../../../ui/platform/save.js';
import { formatDateTime } from '../../../ui/text/format-time.js';
import { editorText } from '../text/index.js';
import type { Workspace } from '../workspace.js';

type Props = { readonly workspace: Workspace };

/** The buttons below the code. */
export function Toolbar({ workspace }: Props) {
  const text = editorText.value;
  const origin = workspace.origin.value;
  return (
    <>
      {workspace.testRun.status.value === 'running' ? (
        <Button onClick={() => workspace.testRun.cancel()}>{text.cancel}</Button>
      ) : (
        <Button kind="main" title={text.runKeys} onClick={() => workspace.run()}>
          {origin === 'link' ? text.runReplay : text.runTests}
        </Button>
      )}
      {origin === 'draft' ? (
        <Button title={text.playTitle} onClick={() => workspace.play()}>
          {text.play}
        </Button>
      ) : (
        <a class="button" href={formatEditorUrl(workspace.route)}>
          {text.openDraft}
        </a>
      )}
      <span class="space" />
      <FileMenu workspace={workspace} />
    </>
  );
}

function FileMenu({ workspace }: Props) {
  const text = editorText.value;
  const picker = useRef<HTMLInputElement>(null);
  const { draft, source } = workspace;
  const isDraft = workspace.origin.value === 'draft';
  const versions = isDraft ? draft.versions.value : [];
  const extension = isDraft ? 'js' : 'ts';
  return (
    <>
      <Menu title={`${text.file} ▾`}>
        <Button onClick={() => picker.current?.click()}>{text.importFile}</Button>
        <Button
          onClick={() =>
            saveFile(
              `${workspace.route.assignment}.${extension}`,
              new Blob([source.value], { type: 'application/octet-stream' }),
            )
          }
        >
          {text.exportFile}
        </Button>
        <Button onClick={() => workspace.replaceDraft(isDraft ? draft.starterCode : source.value)}>
          {isDraft ? text.reset : text.copyToDraft}
        </Button>
        {versions.length > 0 && (
          <>
            <hr />
            <p class="hint">{text.versions}</p>
          </>
        )}
        {versions.map((version, i) => (
          <Button key={i} onClick={() => workspace.replaceDraft(version.source)}>
            {text.restore(formatDateTime(version.savedAtMs), version.source.split('\n').length)}
          </Button>
        ))}
      </Menu>
      <input
        ref={picker}
        type="file"
        hidden
        onChange={async ({ currentTarget }) => {
          const [file] = currentTarget.files ?? [];
          // Otherwise, choosing the same file again would not cause an event.
          currentTarget.value = '';
          if (file !== undefined) await workspace.importFile(file);
        }}
      />
    </>
  );
}
