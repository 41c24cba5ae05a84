import type { BootstrapToken } from '../../../../engine/api/helpers/bootstrapToken.ts';
import {
  readToken,
  TOKEN_PATTERN,
  TOKEN_PREFIX,
  TOKEN_TYPE,
} from '../../../../engine/api/helpers/bootstrapToken.ts';
import { publicKeyPin } from '../../../../engine/api/certificates/publicKey.ts';
import { NODE_TOKEN_GROUP } from '../../../../engine/api/kubeadm/joinManifests.ts';
import { rfc3339 } from '../../../../engine/sim/rfc3339.ts';
import { MINUTE, MS, SECOND } from '../../../../engine/sim/time.ts';
import { base64Encode } from '../../../../engine/go/base64.ts';
import { goDuration } from '../../../../engine/go/duration.ts';
import type { Json } from '../../../kubectl/print/read.ts';
import type { Api } from './Api.ts';
import { SYSTEM } from './Api.ts';
import { adminApi } from './adminApi.ts';
import type { Command } from './Command.ts';
import { fail, wrapped } from './KubeadmError.ts';
import type { KubeadmRun } from './KubeadmRun.ts';
import { table } from './table.ts';

const ID_PATTERN = '\\\\A([a-z0-9]{6})';
const FULL_PATTERN = `"${ID_PATTERN}\\\\.([a-z0-9]{16})\\\\z"`;
const GROUP = /^system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]$/;
const USAGES = ['signing', 'authentication'];

/** A token to create. What is absent has kubeadm's default. */
export interface TokenWish {
  readonly token?: string | undefined;
  /** A duration; `0` for ever. */
  readonly ttl?: string | undefined;
  readonly usages?: readonly string[] | undefined;
  readonly groups?: readonly string[] | undefined;
  readonly description?: string | undefined;
}

function newToken(run: KubeadmRun): string {
  const part = (length: number) => run.randomText(length, '0123456789abcdefghijklmnopqrstuvwxyz');
  return `${part(6)}.${part(16)}`;
}

/** Throws when a token cannot be created as wished. */
export function checkToken({ token, usages = USAGES, groups = [] }: TokenWish): void {
  if (token !== undefined && !TOKEN_PATTERN.test(token))
    fail(`the bootstrap token "${token}" was not of the form ${FULL_PATTERN}`);
  const unknown = usages.filter((usage) => !USAGES.includes(usage));
  if (unknown.length > 0) fail(`invalid bootstrap token usage string: ${unknown.join()}`);
  const group = groups.find((name) => !GROUP.test(name));
  if (group !== undefined)
    fail(`bootstrap group "${group}" is invalid (must match \\A${GROUP.source.slice(1, -1)}\\z)`);
}

/** Creates the Secret of a token. Returns both. */
export async function createToken(
  run: KubeadmRun,
  api: Api,
  wish: TokenWish,
): Promise<{ readonly token: string; readonly secret: Json }> {
  const { token = newToken(run), usages = USAGES, groups = [NODE_TOKEN_GROUP] } = wish;
  const [id = '', secretPart = ''] = token.split('.');
  const ttlUs = goDuration(wish.ttl ?? '24h') ?? 0;
  const texts = Object.entries({
    'token-id': id,
    'token-secret': secretPart,
    description: wish.description ?? '',
    expiration: ttlUs > 0 ? rfc3339(run.now + ttlUs) : '',
    'auth-extra-groups': groups.join(),
    ...Object.fromEntries(usages.map((usage) => [`usage-bootstrap-${usage}`, 'true'])),
  }).filter(([, text]) => text !== '');
  const data = Object.fromEntries(texts.map(([key, text]) => [key, base64Encode(text)]));
  const name = TOKEN_PREFIX + id;
  if (await api.find(`${SYSTEM}/secrets/${name}`)) fail(`a token with id "${id}" already exists`);
  const body = { metadata: { name }, type: TOKEN_TYPE, data };
  const context = `failed to create or update bootstrap token with name ${name}`;
  const secret = await wrapped(context, () => api.change('POST', `${SYSTEM}/secrets`, body));
  return { token, secret };
}

