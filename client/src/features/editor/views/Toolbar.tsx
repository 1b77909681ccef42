import { Button } from '../../../ui/Button.js';
import { Menu } from '../../../ui/Menu.js';
import { saveFile } from '../../../ui/platform/save.js';
import { formatDateTime } from '../../../ui/text/format-time.js';
import { editorText } from '../text/index.js';
import type { Workspace } from '../workspace.js';
import { FileButton } from './FileButton.js';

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
        workspace.course === null && (
          <Button title={text.playTitle} onClick={() => workspace.play()}>
            {text.play}
          </Button>
        )
      ) : (
        <a class="button" href={workspace.formatUrl()}>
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
  const { draft, source } = workspace;
  const isDraft = workspace.origin.value === 'draft';
  const versions = isDraft ? draft.versions.value : [];
  const extension = isDraft ? 'js' : 'ts';
  return (
    <Menu title={`${text.file} ▾`}>
      <FileButton label={text.importFile} onFile={(file) => workspace.importFile(file)} />
      <Button
        onClick={() =>
          saveFile(
            `${workspace.name}.${extension}`,
            new Blob([source.value], { type: 'application/octet-stream' }),
          )
        }
      >
        {text.exportFile}
      </Button>
      <Button onClick={() => workspace.replaceDraft(isDraft ? draft.starterCode : source.value)}>
        {isDraft ? text.reset : text.copyToDraft}
      </Button>
      <hr />
      <FileButton label={text.course.open} onFile={(file) => workspace.importFile(file, true)} />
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
  );
}
