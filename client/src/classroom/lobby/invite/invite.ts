import { isLoopback } from '../../../net/loopback.js';
import type { RoomSignals } from '../../../room/index.js';
import { formatRoute } from '../../../ui/platform/routes.js';
import { useConnection, useRoom } from '../../../workbench/stores/index.js';
import { getRoomInfo } from '../../../workbench/stores/room.js';

/**
 * Returns the details for inviting others to the room: the preferred address, the room code and the link for
 * the QR code.
 */
export function useInvite(): {
  /** The address for typing by hand. It omits `http://`, the only scheme that browsers add automatically. */
  readonly address: string;
  /** The room code, formatted for reading aloud. */
  readonly code: string;
  readonly link: string;
  readonly isLocal: boolean;
} {
  const room = useRoom();
  const base = useConnection()?.addresses.value[0] ?? new URL('.', location.href);

  const url = new URL(base);
  return {
    address: `${url.origin}${url.pathname === '/' ? '' : url.pathname}`.replace('http://', ''),
    code: formatRoomCode(getRoomInfo(room)?.code ?? ''),
    link: new URL(formatRoute('home', getInvitation(room)), url).href,
    isLocal: isLoopback(url),
  };
}

/** Returns the room code and the host's key, as the parameters of a link to the room. */
export function getInvitation(room: RoomSignals | null): {
  readonly room: string;
  readonly key: string | null;
} {
  const { code = '', hostKey = null } = getRoomInfo(room) ?? {};
  return { room: code, key: hostKey };
}

/**
 * Returns whether browsers are likely to show a certificate warning for this URL. HTTPS on an IP address, as
 * `--https` serves it, has no publicly trusted certificate.
 */
export function mayShowCertificateWarning({ protocol, hostname }: URL): boolean {
  return protocol === 'https:' && /^[\d.]+$|^\[/.test(hostname);
}

/** Formats a room code for reading aloud, such as `maple otter 42`. */
export function formatRoomCode(code: string): string {
  return code.replaceAll('-', ' ');
}
