import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { BuiltImage } from '../../api/DockerCall.ts';
import { checkLength } from '../../shell/limits.ts';
import { toBytes } from '../../go/bytes.ts';
import type { NewContainer } from '../Cri.ts';
import { findImage } from './catalogue.ts';
import type { Image } from './Image.ts';
import { digestOf } from './imageDigest.ts';
import { imageFiles } from './imageFiles.ts';

const withoutTimes = (key: string, value: unknown): unknown =>
  key === 'modifiedAt' && typeof value === 'number' ? 0 : value;

/** Returns an image with the ID that follows from its content, and optionally from the times of its files. */
export function withDigest(
  { from, config, files, history }: Omit<BuiltImage, 'id'>,
  countsTimes = false,
): BuiltImage {
  const content = { from, config, files, history };
  const text = JSON.stringify(content, countsTimes ? undefined : withoutTimes);
  checkLength(text.length);
  return { id: bytesToHex(sha256(toBytes(text))), ...content };
}

/** Returns whether an image that was read from a file has the ID of its content, with or without the times. */
export function isIntact(image: BuiltImage): boolean {
  const hasId = (countsTimes: boolean): boolean => withDigest(image, countsTimes).id === image.id;
  return Array.isArray(image.history) && (hasId(false) || hasId(true));
}

/** Returns an image of the catalogue, by its full name, as the base of a build. */
export function baseImage(from: string): BuiltImage {
  const { entrypoint, cmd, env = {}, workingDir = '/', user, sockets, sizeBytes } = findImage(from);
  const exposed = typeof sockets === 'object' ? sockets.map(({ port }) => `${port}/tcp`) : [];
  const account = String(user?.name ?? user?.uid ?? '');
  const config = { entrypoint, cmd, env, labels: {}, workingDir, user: account, exposed };
  return withDigest({
    from,
    config,
    files: {},
    history: [{ by: `FROM ${from}`, bytes: sizeBytes }],
  });
}

/** The id of a user or group whose name the image does not have. */
export const UNKNOWN_ID = -1;

const ASSUMED_ID = 1000;

interface Account {
  readonly uid: number;
  readonly gid: number;
  readonly name?: string;
}

/** Returns the primary group of a user in an image, 0 without an account, and the groups that list it as a member. */
export function groupsOf(
  image: Pick<BuiltImage, 'from' | 'files'>,
  uid: number,
): { readonly gid: number; readonly groups: readonly number[] } {
  const [name = '', , , gid = '0'] =
    rowsOf(image, '/etc/passwd').find((row) => row[2] === `${uid}`) ?? [];
  const own = rowsOf(image, '/etc/group').filter(
    (row) => name && row[3]?.split(',').includes(name),
  );
  return { gid: Number(gid) || 0, groups: own.map((row) => Number(row[2]) || 0) };
}

function rowsOf(
  { from, files }: Pick<BuiltImage, 'from' | 'files'>,
  path: string,
): readonly string[][] {
  const text = (files[path] ?? imageFiles(from).get(path))?.text ?? '';
  return text.split('\n').map((line) => line.split(':'));
}

function accountOf(image: BuiltImage, text: string): Account {
  const { from } = image;
  const entry = (path: string, key: string): readonly string[] | undefined =>
    rowsOf(image, path).find(([name, , id]) => name === key || id === key);
  // The accounts of an image outside of the catalogue are not known.
  const unnamed = findImage(from).base === 'unknown' ? ASSUMED_ID : UNKNOWN_ID;
  const idOf = (id: string | number): number => (/^\d+$/.test(`${id}`) ? Number(id) : unnamed);
  const [user = '', group] = (text || '0').split(':');
  const own = findImage(from).user;
  const account = entry('/etc/passwd', user);
  const uid = idOf(account?.[2] ?? (user === own?.name ? own.uid : user));
  const gid = idOf(group ? (entry('/etc/group', group)?.[2] ?? group) : (account?.[3] ?? 0));
  return { uid, gid, ...(user !== String(uid) && { name: user }) };
}

/** Resolves `USER[:GROUP]` with the accounts of an image. Returns Docker's message for an unknown name. */
export function resolveUser(image: BuiltImage, text: string): Account | string {
  const account = accountOf(image, text);
  const [user, group] = text.split(':');
  if (account.uid === UNKNOWN_ID)
    return `unable to find user ${user}: no matching entries in passwd file`;
  if (account.gid !== UNKNOWN_ID) return account;
  return `unable to find group ${group}: no matching entries in group file`;
}

/** Returns the facts from which the kubelet configures a container. */
export function builtFacts(image: BuiltImage): Image {
  const { env, workingDir, user } = image.config;
  return { ...findImage(image.from), env, workingDir, user: accountOf(image, user) };
}

/** Returns a container of a built image as one of its base, with the build's files and command line. */
export function onBaseImage(spec: NewContainer, image: BuiltImage): NewContainer {
  const { from, config, files } = image;
  const { stopSignal, exposed } = config;
  const built = {
    name: spec.image,
    digest: digestOf(image),
    files,
    exposed,
    ...(stopSignal && { stopSignal }),
  };
  const based = { ...spec, image: from, built };
  if (spec.command.length > 0) return based;
  const args = spec.args.length > 0 ? spec.args : config.cmd;
  const isInherited = config.entrypoint.join() === findImage(from).entrypoint.join();
  return isInherited
    ? { ...based, args }
    : { ...based, command: [...config.entrypoint, ...args], args: [] };
}
