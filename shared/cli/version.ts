import { readFileSync } from 'node:fs';
import path from 'node:path';

export function readVersion(): string {
  // Both shared/dist/cli and the package's bundle are three levels below the manifest.
  return JSON.parse(readFileSync(path.join(import.meta.dirname, '../../../package.json'), 'utf8')).version;
}
