/** The Korean text files for the screens that a tab shows before it has joined a room, by path. */
export const files = import.meta.glob<object>(
  [
    '../../../workbench/{frame,stores}/text.ko.ts',
    '../../../classroom/home/text.ko.ts',
    '../common.text.ko.ts',
  ],
  { eager: true },
);
