import { useEffect, useRef, useState } from 'preact/hooks';
import type { StoredIdentity } from '../../stores/connection.js';
import { requireConnection } from '../../stores/connection.js';
import type { Stores } from '../../stores/index.js';
import { useStores } from '../../stores/index.js';
import { Button } from '../../ui/Button.js';
import { parseInvitation } from './invitation.js';
import { homeText } from './text.js';
import './home.css';

const maxNameLength = 32;
const identityPollIntervalMs = 2000;

/** The home page, where a user opens a room, joins one, or rejoins under a name stored in this browser. */
export function HomePage() {
  const text = homeText.value;
  return (
    <main class="home">
      <h1>Quorate</h1>
      <p class="intro">{text.intro}</p>
      <div class="entry-forms">
        <JoinForm />
        <HostForm />
      </div>
      <p class="buttons">
        <a class="button" href="check/?host=1">
          {text.check}
        </a>
        <a class="button" href="playground/">
          {text.simulatedRoom}
        </a>
      </p>
      <StoredIdentities />
    </main>
  );
}

function HostForm() {
  const stores = useStores();
  const text = homeText.value;
  const [name, setName] = useState('');
  const disabledReason = name.trim() === '' ? text.needName : null;
  const open = (): void => enterRoom(stores, { host: name.trim() });
  return (
    <form
      class="panel entry-form"
      onSubmit={(event) => {
        event.preventDefault();
        if (disabledReason === null) open();
      }}
    >
      <h2>{text.hostTitle}</h2>
      <p class="muted">{text.hostText}</p>
      <Field id="host-name" label={text.name} value={name} set={setName} />
      <Button kind="main" disabledReason={disabledReason}>
        {text.hostButton}
      </Button>
      {disabledReason !== null && <p class="hint">{disabledReason}</p>}
    </form>
  );
}

function JoinForm() {
  const stores = useStores();
  const text = homeText.value;
  const invitedTo = requireConnection(stores.connection).invitedTo;
  const [code, setCode] = useState(invitedTo?.room ?? '');
  const [name, setName] = useState('');
  const typed = parseInvitation(code);
  const { room } = typed;
  // The invitation link that opened this page may include the host's key for this room.
  const key = typed.key ?? (invitedTo?.room === room ? invitedTo.key : null);
  const noCode = room === '' ? text.needCode : null;
  const disabledReason = noCode ?? (name.trim() === '' ? text.needName : null);
  const join = (): void => enterRoom(stores, { room, key, name: name.trim() });
  return (
    <form
      class="panel entry-form"
      onSubmit={(event) => {
        event.preventDefault();
        if (disabledReason === null) join();
      }}
    >
      <h2>{text.joinTitle}</h2>
      <p class="muted">{text.joinText}</p>
      <Field id="join-code" label={text.code} value={code} set={setCode} hint={text.codeHint} isCode />
      <Field id="join-name" label={text.name} value={name} set={setName} focused={invitedTo !== null} />
      <div class="buttons">
        <Button kind="main" disabledReason={disabledReason}>
          {text.joinButton}
        </Button>
        <Button
          kind="quiet"
          disabledReason={noCode}
          onClick={() => enterRoom(stores, { room, key, watch: true })}
        >
          {text.watchButton}
        </Button>
      </div>
      {disabledReason !== null && <p class="hint">{disabledReason}</p>}
    </form>
  );
}

type FieldProps = {
  readonly id: string;
  readonly label: string;
  readonly value: string;
  readonly set: (value: string) => void;
  readonly hint?: string;
  readonly isCode?: boolean;
  /** Whether to focus this field because it is the only one left to fill in. */
  readonly focused?: boolean;
};

function Field(props: FieldProps) {
  const ref = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (props.focused === true) ref.current?.focus();
  }, [props.focused]);
  return (
    <>
      <label for={props.id}>{props.label}</label>
      <input
        ref={ref}
        id={props.id}
        class={props.isCode === true ? 'mono' : ''}
        value={props.value}
        placeholder={props.hint}
        maxLength={props.isCode === true ? undefined : maxNameLength}
        autocomplete="off"
        autocapitalize={props.isCode === true ? 'off' : 'words'}
        spellcheck={false}
        onInput={(event) => props.set(event.currentTarget.value)}
      />
    </>
  );
}

function StoredIdentities() {
  const stores = useStores();
  const { connection } = stores;
  const text = homeText.value;
  const [identities, setIdentities] = useState<readonly StoredIdentity[]>([]);
  useEffect(() => {
    const refresh = (): void => {
      requireConnection(connection)
        .storedIdentities()
        .then(setIdentities, (cause: unknown) => {
          // Only log the failure here. The user sees a storage warning on joining.
          console.warn('Could not read the names stored in this browser:', cause);
          clearInterval(timer);
        });
    };
    // Poll, because a name becomes available when the tab that uses it closes.
    const timer = setInterval(refresh, identityPollIntervalMs);
    refresh();
    return () => clearInterval(timer);
  }, [connection]);
  if (identities.length === 0) return null;
  return (
    <section class="stored-identities" aria-label={text.rejoinTitle}>
      <h2>{text.rejoinTitle}</h2>
      <p class="muted">{text.rejoinText}</p>
      <div class="buttons">
        {[...identities]
          .sort((a, b) => b.lastUsedMs - a.lastUsedMs)
          .slice(0, 6)
          .map(({ room, name, held }) => (
            <Button
              key={`${room} ${name}`}
              disabledReason={held === true ? text.inUse(name) : null}
              onClick={() => enterRoom(stores, { room, key: null, name })}
            >
              {text.rejoinButton(name, room)}
            </Button>
          ))}
      </div>
    </section>
  );
}

/** How a user enters a room: as its host, as a named participant or as a spectator. */
type RoomEntryRequest =
  | { readonly host: string }
  | { readonly room: string; readonly key: string | null; readonly name: string }
  | { readonly room: string; readonly key: string | null; readonly watch: true };

/**
 * Enters a room from the home page. It first pushes the room's URL to the browser history, so that Back
 * returns to the home page and a reload continues with the same code and name.
 */
function enterRoom(
  { connection, commands }: Stores<'connection' | 'commands'>,
  entry: RoomEntryRequest,
): void {
  history.pushState(null, '', searchOf(entry));
  commands.act(() => {
    if ('host' in entry) return requireConnection(connection).host(entry.host);
    return 'watch' in entry
      ? requireConnection(connection).watch(entry.room, entry.key)
      : requireConnection(connection).join(entry.room, entry.name, entry.key);
  });
}

function searchOf(entry: RoomEntryRequest): string {
  if ('host' in entry) return `?${new URLSearchParams({ host: '1', name: entry.host })}`;
  const asked = 'watch' in entry ? { watch: '1' } : { name: entry.name };
  const key = entry.key === null ? {} : { key: entry.key };
  return `?${new URLSearchParams({ room: entry.room, ...asked, ...key })}`;
}
