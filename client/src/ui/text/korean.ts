/** Every Korean text file in the client. Importing them eagerly from here makes them one chunk. */
export const modules = import.meta.glob<{ readonly [id: string]: unknown }>(
  ['../../**/text.ko.ts', '../../**/*.text.ko.ts'],
  {
    eager: true,
  },
);
