import {
  describeIssues,
  type IceServer,
  IceServerSchema,
  IceServersSchema,
  signalingLimits,
} from '@quorate/shared/wire';
import { Command, InvalidArgumentError, Option } from 'commander';
import * as v from 'valibot';
import { parseOrigin } from './gate.js';
import { secretVariable, turnUrlsOf } from './ice/turn.js';
import { defaultLimits } from './limits.js';
import { trustProxies } from './proxy.js';

export const logLevels = ['silent', 'error', 'warn', 'info', 'debug'] as const;

export type CliOptions = {
  readonly port: number;
  readonly host: string;
  readonly members: number;
  readonly ice: readonly IceServer[];
  readonly turn: readonly string[];
  readonly stun: number | 'off' | undefined;
  readonly relay: 'on' | 'off';
  readonly origin: readonly string[];
  readonly redis: string | undefined;
  readonly trustProxy: readonly string[];
  readonly drain: number;
  readonly https: boolean;
  readonly cert: string | undefined;
  readonly key: string | undefined;
  readonly logLevel: (typeof logLevels)[number];
  readonly static: string;
};

function parsePort(text: string): number {
  const port = Number(text);
  if (!/^\d+$/.test(text) || port > 65_535) {
    throw new InvalidArgumentError('A port is a whole number from 0 to 65535.');
  }
  return port;
}

function parseSeconds(text: string): number {
  if (!/^\d{1,5}$/.test(text)) throw new InvalidArgumentError('This takes whole seconds, from 0 to 99999.');
  return Number(text);
}

function parseStun(text: string): number | 'off' {
  return text === 'off' ? text : parsePort(text);
}

function parseMembers(text: string): number {
  const members = Number(text);
  if (!/^\d+$/.test(text) || members < 1 || members > signalingLimits.membersMax) {
    throw new InvalidArgumentError(`A room holds 1 to ${signalingLimits.membersMax} tabs.`);
  }
  return members;
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new InvalidArgumentError('It looks like JSON, but is not. Put it in single quotes on a shell.');
  }
}

function parsed<Schema extends v.GenericSchema>(
  schema: Schema,
  value: unknown,
  whole: string,
): v.InferOutput<Schema> {
  const result = v.safeParse(schema, value, { abortEarly: true });
  if (!result.success) throw new InvalidArgumentError(`Here, ${describeIssues(result.issues, whole)}.`);
  return result.output;
}

