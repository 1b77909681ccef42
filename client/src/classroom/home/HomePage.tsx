import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { Button } from '../../ui/Button.js';
import { formatRoute } from '../../ui/platform/routes.js';
import { useStores } from '../../workbench/stores/index.js';
import { enterRoom } from './enter-room.js';
import { JoinForm } from './JoinForm.js';
import { RejoinButtons } from './RejoinButtons.js';
import { StudyGroupForm } from './StudyGroupForm.js';
import { loadHostName } from './saved-names.js';
import { homeText } from './text.js';
import './home.css';

type Props = {
  /** A running cluster that the visitor can try. */
  readonly demo: ComponentChildren;
  /** The table of contents of the course. */
  readonly contents: ComponentChildren;
  /** The button that saves the poll results of earlier classes. */
  readonly saveButton: ComponentChildren;
};

/** The home page, where a user hosts a class or a study group, joins one, or starts learning alone. */
export function HomePage({ demo, contents, saveButton }: Props) {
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
      <div class="landing-contents">{contents}</div>
    </main>
  );
}

function RoomEntry() {
  const stores = useStores();
  const text = homeText.value;
  const hostName = loadHostName();
  const [isStudyGroup, setStudyGroup] = useState(false);
  if (isStudyGroup) return <StudyGroupForm cancel={() => setStudyGroup(false)} />;
  return (
    <>
      <div class="buttons">
        <Button
          kind="main"
          title={text.hostAs(hostName)}
          onClick={() => enterRoom(stores, { host: hostName })}
        >
          {text.hostButton}
        </Button>
        <Button onClick={() => setStudyGroup(true)}>{text.studyGroup}</Button>
        <a class="button" href={formatRoute('contents', {})}>
          {text.learnAlone}
        </a>
      </div>
      <RejoinButtons />
      <JoinForm />
    </>
  );
}

function StaticSiteEntry() {
  const text = homeText.value;
  return (
    <>
      <div class="buttons">
        <a class="button" href={text.urls.hosting}>
          {text.hostButton}
        </a>
        <a class="button main" href={formatRoute('contents', {})}>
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
