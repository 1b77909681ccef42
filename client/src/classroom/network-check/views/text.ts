import { defineText } from '../../../ui/text/language.js';
import type { NetworkCheckError } from '../check-error.js';
import type { NetworkCheckResults } from '../findings.js';
import type { FirewallRule } from '../firewall-rules.js';
import type { NetworkAdvice, NetworkCheckName, PhoneVerdict } from '../verdict.js';

type Texts<Key extends string> = { readonly [key in Key]: string };
/**
 * The text for each possible result of a connectivity check: one word for the teacher's table, and one
 * sentence for the tested phone.
 */
type Outcomes<Key extends string> = { readonly [key in Key]: readonly [word: string, line: string] };

const outcomes: {
  readonly server: Outcomes<NetworkCheckResults['server']>;
  readonly direct: Outcomes<NetworkCheckResults['direct'] | 'all' | 'host-only'>;
  readonly turn: Outcomes<NetworkCheckResults['turn']>;
  readonly relay: Outcomes<NetworkCheckResults['relay']>;
  readonly disk: Outcomes<NetworkCheckResults['disk']>;
  readonly screen: Outcomes<NetworkCheckResults['screen']>;
} = {
  server: {
    websocket: ['yes', 'Connected by WebSocket.'],
    polling: ['polling', 'WebSocket is blocked, so this device uses long polling, which is slower.'],
  },
  direct: {
    all: ['yes', 'Connects directly to other devices.'],
    ok: ['yes', 'Connects directly to the teacher’s computer.'],
    'host-only': ['no', 'Can’t connect to another student’s device.'],
    failed: ['no', 'Can’t connect to the teacher’s computer.'],
    'no-webrtc': ['no WebRTC', 'This browser has no WebRTC.'],
    untried: ['not tested', 'The teacher’s browser did not respond.'],
  },
  turn: {
    ok: ['yes', 'Connects through the TURN server.'],
    failed: ['no', 'Can’t connect through the TURN server.'],
    'not-set-up': ['not set up', 'Not set up. Most classrooms don’t need it.'],
    'no-webrtc': ['no WebRTC', 'This browser has no WebRTC.'],
    untried: ['not tested', 'The teacher’s browser did not respond.'],
  },
  relay: {
    ok: ['yes', 'The server relays this device’s messages.'],
    failed: ['no', 'A test message sent through the server did not come back.'],
    off: ['off', 'Disabled on the server.'],
  },
  disk: {
    ok: ['yes', 'Test data was written and read back.'],
    failed: ['no', 'This browser can’t store data for this page.'],
  },
  screen: {
    ok: ['stays on', 'The screen stays on automatically.'],
    refused: ['may lock', 'Tap the screen. If that doesn’t help, turn off battery saving.'],
    missing: ['may lock', 'Keep the screen on yourself: this browser can’t.'],
    'needs-https': ['may lock', 'Keep the screen on yourself: without HTTPS, the page can’t.'],
  },
};

const names: Texts<NetworkCheckName> = {
  page: 'Page loads',
  server: 'Server reached',
  direct: 'Direct',
  turn: 'TURN',
  relay: 'Relay',
  disk: 'Disk',
  clock: 'Clock',
  screen: 'Screen lock',
};

const errors: {
  readonly [error in Exclude<NetworkCheckError, 'no-server'>]: readonly [headline: string, whatToDo: string];
} = {
  busy: ['The server is full', 'Try again in a minute.'],
  'outside-network': [
    'You can’t start a check from here',
    'Connect to a network that this server allows, such as your school’s Wi-Fi, and reload. If the server runs on your computer, open it at localhost.',
  ],
  'out-of-date': ['This page is out of date', 'Reload it.'],
  'no-check': ['There is no check with this code', 'Scan the code that is on the teacher’s screen now.'],
  'needs-link': ['This server does not accept a typed code', 'Scan the QR code on the teacher’s screen.'],
  'no-host': [
    'The teacher’s check is not responding',
    'Ask the teacher to open it, and scan its code again.',
  ],
};