/** `--ice`: the JSON of one server or of a list, or the plain address of a STUN server; may be repeated. */
function parseIce(text: string, previous: readonly IceServer[]): readonly IceServer[] {
  const value = /^\s*[[{]/.test(text) ? parseJson(text) : { urls: text };
  const added = [value].flat().map((entry) => parsed(IceServerSchema, entry, 'the ICE server'));
  return parsed(IceServersSchema, [...previous, ...added], 'the list');
}

function parseTurn(text: string, previous: readonly string[]): readonly string[] {
  const urls = turnUrlsOf(text);
  if (urls === undefined)
    throw new InvalidArgumentError(
      'It looks like turn.school.example, or like turns:turn.school.example:5349.',
    );
  if (previous.length + urls.length > signalingLimits.iceServersMax)
    throw new InvalidArgumentError(
      `Take at most ${signalingLimits.iceServersMax} addresses; a host has three.`,
    );
  return [...previous, ...urls];
}

function parseOriginOption(text: string, previous: readonly string[]): readonly string[] {
  const origin = parseOrigin(text);
  if (origin === undefined) {
    throw new InvalidArgumentError('An origin looks like https://school.example or http://10.0.0.5:8080.');
  }
  return [...previous, origin];
}

function parseProxy(text: string, previous: readonly string[]): readonly string[] {
  try {
    trustProxies([text]);
  } catch {
    throw new InvalidArgumentError('It looks like 10.0.0.5 or 10.0.0.0/8, or is loopback or uniquelocal.');
  }
  return [...previous, text];
}

function addIceOptions(command: Command): Command {
  return command
    .addOption(
      new Option(
        '--ice <server>',
        'ICE server, as stun:HOST:PORT or as JSON {"urls":..., "username":..., "credential":...} or a list of such; may be repeated',
      )
        .argParser(parseIce)
        .default([], 'none: a LAN needs none'),
    )
    .addOption(
      new Option(
        '--turn <host>',
        `your coturn, at UDP 3478 and at TCP and TLS 443, or one turn: or turns: address of it; may be repeated. Its secret is read from ${secretVariable}`,
      )
        .argParser(parseTurn)
        .default([], 'none'),
    )
    .addOption(
      new Option(
        '--stun <port>',
        'UDP port at which tabs ask for their own address, or off; much school Wi-Fi lets them find each other by no other way',
      )
        .argParser(parseStun)
        .default(undefined, 'the number of --port, or a free one if that is taken'),
    );
}

function addHttpsOptions(command: Command): Command {
  return command
    .addOption(
      new Option(
        '--https',
        'serve HTTPS, so that phones keep their screens on; the certificate is made once and kept in ~/.quorate, and each browser warns of it first',
      )
        .conflicts(['cert', 'key'])
        .default(false),
    )
    .addOption(
      new Option('--cert <file>', 'serve HTTPS with this certificate (PEM), its issuers after it').default(
        undefined,
        'none: plain HTTP',
      ),
    )
    .addOption(new Option('--key <file>', 'the private key of --cert (PEM)'));
}

function addCampusOptions(command: Command): Command {
  return command
    .addOption(
      new Option(
        '--redis <url>',
        'share rooms with all servers that have this Redis, as redis://[:PASSWORD@]HOST[:PORT] or rediss://...',
      ).env('QUORATE_REDIS'),
    )
    .addOption(
      new Option(
        '--trust-proxy <address>',
        'believe X-Forwarded-For and X-Forwarded-Host from this address or network (10.0.0.0/8, loopback, uniquelocal); may be repeated',
      )
        .argParser(parseProxy)
        .default([], 'none'),
    )
    .addOption(
      new Option(
        '--drain <seconds>',
        'when it is stopped, go on for so long while /readyz fails, so that a load balancer sends new tabs elsewhere',
      )
        .argParser(parseSeconds)
        .default(0),
    )
    .addOption(
      new Option('--log-level <level>', 'what to log, on stderr').choices(logLevels).default('warn'),
    );
}

/** The command line. Errors and --help end in commander's own exit, after one line on stderr. */
export function createCommand(staticDefault: string): Command {
  const command = new Command()
    .description('Serves Quorate: the page, and the place where its tabs meet.')
    .addOption(
      new Option('-p, --port <number>', 'port to listen on; 0 takes any free one')
        .argParser(parsePort)
        .default(3000),
    )
    .addOption(
      new Option('--host <address>', 'address to listen on; 127.0.0.1 keeps it to this machine').default(
        '0.0.0.0',
      ),
    )
    .addOption(
      new Option('--members <number>', 'tabs that one room can hold, those that only watch included')
        .argParser(parseMembers)
        .default(defaultLimits.membersMax),
    )
    .addOption(
      new Option('--relay <state>', "pass on, encrypted, what tabs say that can't reach each other")
        .choices(['on', 'off'])
        .default('on'),
    )
    .addOption(
      new Option(
        '--origin <origin>',
        'also accept pages from this origin, such as a static copy; may be repeated',
      )
        .argParser(parseOriginOption)
        .default([], "the server's own"),
    )
    .addOption(
      new Option('--static <dir>', 'folder of the built client').default(
        staticDefault,
        'the one that comes with it',
      ),
    )
    .addHelpText(
      'after',
      '\nFor those who run it for a campus: /healthz (it runs), /readyz (send it new tabs), /metrics (for Prometheus).',
    )
    .allowExcessArguments(false)
    .showSuggestionAfterError(false)
    .configureOutput({
      outputError: (text, write) =>
        write(`${text.trim().replaceAll('\n', ' ').replace(/\.?$/, '.')} See --help.\n`),
    });
  return addCampusOptions(addHttpsOptions(addIceOptions(command)));
}
