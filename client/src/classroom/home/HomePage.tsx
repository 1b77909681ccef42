import type { ComponentChildren } from 'preact';
import { Button } from '../../ui/Button.js';
import { defaultTabCount, formatRoute } from '../../ui/platform/routes.js';
import { useStores } from '../../workbench/stores/index.js';
import { enterRoom, loadHostName, loadParticipantName, placeholderName } from './enter-room.js';
import { JoinForm } from './JoinForm.js';
import { homeText } from './text.js';
import './home.css';
import { useEffect, useState } from 'preact/hooks';
import {
  type RoomConnection,
  requireConnection,
  type StoredIdentity,
} from '../../workbench/stores/connection.js';

type Props = {
  /** A running cluster that the visitor can try. */
  readonly demo: ComponentChildren;
  /** The button that saves the poll results of earlier classes. */
  readonly saveButton: ComponentChildren;
};

/** The home page, where a user starts a cluster, joins a room, hosts a class or opens the course. */
export function HomePage({ demo, saveButton }: Props) {
  const text = homeText.value;
  // `npm run site` marks its pages, which have no signaling server.
  const isStaticSite = document.documentElement.hasAttribute('data-static-site');
  return (
    <main class="home landing">
      <div class="landing-entry">
        <h1>{text.title}</h1>
        <p class="landing-intro">{text.intro}</p>
        {isStaticSite ? <StaticSiteEntry /> : <RoomEntry />}
      </div>
      <div class="panel landing-demo">{demo}</div>
      <p class="landing-links">
        <span>{text.forTeachers}</span>
        {!isStaticSite && <a href={formatRoute('checkHost', {})}>{text.check}</a>}
        <a href={text.urls.docs}>{text.docs}</a>
        {saveButton}
      </p>
    </main>
  );
}

function RoomEntry() {
  const stores = useStores();
  const text = homeText.value;
  const hostName = loadHostName();
  const start = (): void =>
    enterRoom(stores, { host: loadParticipantName() || placeholderName, start: 'cluster' });
  return (
    <>
      <div class="landing-actions">
        <Button kind="main" onClick={start}>
          {text.startCluster}
        </Button>
        <Button title={text.hostAs(hostName)} onClick={() => enterRoom(stores, { host: hostName })}>
          {text.hostButton}
        </Button>
        <a class="button" href={formatRoute('contents', {})}>
          {text.learnAlone}
        </a>
      </div>
      <JoinForm />
      <RejoinButtons />
    </>
  );
}

function StaticSiteEntry() {
  const text = homeText.value;
  return (
    <>
      <div class="landing-actions">
        <a class="button main" href={formatRoute('playground', { tabs: defaultTabCount })}>
          {text.startSimulated}
        </a>
        <a class="button" href={text.urls.hosting}>
          {text.hostButton}
        </a>
        <a class="button" href={formatRoute('contents', {})}>
          {text.learnAlone}
        </a>
      </div>
      <p class="muted">{text.staticSite}</p>
    </>
  );
}

/** The page that an invitation link or its QR code opens. It only asks for a name. */
export function InvitationPage() {
  return (
    <main class="home invitation">
      <h1 class="visually-hidden">Quorate</h1>
      <RejoinButtons />
      <div class="panel">
        <JoinForm />
      </div>
      <p class="landing-links">
        <a href={formatRoute('home', {})}>{homeText.value.about}</a>
      </p>
    </main>
  );
}

const maxButtons = 6;

/**
 * Buttons that rejoin a room with an identity stored in this browser. If the page was opened from an
 * invitation link, only the identities for that room are offered.
 */
function RejoinButtons() {
  const stores = useStores();
  const connection = requireConnection(stores.connection);
  const { invitedTo } = connection;
  const text = homeText.value;
  const identities = useStoredIdentities(connection)
    .filter(({ room }) => invitedTo === null || room === invitedTo.room)
    .sort((a, b) => b.lastUsedMs - a.lastUsedMs)
    .slice(0, maxButtons);
  if (identities.length === 0) return null;
  return (
    <section class="stored-identities" aria-label={text.rejoinTitle}>
      <h2>{text.rejoinTitle}</h2>
      <p class="hint">{text.rejoinText}</p>
      <div class="buttons">
        {identities.map(({ room, name, alias = name }) => (
          <Button
            key={`${room} ${name}`}
            onClick={() => enterRoom(stores, { room, key: invitedTo?.key ?? null, name: alias })}
          >
            {text.rejoinButton(alias, room)}
          </Button>
        ))}
      </div>
    </section>
  );
}

function useStoredIdentities(connection: RoomConnection): readonly StoredIdentity[] {
  const [identities, setIdentities] = useState<readonly StoredIdentity[]>([]);
  useEffect(() => {
    // Only log a failure here. The user sees a storage warning on joining.
    connection
      .storedIdentities()
      .then(setIdentities, (cause: unknown) =>
        console.warn('Could not read the names stored in this browser:', cause),
      );
  }, [connection]);
  return identities;
}