const headlines: Texts<PhoneVerdict['path']> = {
  direct: 'Ready for class',
  turn: 'Ready, via TURN',
  relayed: 'Ready, via the server',
  out: 'This device can’t join yet',
};

const phoneAdvice: Texts<NetworkAdvice> = {
  'relay-off': 'This network isolates devices. Ask the teacher to turn on the server’s relay or a hotspot.',
  'no-path': 'This device can’t reach the others. Turn off any VPN, or ask the teacher for a hotspot.',
  'other-browser': 'Open this page in another browser, or ask the teacher to switch the server’s relay on.',
  disk: 'Allow this site to store data and check for free space, or use another browser.',
  relayed: 'This device reaches the others only through the server, so stay on this network during class.',
  'relayed-browser': 'Without WebRTC, messages go through the server, so stay on this network during class.',
  turn: 'This device reaches the others through the TURN server, so stay on this network during class.',
  clock: 'This device’s clock differs from the teacher’s. Set the date and time to automatic.',
  screen: 'Keep the screen on during class: your node is offline while it is locked.',
  nothing: 'No action is needed.',
};

const hostAdvice: Texts<NetworkAdvice> = {
  'relay-off':
    'This network isolates devices, and the relay is off. Start the server without `--relay off`, or move everyone to a hotspot.',
  'no-path':
    'Even the server’s relay is blocked. Move everyone to a hotspot, or print the page for your network administrator.',
  'other-browser':
    'A browser without WebRTC needs the relay. Start the server without `--relay off`, or use another browser there.',
  disk: 'One of the browsers can’t store data. Allow site data there, or use another browser.',
  relayed:
    'Some devices can’t connect directly, so the server relays their messages. The lesson will work if the server stays running.',
  'relayed-browser':
    'A browser has no WebRTC, so the server relays its messages. The lesson will work if the server stays running.',
  turn: 'Some devices can’t connect directly, but TURN works. The lesson will work.',
  clock: 'The lesson will work, but clocks differ. Set the date and time to automatic, on this computer too.',
  screen: 'The lesson will work. Ask the class to keep their screens on.',
  nothing: 'The lesson will work. No action is needed.',
};

const ways: Texts<PhoneVerdict['path']> = {
  direct: 'ready',
  turn: 'ready, via TURN',
  relayed: 'ready, relayed',
  out: 'can’t join',
};

const purposes: Texts<FirewallRule['purpose']> = {
  server: 'Server: HTTP(S) and a long-lived WebSocket',
  page: 'Page: HTTP(S)',
  direct: 'WebRTC data channels: client isolation must be off',
  stun: 'STUN: lets a device discover its own address',
  mdns: 'mDNS (multicast): not needed where STUN is allowed',
  turn: 'TURN: one of these ports is enough',
};

