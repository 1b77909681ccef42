import { useState } from 'preact/hooks';
import { requireConnection } from '../../../stores/connection.js';
import { useCommands, useConnection, useNavigation, useRoom } from '../../../stores/index.js';
import { isSpectator } from '../../../stores/room.js';
import { Button } from '../../../ui/Button.js';
import { CopyField } from '../../../ui/CopyField.js';
import { useTransientText } from '../../../ui/hooks/useTransientText.js';
import { copyText } from '../../../ui/platform/copy-text.js';
import { QrCode } from '../../../ui/QrCode.js';
import { commonText } from '../../../ui/text/common.text.js';
import { Slot } from '../../feature.js';
import { lobbyText } from '../text.js';
import { HostKey } from './HostKey.js';
import { formatRoomCode, mayShowCertificateWarning, useInvite } from './invite.js';
import { ServerStatusLine } from './ServerStatusLine.js';
import { SignalingButton } from './SignalingButton.js';
import './invite.css';

const tabsToOpen = ['Ada', 'Jun', 'Minji', 'Tomás', 'Lea'] as const;

/** Shows the room's QR code, address and room code, large enough to read from ten metres. */
export function InvitePanel() {
  const room = useRoom();
  const commands = useCommands();
  const navigation = useNavigation();
  const text = lobbyText.value;
  const invite = useInvite();
  const [feedback, setFeedback] = useTransientText();
  const [hasCopyFailed, setCopyFailed] = useState(false);
  const copy = (): void =>
    commands.act(async () => {
      const isCopied = await copyText(invite.link);
      setCopyFailed(!isCopied);
      setFeedback(isCopied ? commonText.peek().copied : null);
    });
  const openTabs = (): void => {
    const opened = tabsToOpen.map((name) =>
      window.open(`?${invite.query}&name=${encodeURIComponent(name)}`, '_blank'),
    );
    setFeedback(opened.includes(null) ? lobbyText.peek().blocked : null);
  };
  const [host, scheme] = invite.address.split('//').reverse();
  return (
    <section class="invite" aria-label={text.scan}>
      <h1>{text.scan}</h1>
      <p class="muted">{text.orOpen}</p>
      <p class="address">
        {scheme && `${scheme}//`}
        {/* Browsers do not break a line before a digit, so offer a break here. */}
        <wbr />
        {host}
      </p>
      <p class="muted">{text.andType}</p>
      <p class="code">{formatRoomCode(invite.code)}</p>
      <QrCode text={invite.link} label={invite.link} />
      <div class="buttons">
        <Button onClick={copy}>{text.copy}</Button>
        <Slot name="inviteButtons" />
        <Button
          onClick={() => {
            navigation.overlay.value = 'code';
            commands.act(() => document.documentElement.requestFullscreen());
          }}
        >
          {text.enlargeCode}
        </Button>
        <Button title={text.openTabsTitle} onClick={openTabs}>
          {text.openTabs}
        </Button>
        {!isSpectator(room) && <SignalingButton />}
        <AddressChoice />
      </div>
      {hasCopyFailed && <CopyField label={text.copy} text={invite.link} hasFailed />}
      <HostKey />
      <p class="hint invite-feedback" role="status">
        {feedback}
      </p>
      {mayShowCertificateWarning(new URL(invite.link)) && <p class="hint warns">{text.certificateWarning}</p>}
      {invite.isLocal && <p class="hint">{text.noLan}</p>}
      <ServerStatusLine />
    </section>
  );
}

/**
 * Lets the user choose which of the server's addresses the invitation shows, if the server is on several
 * networks.
 */
function AddressChoice() {
  const connection = useConnection();
  const addresses = requireConnection(connection).addresses.value;
  const text = lobbyText.value;
  if (addresses.length < 2) return null;
  return (
    <select
      class="button"
      aria-label={text.changeAddress}
      title={text.changeAddressTitle}
      value=""
      onChange={({ currentTarget }) => requireConnection(connection).chooseAddress?.(currentTarget.value)}
    >
      <option value="" disabled>
        {text.changeAddress}
      </option>
      {addresses.slice(1).map((address) => (
        <option key={address} value={address}>
          {new URL(address).host}
        </option>
      ))}
    </select>
  );
}

/** The dialog that shows the room code and the QR code to late joiners. */
export function RoomCodeDialog() {
  const text = lobbyText.value;
  const invite = useInvite();
  return (
    <div class="code-overlay">
      <QrCode text={invite.link} label={invite.link} />
      <div>
        <p class="muted">{text.orOpen}</p>
        <p class="address">{invite.address}</p>
        <p class="muted">{text.andType}</p>
        <p class="code">{formatRoomCode(invite.code)}</p>
        <HostKey />
      </div>
    </div>
  );
}
