import { useState } from 'preact/hooks';
import type { TabInfo } from '../../api/types.js';
import { useCommands, useRoom } from '../../stores/index.js';
import { isHost, requireRoom } from '../../stores/room.js';
import { Button } from '../../ui/Button.js';
import { commonText } from '../../ui/text/common.text.js';
import { homeText } from '../home/text.js';
import { roomControlText } from './text.js';
import './tab-list.css';

const maxNameLength = 32;

/**
 * The buttons with which the host or a co-host renames or removes a tab. The host can also make it a co-host.
 */
export function TabActions(props: { readonly tab: TabInfo; readonly close: () => void }) {
  const room = useRoom();
  const commands = useCommands();
  const text = roomControlText.value;
  const { tab, close } = props;
  const [name, setName] = useState<string | null>(null);
  const act = (action: () => Promise<void>): void =>
    commands.act(async () => {
      await action();
      close();
    });
  if (name !== null) {
    return (
      <form
        class="tab-actions"
        onSubmit={(event) => {
          event.preventDefault();
          act(() => requireRoom(room).api.members.rename(tab.id, name));
        }}
      >
        <input
          value={name}
          maxLength={maxNameLength}
          aria-label={text.newName(tab.name)}
          autocomplete="off"
          spellcheck={false}
          onInput={(event) => setName(event.currentTarget.value)}
        />
        <Button kind="main" disabledReason={name.trim() === '' ? homeText.value.needName : null}>
          {text.save}
        </Button>
        <Button kind="quiet" onClick={() => setName(null)}>
          {commonText.value.close}
        </Button>
      </form>
    );
  }
  return (
    <div class="tab-actions buttons">
      {isHost(room) && !tab.host && !tab.watching && (
        <Button
          title={text.appointTitle}
          onClick={() =>
            act(() =>
              tab.coHost
                ? requireRoom(room).api.members.dismiss(tab.id)
                : requireRoom(room).api.members.appoint(tab.id),
            )
          }
        >
          {tab.coHost ? text.dismiss : text.appoint}
        </Button>
      )}
      {!tab.watching && <Button onClick={() => setName(tab.name)}>{text.rename}</Button>}
      {!tab.host && (
        <Button
          kind="fault"
          disabledReason={tab.coHost ? text.dismissFirst : null}
          title={text.removeTitle}
          onClick={() => act(() => requireRoom(room).api.members.remove(tab.id))}
        >
          {text.remove}
        </Button>
      )}
    </div>
  );
}