/** Returns the command that joins a worker, or with a key or '' a control-plane node. It has several lines. */
export function joinCommand({ config }: Api, token: string, certificateKey?: string): string {
  const hash = config.authority && publicKeyPin(config.authority);
  const worker = `kubeadm join ${config.server.replace('https://', '')} --token ${token} \\\n\t--discovery-token-ca-cert-hash ${hash} `;
  if (certificateKey === undefined) return worker;
  return `${worker}\\\n\t--control-plane ${certificateKey && `--certificate-key ${certificateKey}`}`;
}

/** Models: apimachinery pkg/util/duration ShortHumanDuration */
function shortDuration(us: number): string {
  if (us < -SECOND) return '<invalid>';
  const units = [
    ['y', 525_600],
    ['d', 1440],
    ['h', 60],
    ['m', 1],
  ] as const;
  const [unit, minutes] = units.find(([, length]) => us >= length * MINUTE) ?? ['s', 1 / 60];
  return `${Math.max(0, Math.floor(us / (minutes * MINUTE)))}${unit}`;
}

function rowOf(t: BootstrapToken, now: number): readonly string[] {
  const ends = t.expiresAt !== Infinity;
  return [
    t.token,
    (ends ? shortDuration(t.expiresAt - now) : '<forever>').padEnd(9),
    ends ? rfc3339(t.expiresAt) : '<never>',
    (t.usages.join() || '<none>').padEnd(22),
    (t.description || '<none>').padEnd(56),
    t.groups.join() || '<none>',
  ];
}

const create: Command = {
  modelled: 'kubeconfig print-join-command:b certificate-key ttl:d usages:l groups:l description',
  others: 'config dry-run:b',
  run: (run, line) =>
    run.as('token', async () => {
      const listed = (name: string) =>
        line.text(name) === undefined ? undefined : line.list(name);
      const wish = {
        token: line.operands[0],
        ttl: line.text('ttl'),
        description: line.text('description'),
        usages: listed('usages'),
        groups: listed('groups'),
      };
      checkToken(wish);
      const api = await adminApi(run, line);
      const { token } = await createToken(run, api, wish);
      const key = line.text('certificate-key') || undefined;
      const prints = line.isOn('print-join-command');
      if (key && !prints) fail('cannot use --certificate-key without --print-join-command');
      run.node.out(`${prints ? joinCommand(api, token, key).replaceAll('\\\n\t', '') : token}\n`);
    }),
};

const list: Command = {
  modelled: 'kubeconfig',
  others: 'output dry-run:b allow-missing-template-keys:b show-managed-fields:b',
  run: (run, line) =>
    run.as('token', async () => {
      const api = await adminApi(run, line);
      const secrets = await wrapped('failed to list bootstrap tokens', () =>
        api.list(`${SYSTEM}/secrets`, { fieldSelector: `type=${TOKEN_TYPE}` }),
      );
      const rows = secrets.flatMap((s) => readToken(s) ?? []).map((t) => rowOf(t, run.now));
      const head = ['TOKEN', 'TTL', 'EXPIRES', 'USAGES', 'DESCRIPTION', 'EXTRA GROUPS'];
      if (rows.length > 0) run.node.out(table([head, ...rows]));
    }),
};

const remove: Command = {
  modelled: 'kubeconfig',
  others: 'dry-run:b',
  run: (run, line) =>
    run.as('token', async () => {
      if (line.operands.length === 0)
        fail(
          `missing argument; 'token delete' is missing token of form ${FULL_PATTERN} or "${ID_PATTERN}\\\\z"`,
        );
      const api = await adminApi(run, line);
      for (const given of line.operands) {
        const id = /^[a-z0-9]{6}$/.test(given) ? given : TOKEN_PATTERN.exec(given)?.[1];
        if (id === undefined)
          fail(`given token didn't match pattern ${FULL_PATTERN} or "${ID_PATTERN}\\\\z"`);
        await wrapped(`failed to delete bootstrap token "${id}"`, () =>
          api.change('DELETE', `${SYSTEM}/secrets/${TOKEN_PREFIX}${id}`),
        );
        run.node.out(`bootstrap token "${id}" deleted\n`);
      }
    }),
};

const generate: Command = {
  modelled: 'kubeconfig',
  async run(run) {
    run.node.out(`${newToken(run)}\n`);
    // The random numbers of the next session are seeded by the clock.
    await run.node.transport.sleep(MS, run.node.signal);
  },
};

/** The commands below `kubeadm token`. */
export const TOKEN_COMMANDS = {
  'token create': create,
  'token delete': remove,
  'token generate': generate,
  'token list': list,
};
