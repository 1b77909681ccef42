import type { Unreadable } from '../recordings/index.js';

/** Runs that are over, and opened again from an address or a file; in English. */
export const recordingsEn = {
  title: 'A run that is over',
  about: 'Open what was saved from a Stage, or a scenario. Nothing leaves this computer.',
  open: 'Open a saved run',
  choose: 'Open a file',
  drop: 'Or drop it anywhere on this page.',
  another: 'Open another',
  plays: 'The run is played again…',
  broken: (rule: string) => `${rule} is broken`,
  unexpected: 'It came otherwise than expected',
  showBroken: 'Show when',
  replayBroken: 'What led to it, slowly',
  whole: 'That is about the whole run, not about one moment.',
  unreported:
    'Only someone who sees every step can tell. By what the nodes themselves report, all rules hold.',
  toEnd: 'To the end',
  end: 'The end',
  toLab: 'To the lab',
  otherCode: (written: string, here: string) =>
    written === here
      ? 'This address was written by other code than this page has, and led to another run. Run the simulator again, and open the address that it prints then.'
      : `This address was written by version ${written}. This page has version ${here}, in which the seed gives another run. Open it in the version that wrote it.`,
  save: 'Save this run',
  saveRun: 'To open it again',
  saveRunTitle: 'A file with the names and words of this run. The solo lab’s page opens it.',
  saveLog: 'For ShiViz',
  saveLogTitle: 'A log with vector clocks. ShiViz draws what happened before what.',
  otherVersion: (written: string, here: string) =>
    `This address was written by version ${written}. This page has version ${here}, in which the scenario may go otherwise: open it in the version that wrote it.`,
  noMessages: 'No messages are in it: slow the lab down first, then they are kept.',
  cannotPlay: (why: string) =>
    `This address can’t be played: ${why}. Run the simulator again, and open the address that it prints.`,
  noScenario: (why: string) => `This file is neither a saved run nor a scenario that can be played: ${why}`,
  unreadable: (problem: Unreadable): string => {
    switch (problem.is) {
      case 'too-large':
        return 'This file is too large to be a run that was saved here. Open another one.';
      case 'no-recording':
        return 'The first line is not that of a saved run. Open a file that was saved from a Stage, or a scenario.';
      case 'web-page':
        return 'This file is a web page, not a recording. Offline copies and homework files from older versions work on their own: open the file directly in a browser.';
      case 'newer':
        return `This file was saved by version ${problem.version}, which tells more than this page understands. Open it in that version.`;
      case 'bad-line':
        return `Line ${problem.line} can’t be read: ${problem.why}. Take that line out, or save the run again.`;
    }
  },
  passedOver: (lines: number, version: string) =>
    `This run was saved by version ${version}. ${lines === 1 ? 'One line' : `${lines} lines`} of it are new to this page, and left out: open it in that version to see all.`,
};
