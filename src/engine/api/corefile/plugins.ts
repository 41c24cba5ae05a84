import { goQuote } from '../../go/goQuote.ts';
import { patternMistake } from '../../go/regexp.ts';
import { SECOND } from '../../sim/time.ts';
import type {
  CachePlugin,
  ForwardPlugin,
  HostsPlugin,
  KubernetesPlugin,
  Plugins,
  RewriteRule,
  Upstream,
} from './Corefile.ts';
import { fullName } from './Corefile.ts';
import type { PluginSetup } from './PluginSetup.ts';

const IPV4 =
  /^((?:(?:25[0-5]|(?:2[0-4]|1\d|[1-9])?\d)\.){3}(?:25[0-5]|(?:2[0-4]|1\d|[1-9])?\d))(?::(\d+))?$/;
const IPV6 = /^\[?[\da-f]*:[\da-f]*:/i;

function kubernetes(s: PluginSetup): KubernetesPlugin {
  const zones = s.zones(s.directive.args);
  if (zones.every((z) => z.endsWith('.arpa.'))) s.fail('non-reverse zone name must be used');
  s.allow(
    'pods ttl namespaces fallthrough',
    'endpoint_pod_names endpoint tls labels namespace_labels noendpoints ignore kubeconfig multicluster startup_timeout apiserver_qps apiserver_burst apiserver_max_inflight',
  );
  let [ttl, pods] = [5, 'disabled'];
  for (const option of s.directive.options) {
    if (option.name === 'ttl') ttl = s.integer(option);
    if (ttl < 0 || ttl > 3600) s.failAt(option, `ttl must be in range [0, 3600]: ${ttl}`);
    if (option.name !== 'pods') continue;
    pods = option.args.length === 1 ? option.args[0]! : s.wrongCount(option);
    const modes = 'disabled, verified, insecure';
    if (!modes.split(', ').includes(pods))
      s.fail(`wrong value for pods: ${pods},  must be one of: ${modes}`, option.line);
  }
  if (pods === 'verified') s.skip('pods verified');
  const namespaces = s.option('namespaces') ?? [];
  return { zones, ttl, hasPods: pods !== 'disabled', namespaces, fallthrough: s.fallthrough };
}

function upstreamsOf(s: PluginSetup, word: string): readonly Upstream[] {
  const plain = word.replace(/^dns:\/\//, '');
  const [, ip, port = 53] = IPV4.exec(plain) ?? [];
  if (ip) return [{ ip, port: Number(port) }];
  if (plain.includes('://') || IPV6.test(plain)) {
    s.skip(`to ${word}`);
    return [];
  }
  const servers = s.source.nameServers(plain);
  if (!servers) s.fail(`not an IP address or file: ${goQuote(plain)}`);
  if (servers.length === 0) s.fail('no nameservers found');
  return servers.map((server) => ({ ip: server, port: 53 }));
}

function forward(s: PluginSetup): ForwardPlugin {
  const { args, line, options } = s.directive;
  const [zone = '', ...to] = args;
  if (to.length === 0) s.wrongCount();
  const upstreams = to.flatMap((word) => upstreamsOf(s, word));
  s.allow(
    'except max_concurrent policy',
    'max_fails max_connect_attempts health_check force_tcp prefer_udp tls tls_servername expire max_idle_conns next failfast_all_unhealthy_upstreams failover',
  );
  for (const option of options)
    if (option.name === 'max_concurrent' && s.integer(option) !== 1000) s.skip(option.name);
  const [policy = 'random'] = s.option('policy') ?? [];
  if (upstreams.length > 1 && policy !== 'sequential')
    s.skip(`policy ${policy} (upstreams are asked in their order)`);
  return {
    zone: fullName(zone),
    except: (s.option('except') ?? []).map(fullName),
    upstreams,
    line,
  };
}

function hosts(s: PluginSetup): HostsPlugin {
  const [path = '/etc/hosts', ...zones] = s.directive.args;
  const inline: string[] = [];
  let ttl = 3600;
  for (const option of s.directive.options) {
    const { name, args } = option;
    if (name === 'ttl') {
      if (args.length === 0) s.failAt(option, 'ttl needs a time in second');
      if (!/^-?\d+$/.test(args[0]!)) s.failAt(option, 'ttl needs a number of second');
      ttl = Number(args[0]);
      if (ttl <= 0 || ttl > 65_535) s.failAt(option, 'ttl provided is invalid');
    } else if (/^(?:fallthrough|no_reverse|reload)$/.test(name)) continue;
    // Entries end at `fallthrough`.
    else if (s.directive.options.some((o) => o.name === 'fallthrough' && o.line < option.line))
      s.failAt(option, `unknown property '${name}'`);
    else inline.push([name, ...args].join(' '));
  }
  const hasReverse = !s.option('no_reverse');
  return {
    path,
    zones: s.zones(zones),
    inline: inline.join('\n'),
    ttl,
    hasReverse,
    fallthrough: s.fallthrough,
  };
}

function cache(s: PluginSetup): CachePlugin {
  const { args, options } = s.directive;
  const ttl = /^-?\d+$/.test(args[0] ?? '') ? Number(args[0]) : undefined;
  if (ttl !== undefined && ttl <= 0) s.fail(`cache TTL can not be zero or negative: ${ttl}`);
  s.allow('disable', 'success denial prefetch serve_stale servfail keepttl', true);
  const disabled = { success: [] as string[], denial: [] as string[] };
  for (const option of options.filter((o) => o.name === 'disable')) {
    const [kind = s.wrongCount(option), ...zones] = option.args;
    if (kind !== 'success' && kind !== 'denial')
      s.fail('cache type for disable must be "success" or "denial"', option.line);
    disabled[kind] = zones.length > 0 ? zones.map(fullName) : ['.'];
  }
  return {
    zones: s.zones(args.slice(ttl === undefined ? 0 : 1)),
    success: { seconds: ttl ?? 3600, disabled: disabled.success },
    denial: { seconds: ttl ?? 1800, disabled: disabled.denial },
  };
}

function patternOf(s: PluginSetup, text: string): string {
  return patternMistake(text) ? s.fail(`invalid regex matching pattern: ${text}`) : text;
}

function answerRule(
  s: PluginSetup,
  match: string,
  words: readonly string[],
): RewriteRule['answer'] {
  const [, kind, from, to] = words;
  if (match === 'exact' && words.length === 0) return 'auto';
  if (words.length === 1) s.fail(`invalid arguments for ${match} rule`);
  if (words.join(' ') === 'answer auto') return 'auto';
  if (kind === 'name' && words.length === 4) return [patternOf(s, from!), to!];
  s.skip(
    words.join(' ') ||
      `name ${match} without an answer rule (a real client may reject its answers)`,
  );
  return undefined;
}

function rewrite(s: PluginSetup): readonly RewriteRule[] {
  const { args, options } = s.directive;
  const all = [...args, ...options.flatMap((o) => [o.name, ...o.args])];
  if (all.length === 0) s.fail('no rule type specified for rewrite');
  const hasMode = all[0] === 'stop' || all[0] === 'continue';
  const [type, ...words] = all.slice(hasMode ? 1 : 0);
  if (type === undefined) s.fail(`${all[0]} rule must begin with a rule type`);
  if (type === 'answer') s.fail('response rewrites must begin with a name rule');
  if (/^(?:class|type|edns0|ttl|cname|rcode)$/.test(type)) {
    s.skip(type);
    return [];
  }
  if (type !== 'name') s.fail(`invalid rule type ${goQuote(all[0]!)}`);
  if (words.length < 2) s.fail('too few arguments for a name rule');
  const [match = '', from = '', to = '', ...rest] =
    words.length === 2 ? ['exact', ...words] : words;
  const matches = 'exact, prefix, suffix, substring, and regex';
  if (!/^(?:exact|prefix|suffix|substring|regex)$/.test(match))
    s.fail(`name rule supports only ${matches} name matching, received: ${match}`);
  const names =
    match === 'regex'
      ? { from: patternOf(s, from), to }
      : { from: fullName(from), to: fullName(to) };
  const answer = answerRule(s, match, rest);
  return [{ match, ...names, continues: all[0] === 'continue', ...(answer && { answer }) }];
}

function log(s: PluginSetup): readonly string[] {
  const { args } = s.directive;
  const hasFormat = args.length > 1 && args.at(-1)!.includes('{');
  if (hasFormat) s.skip('with a format');
  if (s.option('class')?.join() !== 'all') s.allow('', 'class', true);
  return args.length === 0 ? ['.'] : args.slice(0, hasFormat ? -1 : undefined).map(fullName);
}

function reload(s: PluginSetup): number {
  const [interval = '30s', , extra] = s.directive.args;
  if (extra !== undefined) s.wrongCount();
  const us = s.duration(interval);
  return us < 2 * SECOND ? s.fail('interval value must be greater or equal to 2s') : us;
}

/** Returns the port of a plugin that serves HTTP. */
function portOf(s: PluginSetup, usual: number): number {
  const [address = `:${usual}`, extra] = s.directive.args;
  if (extra !== undefined) s.wrongCount();
  const [, host, port] = /^(.*):(\d+)$/.exec(address) ?? [];
  if (port === undefined) s.fail(`address ${address}: missing port in address`);
  if (host !== '' && host !== '0.0.0.0') s.skip(`on the address ${host}`);
  return Number(port);
}

function health(s: PluginSetup): number {
  s.allow('lameduck', '', true);
  const [lameduck = '5s'] = s.option('lameduck') ?? [];
  if (lameduck !== '5s') s.skip('lameduck');
  return portOf(s, 8080);
}

/** Reads a directive whose arguments and options have no effect. */
function switchedOn(s: PluginSetup): true {
  const { args, options } = s.directive;
  for (const word of [...args, ...options.map((o) => o.name)])
    if (!/^(?:round_robin|stdout)$/.test(word)) s.skip(word);
  return true;
}

/** The plugins that are modelled. Each adds a directive to those that were read before. Models: coredns plugin/NAME/setup.go */
export const PLUGINS: Readonly<Record<string, (s: PluginSetup, before: Plugins) => Plugins>> = {
  reload: (s) => ({ reload: reload(s) }),
  ready(s) {
    s.allow('', 'monitor', true);
    return { ready: portOf(s, 8181) };
  },
  health: (s) => ({ health: health(s) }),
  prometheus: (s) => ({ prometheus: portOf(s, 9153) }),
  errors: (s) => ({ errors: switchedOn(s) }),
  log: (s, before) => ({ log: [...(before.log ?? []), ...log(s)] }),
  loadbalance: (s) => ({ loadbalance: switchedOn(s) }),
  cache: (s) => ({ cache: cache(s) }),
  rewrite: (s, before) => ({ rewrite: [...(before.rewrite ?? []), ...rewrite(s)] }),
  hosts: (s) => ({ hosts: hosts(s) }),
  kubernetes: (s) => ({ kubernetes: kubernetes(s) }),
  loop: (s) => ({ loop: s.directive.args.length === 0 || s.wrongCount() }),
  forward: (s, before) => ({ forward: [...(before.forward ?? []), forward(s)] }),
};
