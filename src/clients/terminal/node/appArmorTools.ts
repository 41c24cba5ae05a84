import { APP_ARMOR_FOLDER, DEFAULT_PROFILE } from '../../../engine/api/nodePaths.ts';
import type { FileSystem } from '../../../engine/shell/FileSystem.ts';
import type { Tool } from '../../../engine/shell/Tool.ts';
import { NotModelled, ToolError } from '../../../engine/shell/ToolError.ts';
import { parseOptions } from '../../../engine/shell/tools/options.ts';

const PROFILE = /^(?:profile +)?([^\s{]+)([^{]*)\{(.*)\}$/s;
const DENIAL = /^(?:audit +)?deny +(\/[^\s{[?]*) +([a-z]+)$/;
const WITHOUT_EFFECT = /^(?:file|capability|network|signal|audit +\S+ +[a-z]+)$/;

function loadedProfiles(fs: FileSystem): readonly string[] {
  const names = fs.get(APP_ARMOR_FOLDER) ? fs.list(APP_ARMOR_FOLDER) : [];
  const own = names.map((name) => {
    const [mode] = fs.get(`${APP_ARMOR_FOLDER}/${name}`)!.text.split('\n');
    return `${name.replaceAll('%2F', '/')} (${mode})`;
  });
  return [...own, `${DEFAULT_PROFILE} (enforce)`];
}

/** Returns AppArmor's files in `/sys` of a node. */
export function appArmorFiles(fs: FileSystem): Readonly<Record<string, string>> {
  return {
    '/sys/module/apparmor/parameters/enabled': 'Y\n',
    '/sys/kernel/security/apparmor/profiles': `${loadedProfiles(fs).join('\n')}\n`,
  };
}

/** `apparmor_parser`: loads, replaces or removes one profile. Of its rules only `deny PATH w` has an effect. */
export const appArmorParser: Tool = (c) => {
  const o = parseOptions(c.args, 'q|quiet v|verbose a|add r|replace R|remove W|write-cache');
  for (const text of o.operands.length > 0
    ? o.operands.map((f) => c.files.read(f))
    : [c.readAll()]) {
    const bare = text.replace(/#.*|^\s*(?:include|abi) .*/gm, '').trim();
    const [, name, flags = '', body = ''] = PROFILE.exec(bare) ?? [];
    if (name === undefined) throw new ToolError('AppArmor parser error: syntax error');
    if (/\{\s*$/m.test(body)) throw new NotModelled('several profiles in one file');
    const path = `${APP_ARMOR_FOLDER}/${encodeURIComponent(name)}`;
    if (o.has('R')) {
      if (!c.files.find(path))
        throw new ToolError(`Unable to remove "${name}".  Profile doesn't exist`, 254);
      c.files.remove(path);
      continue;
    }
    if (o.has('a') && c.files.find(path))
      throw new ToolError(`Unable to add "${name}".  Profile already exists`, 239);
    const rules = body
      .split(/,\s/)
      .map((rule) => rule.trim())
      .filter(Boolean);
    const denied = rules.flatMap((rule) => {
      const [, pattern = '', access = ''] = DENIAL.exec(rule) ?? [];
      return access.includes('w') ? [pattern] : [];
    });
    const others = rules.filter(
      (rule) => DENIAL.exec(rule)?.[2] !== 'w' && !WITHOUT_EFFECT.test(rule),
    );
    if (others.length > 0 || !rules.includes('file'))
      c.err(
        `${c.name}: not modelled: rules other than "deny PATH w"; everything else stays allowed\n`,
      );
    c.files.makeDirectories(APP_ARMOR_FOLDER);
    c.files.write(
      path,
      [flags.includes('complain') ? 'complain' : 'enforce', ...denied, ''].join('\n'),
    );
  }
  return 0;
};
