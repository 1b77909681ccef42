/** Downloads a value as a JSON file. */
export function saveJson(name: string, value: unknown): void {
  saveFile(name, new Blob([JSON.stringify(value, null, 2)], { type: 'application/json' }));
}

/** Downloads lines as a text file. */
export function saveLines(name: string, lines: readonly string[]): void {
  saveFile(name, new Blob([`${lines.join('\n')}\n`], { type: 'text/plain' }));
}

export function saveFile(name: string, file: Blob): void {
  const address = URL.createObjectURL(file);
  const link = document.createElement('a');
  link.href = address;
  link.download = name;
  link.click();
  // Revoke the URL later, because the browser starts the download asynchronously.
  setTimeout(() => URL.revokeObjectURL(address), 60_000);
}
