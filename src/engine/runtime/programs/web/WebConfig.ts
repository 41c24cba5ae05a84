import type { Socket } from '../../images/Image.ts';
import type { Start } from '../Program.ts';

/** A directive in nginx's syntax. The settings of other web servers are translated into these. */
export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly block?: readonly Directive[];
  /** `FILE:LINE` */
  readonly at?: string;
}

/** The settings of a running web server. */
export interface WebConfig {
  /** Decides error pages and the format of the log. */
  readonly flavor: 'nginx' | 'apache' | 'busybox' | 'python';
  /** The content of the `http` block. */
  readonly http: readonly Directive[];
  /** The configuration file, for a reload. */
  readonly file?: string;
  /** The certificates as they were read, by the place of their directive. */
  readonly certificates?: Readonly<Record<string, string>>;
  /** Counts proxied requests, for round robin. */
  readonly proxied?: number;
}

/** Returns a directive without a block. */
export function directive(name: string, ...args: readonly string[]): Directive {
  return { name, args };
}

/** Returns the directives of a block that have a name. */
export function named(block: readonly Directive[] | undefined, name: string): readonly Directive[] {
  return block?.filter((d) => d.name === name) ?? [];
}

/** Returns the directives of a block and of all blocks in it. */
export function descendants(block: readonly Directive[] = []): readonly Directive[] {
  return block.flatMap((d) => [d, ...descendants(d.block)]);
}

/** Returns the settings of a server of one directory. */
export function directoryConfig(flavor: WebConfig['flavor'], root: string): WebConfig {
  const lists = flavor === 'python' || flavor === 'apache';
  const block = [directive('root', root), directive('autoindex', lists ? 'on' : 'off')];
  return { flavor, http: [{ name: 'server', args: [], block }] };
}

/** Returns a server of one directory. */
export function fileServer(
  flavor: WebConfig['flavor'],
  socket: Socket,
  root: string,
): NonNullable<Start['server']> {
  return { model: 'httpd', sockets: [socket], config: directoryConfig(flavor, root) };
}
