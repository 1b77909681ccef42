/** Parses the room code and the host's key from user input. Only an invitation link contains a key. */
export function parseInvitation(typed: string): { readonly room: string; readonly key: string | null } {
  const key = /[?&]key=([^&#\s]+)/.exec(typed)?.[1];
  return { room: parseRoomCode(typed), key: key === undefined ? null : decodeSafely(key) };
}

/**
 * Extracts a normalised room code from a link, `Maple Otter 42` or `maple-otter-42`. Returns an empty string
 * for blank input.
 */
export function parseRoomCode(typed: string): string {
  const trimmed = typed.trim();
  const fromLink = /[?&]room=([^&#\s]+)/.exec(trimmed)?.[1];
  const code = fromLink === undefined ? trimmed : decodeSafely(fromLink);
  return code.toLowerCase().replace(/\s+/g, '-');
}

function decodeSafely(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch (error) {
    if (error instanceof URIError) return text;
    throw error;
  }
}