/** Text for the network check before class. Text in backticks is rendered as code. */
export const networkCheckText = defineText('networkCheck', {
  title: 'Network check',
  what: 'Find out in a minute whether phones can join on this classroom’s network.',
  entry: {
    phoneTitle: 'Check this device',
    phoneText: 'Enter the code on the teacher’s screen.',
    code: 'Code',
    phoneButton: 'Check',
    hostTitle: 'For teachers',
    hostText: 'Show a code to the phones in the room, and see all their results in one list.',
    hostButton: 'Start a check',
  },
  names,
  outcomes,
  errors,
  trying: 'testing…',
  loaded: ['yes', 'This page has loaded.'] as readonly [string, string],
  clockRight: ['in sync', 'Matches the teacher’s clock.'] as readonly [string, string],
  /**
   * Returns a short label and a sentence for a phone whose clock differs from the teacher's. `by` is the
   * formatted difference, such as `7 min`.
   */
  clockOff: (by: string, isAhead: boolean): readonly [string, string] => [
    `${isAhead ? '+' : '−'}${by}`,
    `${by} ${isAhead ? 'ahead of' : 'behind'} the teacher’s. Set it to automatic.`,
  ],
  phone: {
    checking: 'Checking…',
    wait: 'Leave this page open. It takes up to half a minute.',
    headlines,
    advice: phoneAdvice,
    number: (n: number) => `No. ${n} in the teacher’s list.`,
    again: 'Check again',
    otherCode: 'Enter a code',
  },
  host: {
    scan: 'Scan to check',
    waiting: 'No devices checked yet',
    waitingText: 'Scan the code with two phones, in the classroom and on the Wi-Fi that the class will use.',
    ready: (ready: number, of: number): string =>
      of === 1
        ? `This device ${ready === 1 ? 'is ready' : 'can’t join'}`
        : ready === of
          ? `${of === 2 ? 'Both' : `All ${of}`} devices are ready`
          : `${of - ready} of ${of} devices can’t join`,
    advice: hostAdvice,
    second:
      'Phone-to-phone links are not tested yet. Check a second phone while the first has this page open: some networks isolate devices.',
    list: 'Devices',
    device: 'Device',
    ways,
    left: 'left before finishing',
    print: 'Print a page for the network administrator',
    noPage: 'A phone can’t even load the page?',
    noPageText: 'Then it can’t reach the server and won’t appear here. Try these steps in order:',
    sameWifi:
      'Check that the phone is on the same Wi-Fi, not a guest network, and that mobile data and VPN are off.',
    firewall: (port: string) =>
      `Allow incoming connections to Node.js on ${port} in this computer’s firewall.`,
    others: (addresses: string) =>
      `This computer is also on other networks (${addresses}). If the class uses one of them, start the server with \`--url\` and that address.`,
    isolated:
      'If it still fails, the Wi-Fi isolates devices from the server, so the relay can’t help. Move this computer and all phones to a hotspot, print the page for your network administrator, or give the server a public address.',
    blocked:
      'If it still fails, this network blocks the server. Print the page for your network administrator.',
    https: 'HTTP or HTTPS?',
    httpsText:
      'Over HTTP, students must keep their screens on themselves. If you start the server with `--https`, screens stay on automatically, but each phone first warns that the connection is not private. Your school’s certificate (`--cert`, `--key`) avoids the warning.',
  },
  sheet: {
    title: 'Network requirements for Quorate',
    what: 'Quorate is a web page for teaching. In a lesson, the phones and laptops of one class load it from a server and send each other small messages. Nothing is installed, and no camera or microphone is used.',
    found: 'Results',
    noDevices: 'No device has finished the check. Any that tried could not reach the server: see rule 1.',
    checked: (devices: number) => `Devices that reached the server and were checked: ${devices}.`,
    someIsolated:
      'Some devices can’t reach each other. The usual causes are client isolation and UDP filtering.',
    unseen: 'Devices that can’t load the page are not counted. Number of such devices, if any:',
    tried: 'Test',
    works: 'Works',
    fails: 'Fails',
    untried: 'Not tested',
    paths: {
      server: 'WebSocket to the server',
      direct: 'WebRTC to the teacher’s computer',
      neighbour: 'WebRTC between two student devices',
      turn: 'WebRTC through TURN',
      relay: 'Messages relayed by the server',
    },
    allow: 'What to allow',
    from: 'Allow this traffic, and its replies, from every device in the class, including the teacher’s computer:',
    rule: 'Rule',
    to: 'Destination',
    ports: 'Protocol and port',
    purpose: 'Purpose',
    eachOther: 'other class devices',
    purposes,
    /**
     * Explains to network administrators which firewall rules are enough for a lesson. `rules` lists their numbers,
     * such as `1, 2`.
     */
    enough: (rules: string) =>
      `Rule ${rules} is enough for a lesson, because the server can relay all messages. The other rules make it faster and let it continue without the server.`,
    notEnough: (rules: string) =>
      `The server’s relay is off. A lesson needs rule ${rules}, and either WebRTC between the devices (with STUN or mDNS) or TURN.`,
    ownMachine:
      'If the server is the teacher’s computer, please give it a fixed address. Its own firewall must also allow these ports.',
    again: (address: string) => `To repeat the check: ${address}`,
  },
});
