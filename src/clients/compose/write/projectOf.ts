import { ComposeError } from '../Conversion.ts';
import type { ComposeFile } from '../read/ComposeFile.ts';
import { extended } from '../read/extended.ts';
import type { Item } from '../read/Item.ts';
import { quoted } from '../read/quoted.ts';
import { aliasesOf } from './hosts.ts';
import { Names } from './Names.ts';
import { noteLeftOut } from './noteTheRest.ts';
import type { Member, Project } from './Project.ts';

const SERVICES_MAX = 200;

/** Returns whether `docker compose up` starts a service. */
function isStarted(file: ComposeFile, service: Item): boolean {
  const profiles =
    service
      .get('profiles')
      ?.list()
      .map((profile) => profile.text()) ?? [];
  const active = file.variable('COMPOSE_PROFILES', service.line) ?? '';
  const isActive = (profile: string): boolean => profile === '*' || profiles.includes(profile);
  if (profiles.length === 0 || active.split(',').some((name) => isActive(name.trim()))) return true;
  const setting = quoted(`COMPOSE_PROFILES=${profiles[0]}`);
  noteLeftOut(file, service, {
    en: `Compose starts this service only when its profile is active. To convert it, put ${setting} in \`.env\`.`,
    ko: `Compose도 프로필을 켜야 시작합니다. 변환하려면 \`.env\`에 ${setting}[을/를] 적으세요.`,
  });
  return false;
}

function membersOf(file: ComposeFile, names: Names): readonly Member[] {
  const section = file.root.get('services')!;
  const written = section.done().entries();
  if (written.length > SERVICES_MAX)
    section.refuse({
      en: `at most ${SERVICES_MAX} services`,
      ko: `${SERVICES_MAX}개 이하의 서비스`,
    });
  const services = written.flatMap((own) => {
    const service = extended(file, own);
    file.count(service);
    return isStarted(file, service) ? [service] : [];
  });
  if (services.length === 0)
    throw new ComposeError(section.line, {
      en: 'Every service belongs to an inactive profile. To activate one, add `COMPOSE_PROFILES=NAME` to a `.env` file.',
      ko: '프로필 없이 시작하는 서비스가 없습니다. `.env` 파일에 `COMPOSE_PROFILES=NAME` 줄을 적으세요.',
    });
  // Names that are valid already are given out first, so that they stay.
  const kept = new Map(
    services.filter((s) => Names.valid(s.key) === s.key).map((s) => [s, names.take(s.key)]),
  );
  return services.map((item) => {
    const name = kept.get(item) ?? names.take(item.key);
    const [old, now] = [quoted(item.key), quoted(name)];
    if (name !== item.key)
      file.leftOut(item.withValue(null), {
        en: `**The name ${old} becomes ${now},** because Service names must be valid, unique DNS labels. Update any code or configuration that connects to ${old}.`,
        ko: `**이름 ${old}[을/를] Service가 쓸 수 있는 ${now}[으로/로] 바꿉니다.** ${old}[을/를] 호출하는 코드와 파일도 고쳐야 합니다.`,
      });
    return { item, name, callers: new Set(), calledPorts: new Set(), uses: new Map() };
  });
}

/** Returns the services by their keys and their other names, and notes that those names end. */
function hostsOf(file: ComposeFile, members: readonly Member[]): ReadonlyMap<string, Member> {
  const hosts = new Map(members.map((member) => [member.item.key, member]));
  const addAlias = (at: Item, alias: string, member: Member): void => {
    if (!hosts.has(alias) && alias !== 'localhost') hosts.set(alias, member);
    const name = quoted(member.name);
    if (alias !== member.name)
      file.leftOut(at, {
        en: `**Other Pods cannot reach it as ${quoted(alias)}:** use its Service name, ${name}, instead.`,
        ko: `**다른 Pod는 ${quoted(alias)} 이름으로 호출할 수 없습니다.** Service의 이름은 ${name}입니다.`,
      });
  };
  for (const member of members) {
    for (const at of aliasesOf(member.item)) addAlias(at, at.text(), member);
    for (const at of member.item.get('links')?.list() ?? []) {
      const [key = '', alias] = at.text().split(':');
      const target = hosts.get(key);
      target?.callers.add(member);
      if (target && alias) addAlias(at, alias, target);
    }
  }
  return hosts;
}

function noteOrder({ file, hosts }: Project, member: Member): void {
  const needs = member.item.get('depends_on');
  if (!needs) return;
  const keys = needs.isMap ? needs.entries().map((e) => e.key) : needs.list().map((e) => e.text());
  for (const key of keys) hosts.get(key)?.callers.add(member);
  const only = keys.length === 1 ? hosts.get(keys[0]!)?.name : undefined;
  noteLeftOut(file, needs, {
    en: `Pods start in any order, so ${member.name} must keep retrying until ${only ? `${only} is` : 'the others are'} ready.`,
    ko: `Pod는 순서 없이 시작하므로 ${member.name}[은/는] ${only ?? '다른 서비스'}[이/가] 준비될 때까지 다시 시도해야 합니다.`,
  });
}

/** Returns the services that Compose would start, with their new names. */
export function projectOf(file: ComposeFile): Project {
  const serviceNames = new Names(['kubernetes']);
  const members = membersOf(file, serviceNames);
  const hosts = hostsOf(file, members);
  const project = { file, members, hosts, serviceNames, dataNames: new Names(), shared: new Map() };
  for (const member of members) {
    noteOrder(project, member);
    const networks = member.item.get('networks');
    if (networks) noteLeftOut(file, networks);
  }
  return project;
}
