import { isLoopback } from '../../check/index.js';
import { useScreen } from '../screen.js';

/** How others come in: the best address, and the link that the QR code holds. */
export function useInvite(): {
  /** As people type it. Browsers add `http://` by themselves, and nothing else. */
  readonly address: string;
  readonly code: string;
  /** The address's query: the room, and the host's key. */
  readonly query: string;
  readonly link: string;
  readonly isLocal: boolean;
} {
  const { app } = useScreen();
  const base = app.addresses.value[0] ?? new URL('.', location.href);
  const code = app.room.value?.code ?? '';
  const hostKey = app.room.value?.hostKey ?? null;
  const url = new URL(base);
  const query = new URLSearchParams({ room: code, ...(hostKey === null ? {} : { key: hostKey }) });
  return {
    address: `${url.origin}${url.pathname === '/' ? '' : url.pathname}`.replace('http://', ''),
    code,
    query: query.toString(),
    link: `${url.origin}${url.pathname}?${query}`,
    isLocal: isLoopback(url),
  };
}

/** Whether browsers are likely to warn of this address: public certificates are for names, and `--https` is reached by a number. */
export function mayWarn({ protocol, hostname }: URL): boolean {
  return protocol === 'https:' && /^[\d.]+$|^\[/.test(hostname);
}

/** A code as one would read it aloud: `maple otter 42`. */
export function spoken(code: string): string {
  return code.replaceAll('-', ' ');
}
