import { files as joiningFiles } from './joining-translations.js';

/** All Korean text files, by path. Importing them eagerly makes them one chunk. */
export const files = {
  // Without this import, the bundler would split the files for joining into a third chunk.
  ...joiningFiles,
  ...import.meta.glob<object>(['../../../**/*text.ko.ts', '../../../**/ko.md'], { eager: true }),
};
