import type { Lines } from '../Conversion.ts';
import type { Item } from '../read/Item.ts';
import { quoted } from '../read/quoted.ts';
import type { Member, Project } from './Project.ts';

/** Variables whose whole value is a host, or a list of hosts. */
const HOST_VARIABLE =
  /(?:host|host_?name|server|addr|address|addresse|url|uri|endpoint|broker|upstream|seed)s?_?\d*$/i;

/** What precedes a host: `://`, `user@`, `host=`, `Server=`, `-h `, `--db-host `. */
const BEFORE_HOST = /(?::\/\/|@|(?:host|hostname|server|source|addr|address)[= ]|(?:^| )-h ?)$/i;
const BEFORE_MAX = 12;

/** A lower number after a name is usually a version: `postgres:16`. */
const PORT_MIN = 25;

/** Returns the other names under which Compose reaches a service, each with its item. */
export function aliasesOf(service: Item): readonly Item[] {
  const networks = service.get('networks');
  const inNetworks = networks?.isMap ? networks.entries() : [];
  return [
    ...[service.get('container_name'), service.get('hostname')].flatMap((item) => item ?? []),
    ...inNetworks.flatMap((network) => network.get('aliases')?.list() ?? []),
  ];
}

/** Where a text is used. */
interface Use {
  readonly by: Member;
  readonly at: Lines;
  /** The variable that has it as its value, or the word before it in a command. */
  readonly variable?: string;
  readonly before?: string | undefined;
  readonly isProbe?: boolean;
}

/**
 * Returns a text with each host as its Service is called, and records who calls whom. A name that
 * may be something else, such as a database's, stays and gets a note.
 */
export function withServiceNames({ hosts, file }: Project, text: string, use: Use): string {
  const lead = use.before === undefined ? '' : `${use.before} `;
  return text.replace(/[\w.-]+/g, (word, index: number) => {
    const target = hosts.get(word);
    if (!target) return word;
    const before = (lead + text.slice(Math.max(0, index - BEFORE_MAX), index)).slice(-BEFORE_MAX);
    const after = text.slice(index + word.length, index + word.length + 200);
    const isUser = /^(?::[^\s/@,]*)?@|^:\/\//.test(after);
    const port = Number(/^:(\d{1,5})(?![\w.])/.exec(after)?.[1]);
    const isListed = /(?:^|[,\s])$/.test(before) && /^(?:$|[,\s])/.test(after);
    const isHost =
      !isUser &&
      (port >= PORT_MIN ||
        BEFORE_HOST.test(before) ||
        (isListed && HOST_VARIABLE.test(use.variable ?? '')));
    if (isHost && target !== use.by) target.callers.add(use.by);
    if (isHost && port > 0 && port < 65_536) target.calledPorts.add(port);
    const [old, name] = [quoted(word), quoted(target.name)];
    if (isHost && use.isProbe && target === use.by) {
      file.changed(use.at, {
        en: `**The health check connects to \`localhost\` instead of ${old}:** a Service sends traffic only to ready Pods, so a check that went through it would never pass.`,
        ko: `**헬스 체크는 ${old} 대신 \`localhost\`에 요청합니다.** Service는 이미 준비된 Pod에만 연결하기 때문입니다.`,
      });
      return 'localhost';
    }
    if (word === target.name || isUser) return word;
    // A name with dots is usually also the address at which users reach the application.
    if (isHost && !(word.includes('.') && word !== target.item.key)) {
      file.changed(use.at, {
        en: `**The host name ${old} is changed to ${name},** which is the name of its Service.`,
        ko: `**호스트 ${old}[을/를] Service의 이름인 ${name}[으로/로] 바꿉니다.**`,
      });
      return target.name;
    }
    file.changed(use.at, {
      en: `**${old} is left unchanged.** If your application uses it as a host name, change it to ${name}.`,
      ko: `**${old}[은/는] 그대로 둡니다.** 애플리케이션이 호스트 이름으로 쓰는 값이라면 ${name}[으로/로] 고치세요.`,
    });
    return word;
  });
}
