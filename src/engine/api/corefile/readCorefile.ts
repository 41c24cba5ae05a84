import type { Corefile, DnsServer, Plugins } from './Corefile.ts';
import { fullName } from './Corefile.ts';
import { PLUGINS } from './plugins.ts';
import type { CorefileSource } from './PluginSetup.ts';
import { PluginSetup } from './PluginSetup.ts';
import type { ServerBlock } from './serverBlocks.ts';
import { CorefileError, DIRECTIVES, serverBlocks } from './serverBlocks.ts';

/** The plugins that a block may have once. */
const SINGLE = /^(?:ready|prometheus|errors|cache|hosts|kubernetes|loop)$/;

const LENGTH_MAX = 100_000;
const KEYS_MAX = 100;

function pluginsOf(block: ServerBlock, zone: string, source: CorefileSource, skipped: string[]) {
  const place = ({ name }: { readonly name: string }) => DIRECTIVES.indexOf(name);
  let plugins: Plugins = {};
  for (const directive of block.directives.toSorted((a, b) => place(a) - place(b))) {
    const { name } = directive;
    const setup = new PluginSetup(directive, zone, source);
    if (name in plugins && SINGLE.test(name))
      setup.fail('this plugin can only be used once per Server Block');
    if (PLUGINS[name]) plugins = { ...plugins, ...PLUGINS[name](setup, plugins) };
    else setup.skip('');
    skipped.push(...setup.unmodelled);
  }
  return plugins;
}

function read(text: string, source: CorefileSource): Corefile {
  const servers: DnsServer[] = [];
  const skipped: string[] = [];
  const blocks = text.length > LENGTH_MAX ? undefined : serverBlocks(text, source.path);
  if (!blocks || blocks.flatMap((b) => b.keys).length > KEYS_MAX) {
    const limits = `${LENGTH_MAX} characters or ${KEYS_MAX} zones`;
    throw new CorefileError(`not modelled: a Corefile of more than ${limits}`, 1);
  }
  for (const block of blocks) {
    if (block.keys[0] === 'import') skipped.push('import');
    for (const key of block.keys[0] === 'import' ? [] : block.keys) {
      const [, name, given] = /^(?:dns:\/\/)?([^:/(]*)(?::(\d+))?$/.exec(key) ?? [];
      if (name === undefined) {
        skipped.push(`the block ${key}`);
        continue;
      }
      const [zone, port] = [fullName(name), Number(given ?? source.port)];
      const twice = `cannot serve dns://${zone}:${port} - it is already defined`;
      if (servers.some((s) => s.zone === zone && s.port === port))
        throw new CorefileError(twice, block.line);
      servers.push({ zone, port, ...pluginsOf(block, zone, source, skipped) });
    }
  }
  return { servers, unmodelled: [...new Set(skipped)] };
}

/** Reads a Corefile, or returns the error that CoreDNS ends with. Models: coredns core/dnsserver/register.go */
export function readCorefile(text: string, source: CorefileSource): Corefile | CorefileError {
  try {
    return read(text, source);
  } catch (error) {
    if (error instanceof CorefileError) return error;
    throw error;
  }
}
